package dev.troupe.gfs.client;

import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.GfsClientWorld;
import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsMessage.Answer;
import dev.troupe.gfs.GfsMessage.MasterRequest;
import dev.troupe.gfs.Requester;
import dev.troupe.gfs.WriteOptions;
import dev.troupe.gfs.client.GfsClient.Append;
import dev.troupe.gfs.client.GfsClient.Ask;
import dev.troupe.gfs.client.GfsClient.AskOwnReplica;
import dev.troupe.gfs.client.GfsClient.BeginAppend;
import dev.troupe.gfs.client.GfsClient.BeginDraft;
import dev.troupe.gfs.client.GfsClient.BeginWrite;
import dev.troupe.gfs.client.GfsClient.Command;
import dev.troupe.gfs.client.GfsClient.EndWrite;
import dev.troupe.gfs.client.GfsClient.ForgetPlace;
import dev.troupe.gfs.client.GfsClient.ForgetWrite;
import dev.troupe.gfs.client.GfsClient.Heard;
import dev.troupe.gfs.client.GfsClient.Own;
import dev.troupe.gfs.client.GfsClient.ReadPiece;
import dev.troupe.gfs.client.GfsClient.Stop;
import dev.troupe.gfs.client.GfsClient.Truncate;
import dev.troupe.gfs.client.GfsClient.WritePiece;
import dev.troupe.gfs.protocol.ObjectMessage;
import dev.troupe.net.Address;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.ReceiveBuilder;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.util.ByteString;

/** Hands each command of a {@link GfsClient} to the part that reads, writes or asks the master. */
final class Dispatcher {

  private final GfsClientWorld world;
  private final Calls calls;
  private final MasterCalls master;
  private final ReadPieces reader;
  private final WriteData data;
  private final WriteSessions sessions;
  private final PackWriter packs;
  private final Runnable onEnd;
  private final Map<Long, FileWrite> writes = new LinkedHashMap<>();
  private final Map<String, RecordAppender> appenders = new LinkedHashMap<>();

  Dispatcher(
      GfsClientWorld world,
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      Runnable onEnd) {
    this.onEnd = onEnd;
    this.world = world;
    this.calls = new Calls(world, context, timers);
    this.master = new MasterCalls(world, calls, context.getSelf(), this::unpack);
    this.reader = new ReadPieces(world, calls, master, new LocalReads(world, context));
    this.data = new WriteData(world, calls);
    this.sessions = new WriteSessions(world, calls, master, data);
    this.packs = new PackWriter(sessions);
  }

  Receive<Command> receive() {
    return ReceiveBuilder.<Command>create()
        .onMessage(Heard.class, this::onHeard)
        .onMessage(Own.class, this::onOwn)
        .onMessage(Ask.class, it -> onAsk(it.path(), it.request(), it.replyTo()))
        .onMessage(ReadPiece.class, it -> onRead(it.piece(), it.replyTo()))
        .onMessage(WritePiece.class, this::onWritePiece)
        .onMessage(Append.class, it -> onAppend(it.path(), it.record(), it.replyTo()))
        .onMessage(ForgetPlace.class, this::onForgetPlace)
        .onMessage(AskOwnReplica.class, this::onAskOwnReplica)
        .onMessage(BeginWrite.class, this::onBeginWrite)
        .onMessage(BeginDraft.class, this::onBeginDraft)
        .onMessage(BeginAppend.class, this::onBeginAppend)
        .onMessage(Truncate.class, this::onTruncate)
        .onMessage(Compaction.Begin.class, this::onCompact)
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

      bundle.all().forEach(calls::hear);
    } else if (heard.message() instanceof GfsMessage.Pushed pushed) {
      data.pushed(pushed);
    } else if (heard.message() instanceof GfsMessage.MasterAt at) {
      master.found(at.master());
    }
    return Behaviors.same();
  }

  private Behavior<Command> onOwn(Own own) {
    switch (own) {
      case WAIT_OVER -> calls.waitOver();
      case SEND -> master.sendWaiting();
    }
    return Behaviors.same();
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
          } else if (answer instanceof ObjectMessage.ObjectFound object) {
            reader.learn(new GfsMessage.Places(object.id(), object.file(), object.chunks()));
          }
          replyTo.accept(StatusReply.success(answer));
        },
        failure -> replyTo.accept(StatusReply.error(failure)));
    return Behaviors.same();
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
    return Behaviors.same();
  }

  private Behavior<Command> onForgetPlace(ForgetPlace forget) {
    reader.forget(forget.chunk());
    return Behaviors.same();
  }

  private Behavior<Command> onAskOwnReplica(AskOwnReplica ask) {
    reader.askOwnReplica(
        ask.place(), ask.length(), own -> ask.replyTo().accept(StatusReply.success(own)));
    return Behaviors.same();
  }

  private Behavior<Command> onBeginWrite(BeginWrite begin) {
    writes.put(begin.session(), newFile(begin.path(), begin.options(), false, true, begin.by()));
    return Behaviors.same();
  }

  private Behavior<Command> onBeginDraft(BeginDraft begin) {
    writes.put(
        begin.session(),
        newFile(begin.path(), begin.options(), true, begin.mayPack(), Requester.NONE));
    return Behaviors.same();
  }

  private FileWrite newFile(
      String path, WriteOptions options, boolean staysDraft, boolean mayPack, Requester by) {
    if (mayPack && world.settings().packedBytes() > 0) {
      return new SmallWrite(sessions, packs, path, options, staysDraft, by);
    }
    WriteSession session = sessions.create(path, options).publishedBy(by);
    session.begin(staysDraft, sessions.nanos());
    return session;
  }

  private void unpack(FileStatus file, Runnable onDone, Consumer<GfsException> onFailure) {
    new Unpacking(sessions, reader, file, onDone, onFailure).begin();
  }

  private Behavior<Command> onCompact(Compaction.Begin begin) {
    new Compaction(sessions, reader, begin).begin();
    return Behaviors.same();
  }

  private Behavior<Command> onBeginAppend(BeginAppend begin) {
    WriteSession session = sessions.create(begin.path(), WriteOptions.replace());
    writes.put(begin.session(), session);
    session.reopen(begin.fileId());
    return Behaviors.same();
  }

  private Behavior<Command> onTruncate(Truncate truncate) {
    new Truncation(master, truncate).begin();
    return Behaviors.same();
  }

  private Behavior<Command> onWritePiece(WritePiece piece) {
    writes.get(piece.session()).add(piece.bytes(), piece.replyTo()::tell);
    return Behaviors.same();
  }

  private Behavior<Command> onEndWrite(EndWrite end) {
    writes.get(end.session()).end(end.replyTo()::tell);
    return Behaviors.same();
  }

  private Behavior<Command> onForgetWrite(ForgetWrite forget) {
    FileWrite session = writes.remove(forget.session());
    if (session != null) {
      session.close();
    }
    return Behaviors.same();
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
    return Behaviors.same();
  }

  private Behavior<Command> onPostStop(PostStop stop) {
    try {
      calls.close();
      writes.values().forEach(FileWrite::close);
      appenders.values().forEach(RecordAppender::close);
      master.sendWaiting(); // Such as the drafts that have just been given up.
    } finally {
      onEnd.run();
    }
    return Behaviors.same();
  }
}
