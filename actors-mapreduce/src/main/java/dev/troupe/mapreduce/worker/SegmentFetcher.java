package dev.troupe.mapreduce.worker;

import dev.troupe.mapreduce.AttemptReport.MissingOutput;
import dev.troupe.mapreduce.MapOutput;
import dev.troupe.mapreduce.MapReduceActors;
import dev.troupe.mapreduce.MapReduceMessage.NoOutput;
import dev.troupe.mapreduce.MapReduceMessage.OutputPiece;
import dev.troupe.mapreduce.MapReduceMessage.ReadOutput;
import dev.troupe.mapreduce.MapReduceMessage.ToReducer;
import dev.troupe.mapreduce.MapReduceSettings.Shuffle;
import dev.troupe.mapreduce.WorkerSetup;
import dev.troupe.mapreduce.storage.LocalDisk;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.ReduceTask.Segment;
import dev.troupe.mapreduce.task.TaskId;
import dev.troupe.net.Address;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * Does the work of {@link OutputFetcher} for a job in the format of release 0.2, whose coordinator
 * names each map task's output: it asks for each of them, piece by piece.
 */
final class SegmentFetcher extends AbstractBehavior<SegmentFetcher.Command> {

  /** What it is told. */
  sealed interface Command {}

  /** Output that is elsewhere now. */
  record Moved(List<MapOutput> outputs) implements Command {}

  private record Came(ToReducer message) implements Command {}

  private record Written(Piece piece, Throwable failure) implements Command {}

  private enum Look implements Command {
    INSTANCE
  }

  /** The output of one map task: where it comes from, and where it goes in the file. */
  private static final class Source {
    final MapOutput output;
    final long base;
    long asked;
    long written;
    long answeredNanos;
    boolean gone;
    boolean silent;

    Source(MapOutput output, long base, long now) {
      this.output = output;
      this.base = base;
      this.answeredNanos = now;
    }

    String node() {
      return output.node().node();
    }

    boolean isMissing() {
      return gone || silent;
    }
  }

  private record Piece(int map, int attempt, long offset) {}

  private final AttemptId reduce;
  private final WorkerSetup setup;
  private final Shuffle settings;
  private final LocalDisk disk;
  private final Path path;
  private final FileChannel file;
  private final ActorRef<FetchEvent> owner;
  private final Address self;
  private final SortedMap<Integer, Source> sources = new TreeMap<>();
  private final ArrayDeque<Source> turns = new ArrayDeque<>();
  private final Map<Piece, Long> asked = new LinkedHashMap<>();
  private final long total;
  private int writing;
  private boolean complete;
  private long end;
  private long bytes;

  private SegmentFetcher(
      ActorContext<Command> context,
      AttemptId reduce,
      List<MapOutput> outputs,
      WorkerSetup setup,
      Path path,
      FileChannel file,
      ActorRef<FetchEvent> owner) {
    super(context);
    this.reduce = reduce;
    this.setup = setup;
    this.settings = setup.settings().shuffle();
    this.disk = new LocalDisk(setup.io());
    this.path = path;
    this.file = file;
    this.owner = owner;
    this.total = Math.max(1, outputs.stream().mapToLong(MapOutput::length).sum());
    this.self =
        setup
            .network()
            .register(
                MapReduceActors.attempt(reduce),
                ToReducer.class,
                context.messageAdapter(ToReducer.class, Came::new));
    // Each reduce task begins elsewhere, so that they do not all ask the same node first.
    int first = outputs.isEmpty() ? 0 : reduce.task().number() % outputs.size();
    outputs.subList(first, outputs.size()).forEach(this::add);
    outputs.subList(0, first).forEach(this::add);
  }

  /**
   * Begins to fetch.
   *
   * @param path of the file
   * @param file the same, open; closed with this actor
   */
  static Behavior<Command> create(
      AttemptId reduce,
      List<MapOutput> outputs,
      WorkerSetup setup,
      Path path,
      FileChannel file,
      ActorRef<FetchEvent> owner) {
    return Behaviors.withTimers(
        timers -> {
          timers.startTimerWithFixedDelay(
              Look.INSTANCE, setup.settings().shuffle().repeatAfter().dividedBy(2));
          return Behaviors.setup(
              context -> {
                SegmentFetcher fetcher =
                    new SegmentFetcher(context, reduce, outputs, setup, path, file, owner);
                fetcher.goOn();
                return fetcher;
              });
        });
  }

  private void add(MapOutput output) {
    Source source = new Source(output, end, setup.clock().monotonicNanos());
    end += output.length();
    sources.put(output.map(), source);
    turns.add(source);
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Came.class, came -> onCame(came.message()))
        .onMessage(Written.class, this::onWritten)
        .onMessage(Moved.class, this::onMoved)
        .onMessageEquals(Look.INSTANCE, this::onLook)
        .onSignal(PostStop.class, stop -> onStop())
        .build();
  }

  /** Asks for as many pieces as there is room for. */
  private void goOn() {
    while (asked.size() + writing < settings.window() && !turns.isEmpty()) {
      Source source = turns.remove();
      if (sources.get(source.output.map()) != source || source.isMissing()) {
        continue;
      }
      if (source.asked < source.output.length()) {
        if (source.asked == source.written) {
          source.answeredNanos = setup.clock().monotonicNanos();
        }
        ask(source, source.asked);
        source.asked = Math.min(source.output.length(), source.asked + settings.piece());
        turns.add(source);
      }
    }
    if (!complete
        && writing == 0
        && sources.values().stream().allMatch(all -> all.written == all.output.length())) {
      complete = true;
      owner.tell(new FetchEvent.Complete(segments(), new int[0]));
    }
  }

  private void ask(Source source, long offset) {
    MapOutput output = source.output;
    asked.put(new Piece(output.map(), output.attempt(), offset), setup.clock().monotonicNanos());
    AttemptId map = new AttemptId(reduce.job(), TaskId.map(output.map()), output.attempt());
    setup
        .network()
        .send(
            output.node(),
            new ReadOutput(self, map, reduce.task().number(), offset, length(source, offset)));
  }

  private int length(Source source, long offset) {
    return (int) Math.min(settings.piece(), source.output.length() - offset);
  }

  private List<Segment> segments() {
    return sources.values().stream()
        .map(all -> new Segment(all.output.map(), path, all.base, all.output.length()))
        .toList();
  }

  private Behavior<Command> onCame(ToReducer message) {
    if (message instanceof OutputPiece piece) {
      onPiece(piece);
    } else if (message instanceof NoOutput none) {
      Source source = source(none.map());
      if (source != null && !source.gone) {
        source.gone = true;
        forget(source);
        tellMissing();
        goOn();
      }
    }
    return this;
  }

  private Source source(AttemptId map) {
    Source source = sources.get(map.task().number());
    return source != null && source.output.attempt() == map.attempt() ? source : null;
  }

  private void onPiece(OutputPiece came) {
    Source source = source(came.map());
    Piece piece = new Piece(came.map().task().number(), came.map().attempt(), came.offset());
    if (source == null || !asked.containsKey(piece)) {
      return;
    }
    source.answeredNanos = setup.clock().monotonicNanos();
    if (MapOutputs.sum(came.bytes()) != came.sum()
        || came.bytes().length != length(source, came.offset())) {
      return; // is asked for again
    }
    asked.remove(piece);
    writing++;
    long at = source.base + came.offset();
    getContext()
        .pipeToSelf(
            disk.run(() -> write(came.bytes(), at)),
            (done, failure) -> new Written(piece, failure));
  }

  private void write(byte[] from, long at) throws IOException {
    ByteBuffer buffer = ByteBuffer.wrap(from);
    while (buffer.hasRemaining()) {
      file.write(buffer, at + buffer.position());
    }
  }

  private Behavior<Command> onWritten(Written written) {
    writing--;
    if (written.failure() != null) {
      owner.tell(new FetchEvent.Broken(written.failure()));
      return Behaviors.stopped();
    }
    Source source = sources.get(written.piece().map());
    if (source.output.attempt() == written.piece().attempt()) {
      int length = length(source, written.piece().offset());
      source.written += length;
      bytes += length;
      owner.tell(new FetchEvent.Progress((double) bytes / total));
    }
    goOn();
    return this;
  }

  /** Repeats what has had no answer, and gives up nodes that have been silent for long. */
  private Behavior<Command> onLook() {
    long now = setup.clock().monotonicNanos();
    Map<String, Long> answered = new TreeMap<>();
    for (Piece piece : asked.keySet()) {
      Source source = sources.get(piece.map());
      answered.merge(source.node(), source.answeredNanos, Math::max);
    }
    answered.forEach(
        (node, last) -> {
          if (now - last >= settings.giveUpAfter().toNanos()) {
            silent(node);
          }
        });
    for (var piece : List.copyOf(asked.entrySet())) {
      if (now - piece.getValue() >= settings.repeatAfter().toNanos()) {
        ask(sources.get(piece.getKey().map()), piece.getKey().offset());
      }
    }
    return this;
  }

  /** All that is still to come from there is missing, also what was not asked for yet. */
  private void silent(String node) {
    for (Source source : sources.values()) {
      if (source.node().equals(node) && source.written < source.output.length()) {
        source.silent = true;
        forget(source);
      }
    }
    tellMissing();
    goOn();
  }

  private void forget(Source source) {
    asked.keySet().removeIf(piece -> piece.map() == source.output.map());
  }

  private void tellMissing() {
    List<MissingOutput> missing = new ArrayList<>();
    for (Source source : sources.values()) {
      if (source.isMissing()) {
        missing.add(new MissingOutput(source.output.map(), source.output.attempt(), source.gone));
      }
    }
    owner.tell(new FetchEvent.Missing(missing, 0));
  }

  private Behavior<Command> onMoved(Moved moved) {
    for (MapOutput output : moved.outputs()) {
      Source before = sources.get(output.map());
      if (before == null || before.output.attempt() != output.attempt()) {
        asked.keySet().removeIf(piece -> piece.map() == output.map());
        bytes -= before == null ? 0 : before.written;
        add(output);
      }
    }
    tellMissing();
    goOn();
    return this;
  }

  private Behavior<Command> onStop() {
    setup.network().unregister(MapReduceActors.attempt(reduce));
    disk.run(file::close);
    return this;
  }
}
