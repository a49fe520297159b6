package dev.troupe.mapreduce.worker;

import dev.troupe.mapreduce.MapReduceSettings.Shuffle;
import dev.troupe.mapreduce.protocol.MapReduceActors;
import dev.troupe.mapreduce.protocol.MapReduceMessage.FetchOutputs;
import dev.troupe.mapreduce.protocol.MapReduceMessage.OutputBatch;
import dev.troupe.mapreduce.protocol.MapReduceMessage.OutputCursor;
import dev.troupe.mapreduce.protocol.MapReduceMessage.OutputPart;
import dev.troupe.mapreduce.storage.LocalDisk;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.worker.Folder.Partition;
import dev.troupe.net.Address;
import dev.troupe.net.Hashes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * Gives the map output on this node's disk to reduce tasks, a few pieces at a time (§3.1). It lists
 * each job's output in the order in which it was committed, and a reduce task goes through that
 * list with a cursor.
 */
final class MapOutputs extends AbstractBehavior<MapOutputs.Command> {

  /** In one batch. */
  private static final int MAX_PARTS = 1_024;

  /** What it is told. */
  sealed interface Command {}

  /** The output is on the disk, and its coordinator is about to hear of it. */
  record Ready(AttemptId map) implements Command {}

  /** The coordinator has decided whether the output is its task's. */
  record Settled(AttemptId map, boolean committed) implements Command {}

  /** Nobody needs the job's output any more. */
  record JobEnded(String job) implements Command {}

  private record Asked(FetchOutputs message) implements Command {}

  private record Read(Address replyTo, OutputBatch answer) implements Command {}

  private final WorkerSetup setup;
  private final Shuffle settings;
  private final Folder folder;
  private final LocalDisk disk;
  private final long incarnation;
  private final String node;

  /** As {@link OutputBatch#folder}. */
  private final String offered;

  private final Map<String, List<AttemptId>> committed = new HashMap<>();
  private final Set<AttemptId> unsettled = new HashSet<>();
  private final ArrayDeque<FetchOutputs> waiting = new ArrayDeque<>();
  private int reading;

  private MapOutputs(
      ActorContext<Command> context, WorkerSetup setup, long incarnation, List<AttemptId> found) {
    super(context);
    this.setup = setup;
    this.settings = setup.settings().shuffle();
    this.folder = new Folder(setup.folder());
    this.disk = new LocalDisk(setup.io());
    this.incarnation = incarnation;
    this.offered = settings.localReads() ? setup.folder().toAbsolutePath().toString() : "";
    found.forEach(this::list);
    this.node =
        setup
            .network()
            .register(
                MapReduceActors.OUTPUTS,
                FetchOutputs.class,
                context.messageAdapter(FetchOutputs.class, Asked::new))
            .node();
  }

  /**
   * @param incarnation of the worker; each has its own order of the list
   * @param found what earlier incarnations have left. All of it is offered: which was committed is
   *     not known, and any attempt's output is as good as another's (§3.3)
   */
  static Behavior<Command> create(WorkerSetup setup, long incarnation, List<AttemptId> found) {
    return Behaviors.setup(context -> new MapOutputs(context, setup, incarnation, found));
  }

  static int sum(byte[] bytes) {
    return Hashes.crc32c(bytes, 0, bytes.length);
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Ready.class, this::onReady)
        .onMessage(Settled.class, this::onSettled)
        .onMessage(JobEnded.class, this::onJobEnded)
        .onMessage(Asked.class, asked -> onAsked(asked.message()))
        .onMessage(Read.class, this::onRead)
        .build();
  }

  // ---- the list

  private Behavior<Command> onReady(Ready ready) {
    unsettled.add(ready.map());
    return this;
  }

  private Behavior<Command> onSettled(Settled settled) {
    if (unsettled.remove(settled.map()) && settled.committed()) {
      list(settled.map());
    }
    return this;
  }

  private void list(AttemptId map) {
    committed.computeIfAbsent(map.job(), job -> new ArrayList<>()).add(map);
  }

  private Behavior<Command> onJobEnded(JobEnded ended) {
    committed.remove(ended.job());
    return this;
  }

  // ---- requests

  private Behavior<Command> onAsked(FetchOutputs request) {
    if (waiting.size() < settings.waitingReads()) { // else it is asked again
      waiting.add(request);
    }
    return goOn();
  }

  private Behavior<Command> goOn() {
    while (reading < settings.reads() && !waiting.isEmpty()) {
      FetchOutputs fetch = waiting.remove();
      reading++;
      getContext().pipeToSelf(batch(fetch), (batch, why) -> new Read(fetch.replyTo(), batch));
    }
    return this;
  }

  private Behavior<Command> onRead(Read read) {
    reading--;
    if (read.answer() != null) {
      setup.network().send(read.replyTo(), read.answer());
    }
    return goOn();
  }

  private CompletionStage<OutputBatch> batch(FetchOutputs fetch) {
    String job = fetch.reduce().job();
    List<AttemptId> all = committed.getOrDefault(job, List.of());
    OutputCursor from =
        fetch.from().incarnation() == incarnation && fetch.from().index() <= all.size()
            ? fetch.from()
            : new OutputCursor(incarnation, 0, 0);
    int listed = all.size();
    List<AttemptId> next =
        List.copyOf(all.subList(from.index(), Math.min(listed, from.index() + MAX_PARTS)));
    boolean expectsMore = unsettled.stream().anyMatch(map -> map.job().equals(job));
    return disk.get(
        () -> {
          List<OutputPart> parts = new ArrayList<>();
          ByteBuffer bytes = ByteBuffer.allocate(Math.min(fetch.most(), settings.piece()));
          OutputCursor to = read(next, fetch.reduce().task().number(), from, parts, bytes);
          byte[] read =
              bytes.hasRemaining() ? Arrays.copyOf(bytes.array(), bytes.position()) : bytes.array();
          boolean more = to.index() < listed;
          return new OutputBatch(
              node, fetch.request(), parts, read, sum(read), to, more, expectsMore, offered);
        });
  }

  /** Blocks. Fills the buffer, and tells where to go on. An empty buffer asks only for places. */
  private OutputCursor read(
      List<AttemptId> maps,
      int partition,
      OutputCursor from,
      List<OutputPart> parts,
      ByteBuffer bytes) {
    int index = from.index();
    long offset = from.offset();
    for (AttemptId map : maps) {
      int before = bytes.position();
      try {
        Partition there = folder.partition(map, partition);
        int count = folder.read(there, offset, bytes);
        parts.add(
            new OutputPart(
                map.task().number(), map.attempt(), there.start(), there.length(), offset, count));
        if (bytes.capacity() > 0 && offset + count < there.length()) {
          return new OutputCursor(incarnation, index, offset + count);
        }
      } catch (IOException gone) {
        bytes.position(before); // the reduce task will miss it, and its map task runs again
      }
      index++;
      offset = 0;
      if (bytes.capacity() > 0 && !bytes.hasRemaining()) {
        break;
      }
    }
    return new OutputCursor(incarnation, index, 0);
  }
}
