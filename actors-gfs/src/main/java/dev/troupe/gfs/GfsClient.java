package dev.troupe.gfs;

import dev.troupe.gfs.GfsMessage.Answer;
import dev.troupe.gfs.GfsMessage.MasterRequest;
import dev.troupe.gfs.disk.LocalReplica;
import dev.troupe.net.Address;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.util.ByteString;

/**
 * The client's side of the protocol (§2.4, §3): asks the master where things are, and the
 * chunkservers for the things themselves. {@link Gfs} is how applications use it. Every command is
 * answered within {@code troupe.gfs.client.time-limit}, a failure with a {@link GfsException}.
 */
public final class GfsClient extends AbstractBehavior<GfsClient.Command> {

  /** What it is told. */
  public sealed interface Command {}

  /**
   * Asks the master.
   *
   * @param path what it is about, for the message of a failure
   * @param request made with the client's address and a number
   */
  public record Ask(
      String path,
      BiFunction<Address, Long, ? extends MasterRequest> request,
      ActorRef<StatusReply<Answer>> replyTo)
      implements Command {}

  /**
   * Reads a piece of a chunk.
   *
   * @param most bytes at most; 0 to learn the chunk's length alone
   * @param whole whether all these bytes must be there: a replica that ends sooner is damaged
   */
  public record ReadPiece(
      String path,
      long fileId,
      int chunk,
      long offset,
      int most,
      boolean whole,
      ActorRef<StatusReply<GfsMessage.Bytes>> replyTo)
      implements Command {}

  /**
   * Begins a plain file.
   *
   * @param session names it in what follows; any number that no other write has
   */
  public record BeginWrite(long session, String path, WriteOptions options) implements Command {}

  /**
   * Begins to append to a plain file; the rest is as after {@link BeginWrite}.
   *
   * @param fileId 0 for the file that has the path
   */
  record BeginAppend(long session, String path, long fileId) implements Command {}

  /** As {@link BeginWrite}, but {@link EndWrite} leaves the draft unpublished. */
  record BeginDraft(long session, String path, WriteOptions options) implements Command {}

  /** The next bytes, at most {@link GfsLimits#PIECE}; answered when all replicas have them. */
  public record WritePiece(long session, byte[] bytes, ActorRef<StatusReply<Done>> replyTo)
      implements Command {}

  /** The file is complete: it gets its path. */
  public record EndWrite(long session, ActorRef<StatusReply<FileStatus>> replyTo)
      implements Command {}

  /** The file is not wanted any more, or was published. */
  public record ForgetWrite(long session) implements Command {}

  /** See {@link Gfs#truncate}. */
  record Truncate(String path, long length, ActorRef<StatusReply<FileStatus>> replyTo)
      implements Command {}

  /** Appends a record; see {@link Gfs#append}. */
  public record Append(String path, ByteString record, ActorRef<StatusReply<Done>> replyTo)
      implements Command {}

  /** The same without an actor for the answer, which would cost more than the record's append. */
  record AppendForCaller(String path, ByteString record, Consumer<StatusReply<Done>> replyTo)
      implements Command {}

  /** {@link Ask} without an actor for the answer. */
  record AskForCaller(
      String path,
      BiFunction<Address, Long, ? extends MasterRequest> request,
      Consumer<StatusReply<Answer>> replyTo)
      implements Command {}

  /** {@link ReadPiece} without an actor for the answer. */
  record ReadForCaller(ReadPieces.Piece piece, Consumer<StatusReply<GfsMessage.Bytes>> replyTo)
      implements Command {}

  /** The next read of this chunk asks the master where it is. */
  record ForgetPlace(ReadPlaces.Chunk chunk) implements Command {}

  /** See {@link Gfs#ownReplica}; the replica must have so many bytes. */
  record AskOwnReplica(
      ChunkPlace place, long length, Consumer<StatusReply<Optional<LocalReplica>>> replyTo)
      implements Command {}

  /** Ends the client. */
  public enum Stop implements Command {
    /** The only one. */
    INSTANCE
  }

  /** Something has come over the network, or from a file of this machine. */
  record Heard(GfsMessage.ToClient message) implements Command {}

  /** What the client tells itself. */
  enum Own implements Command {
    /** The wait for some answers is over. */
    WAIT_OVER,
    /** All that was in the mailbox is handled, so the requests for the master leave together. */
    SEND
  }

  private final GfsClientWorld world;
  private final GfsClientCalls calls;
  private final GfsClientMaster master;
  private final ReadPieces reader;
  private final WriteData data;
  private final Runnable onEnd;
  private final Map<Long, WriteSession> writes = new LinkedHashMap<>();
  private final Map<String, RecordAppender> appenders = new LinkedHashMap<>();

  private GfsClient(
      GfsClientWorld world,
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      Runnable onEnd) {
    super(context);
    this.onEnd = onEnd;
    this.world = world;
    this.calls = new GfsClientCalls(world, context, timers);
    this.master = new GfsClientMaster(world, calls, context.getSelf());
    this.reader = new ReadPieces(world, calls, master, new LocalReads(world, context));
    this.data = new WriteData(world, calls);
  }

  /** A client; any number of them may be on one node. */
  public static Behavior<Command> create(GfsClientWorld world) {
    return create(world, () -> {});
  }

  /**
   * @param onEnd runs when the client has stopped, for whatever reason
   */
  static Behavior<Command> create(GfsClientWorld world, Runnable onEnd) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> {
                  try {
                    return new GfsClient(world, context, timers, onEnd);
                  } catch (RuntimeException e) {
                    onEnd.run(); // No PostStop comes.
                    throw e;
                  }
                }));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Heard.class, this::onHeard)
        .onMessage(Own.class, this::onOwn)
        .onMessage(AskForCaller.class, it -> onAsk(it.path(), it.request(), it.replyTo()))
        .onMessage(ReadForCaller.class, it -> onRead(it.piece(), it.replyTo()))
        .onMessage(ReadPiece.class, this::onReadPiece)
        .onMessage(WritePiece.class, this::onWritePiece)
        .onMessage(AppendForCaller.class, it -> onAppend(it.path(), it.record(), it.replyTo()))
        .onMessage(Append.class, it -> onAppend(it.path(), it.record(), it.replyTo()::tell))
        .onMessage(Ask.class, it -> onAsk(it.path(), it.request(), it.replyTo()::tell))
        .onMessage(ForgetPlace.class, this::onForgetPlace)
        .onMessage(AskOwnReplica.class, this::onAskOwnReplica)
        .onMessage(BeginWrite.class, this::onBeginWrite)
        .onMessage(BeginDraft.class, this::onBeginDraft)
        .onMessage(BeginAppend.class, this::onBeginAppend)
        .onMessage(Truncate.class, this::onTruncate)
        .onMessage(EndWrite.class, this::onEndWrite)
        .onMessage(ForgetWrite.class, this::onForgetWrite)
        .onMessage(Stop.class, stop -> Behaviors.stopped())
        .onSignal(PostStop.class, this::onPostStop)
        .build();
  }

  private Behavior<Command> onHeard(Heard heard) {
    if (heard.message() instanceof Answer answer) {
      calls.hear(answer);
    } else if (heard.message() instanceof GfsMessage.Answers bundle) {
      master.takesBundles();
      bundle.all().forEach(calls::hear);
    } else if (heard.message() instanceof GfsMessage.Pushed pushed) {
      data.pushed(pushed);
    } else if (heard.message() instanceof GfsMessage.MasterAt at) {
      master.found(at.master());
    }
    return this;
  }

  private Behavior<Command> onOwn(Own own) {
    switch (own) {
      case WAIT_OVER -> calls.waitOver();
      case SEND -> master.sendWaiting();
    }
    return this;
  }

  private Behavior<Command> onAsk(
      String path,
      BiFunction<Address, Long, ? extends MasterRequest> request,
      Consumer<StatusReply<Answer>> replyTo) {
    master.ask(
        path,
        request,
        answer -> {
          if (answer instanceof GfsMessage.Places found && found.file().kind() == FileKind.PLAIN) {
            reader.learn(found);
          } else if (answer instanceof GfsMessage.ObjectFound object) {
            reader.learn(new GfsMessage.Places(object.id(), object.file(), object.chunks()));
          }
          replyTo.accept(StatusReply.success(answer));
        },
        failure -> replyTo.accept(StatusReply.error(failure)));
    return this;
  }

  private Behavior<Command> onReadPiece(ReadPiece piece) {
    ReadPlaces.Chunk chunk = new ReadPlaces.Chunk(piece.fileId(), piece.chunk());
    return onRead(
        new ReadPieces.Piece(piece.path(), chunk, piece.offset(), piece.most(), piece.whole()),
        piece.replyTo()::tell);
  }

  private Behavior<Command> onRead(
      ReadPieces.Piece piece, Consumer<StatusReply<GfsMessage.Bytes>> replyTo) {
    if (piece.most() == 0) {
      // The length as it is now: a replica that was left behind meanwhile has an old one.
      reader.forget(piece.chunk());
    }
    reader.read(
        piece,
        bytes -> replyTo.accept(StatusReply.success(bytes)),
        failure -> replyTo.accept(StatusReply.error(failure)));
    return this;
  }

  private Behavior<Command> onForgetPlace(ForgetPlace forget) {
    reader.forget(forget.chunk());
    return this;
  }

  private Behavior<Command> onAskOwnReplica(AskOwnReplica ask) {
    reader.askOwnReplica(
        ask.place(), ask.length(), own -> ask.replyTo().accept(StatusReply.success(own)));
    return this;
  }

  private Behavior<Command> onBeginWrite(BeginWrite begin) {
    WriteSession session =
        new WriteSession(world, calls, master, data, begin.path(), begin.options());
    writes.put(begin.session(), session);
    session.begin();
    return this;
  }

  private Behavior<Command> onBeginDraft(BeginDraft begin) {
    WriteSession session =
        new WriteSession(world, calls, master, data, begin.path(), begin.options());
    writes.put(begin.session(), session);
    session.beginDraft();
    return this;
  }

  private Behavior<Command> onBeginAppend(BeginAppend begin) {
    WriteSession session =
        new WriteSession(world, calls, master, data, begin.path(), WriteOptions.replace());
    writes.put(begin.session(), session);
    session.reopen(begin.fileId());
    return this;
  }

  private Behavior<Command> onTruncate(Truncate truncate) {
    new Truncation(master, truncate).begin();
    return this;
  }

  private Behavior<Command> onWritePiece(WritePiece piece) {
    writes.get(piece.session()).add(piece.bytes(), piece.replyTo());
    return this;
  }

  private Behavior<Command> onEndWrite(EndWrite end) {
    writes.get(end.session()).end(end.replyTo());
    return this;
  }

  private Behavior<Command> onForgetWrite(ForgetWrite forget) {
    WriteSession session = writes.remove(forget.session());
    if (session != null) {
      session.close();
    }
    return this;
  }

  private Behavior<Command> onAppend(
      String path, ByteString record, Consumer<StatusReply<Done>> replyTo) {
    appenders
        .computeIfAbsent(
            path,
            ignored ->
                new RecordAppender(
                    world, calls, master, data, reader, path, () -> appenders.remove(path)))
        .append(record, replyTo);
    return this;
  }

  private Behavior<Command> onPostStop(PostStop stop) {
    try {
      calls.close();
      writes.values().forEach(WriteSession::close);
      appenders.values().forEach(RecordAppender::close);
      master.sendWaiting(); // Such as the drafts that have just been given up.
    } finally {
      onEnd.run();
    }
    return this;
  }
}
