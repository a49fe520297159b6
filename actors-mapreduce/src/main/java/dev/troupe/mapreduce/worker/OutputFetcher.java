package dev.troupe.mapreduce.worker;

import dev.troupe.mapreduce.MapReduceSettings.Shuffle;
import dev.troupe.mapreduce.migration.RestartedJobs;
import dev.troupe.mapreduce.protocol.AttemptReport;
import dev.troupe.mapreduce.protocol.MapReduceActors;
import dev.troupe.mapreduce.protocol.MapReduceMessage.FetchOutputs;
import dev.troupe.mapreduce.protocol.MapReduceMessage.OutputBatch;
import dev.troupe.mapreduce.protocol.MapReduceMessage.OutputCursor;
import dev.troupe.mapreduce.protocol.MapReduceMessage.OutputNode;
import dev.troupe.mapreduce.protocol.MapReduceMessage.OutputPart;
import dev.troupe.mapreduce.protocol.MapReduceMessage.OutputsAt;
import dev.troupe.mapreduce.protocol.MapReduceMessage.RunReduce;
import dev.troupe.mapreduce.storage.LocalDisk;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.TaskId;
import dev.troupe.net.Address;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Brings the input of one reduce task to the local disk (§3.1, step 5). It asks each node that the
 * coordinator names for all that is new there, a batch at a time. A batch is asked for when another
 * one has been written, so memory is bounded, and the disk sets the pace. Of its own node it asks
 * only where the output is, and likewise of one to whose files it can make hard links.
 */
final class OutputFetcher extends AbstractBehavior<OutputFetcher.Command> {

  /** Doubles each time, while a node waits for its coordinator's word on an output. */
  private static final Duration FIRST_PAUSE = Duration.ofMillis(10);

  /** What it is told. */
  sealed interface Command {}

  /** What the coordinator says. */
  record Announced(OutputsAt news) implements Command {}

  private record Came(OutputBatch batch) implements Command {}

  private record Written(Throwable failure) implements Command {}

  private record Linked(Source source, OutputBatch batch, List<OutputPart> parts, Throwable failure)
      implements Command {}

  private record Resume(Source source) implements Command {}

  private enum Check implements Command {
    INSTANCE
  }

  /** Whether hard links can be made to a node's files. After one failure none is tried. */
  private enum Links {
    UNTRIED,
    POSSIBLE,
    IMPOSSIBLE
  }

  /** A node with map output. */
  private static final class Source {
    OutputNode node;
    OutputCursor cursor = OutputCursor.FIRST;

    /** Grows with each answer that is taken, so a repeated request has the same. */
    long request;

    /** The node's version when this request was first sent: an answer covers no later one. */
    long versionAsked;

    Links links = Links.UNTRIED;
    int unanswered;
    long askedNanos;
    Duration pause = FIRST_PAUSE;
  }

  private record Write(ByteBuffer bytes, long at) {}

  private final AttemptId reduce;
  private final WorkerSetup setup;
  private final Shuffle settings;
  private final Folder folder;
  private final LocalDisk disk;
  private final FileChannel file;
  private final ActorRef<FetchEvent> owner;
  private final TimerScheduler<Command> timers;
  private final Address self;
  private final ReduceInput input;
  private final Map<String, Source> sources = new HashMap<>();

  // A source that may have more is in one of these four.
  private final Set<Source> queued = new LinkedHashSet<>();
  private final Set<Source> asked = new LinkedHashSet<>();
  private final Set<Source> linking = new LinkedHashSet<>();
  private final Set<Source> paused = new LinkedHashSet<>();

  /** Read by the thread that links: the attempt's folder is about to be deleted. */
  private volatile boolean stopped;

  private int writing;
  private long known;

  /** Whether all map tasks were done at the known version, and it has not said what it lacks. */
  private boolean expectsAll;

  private OutputFetcher(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      RunReduce order,
      WorkerSetup setup,
      Path path,
      FileChannel file,
      ActorRef<FetchEvent> owner) {
    super(context);
    this.timers = timers;
    this.reduce = order.attempt();
    this.setup = setup;
    this.settings = setup.settings().shuffle();
    this.folder = new Folder(setup.folder());
    this.disk = new LocalDisk(setup.io());
    this.file = file;
    this.owner = owner;
    this.input = new ReduceInput(order.maps(), RestartedJobs.firstAttempt(order.spec()), path);
    this.self =
        setup
            .network()
            .register(
                MapReduceActors.attempt(reduce),
                OutputBatch.class,
                context.messageAdapter(OutputBatch.class, Came::new));
    timers.startTimerWithFixedDelay(Check.INSTANCE, settings.repeatAfter().dividedBy(2));
  }

  /**
   * Waits for the first {@link Announced}.
   *
   * @param path of the file
   * @param file the same, open; closed with this actor
   */
  static Behavior<Command> create(
      RunReduce order, WorkerSetup setup, Path path, FileChannel file, ActorRef<FetchEvent> owner) {
    return Behaviors.withTimers(
        timers ->
            Behaviors.setup(
                context ->
                    new OutputFetcher(context, timers, order, setup, path, file, owner).goOn()));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Announced.class, announced -> onNews(announced.news()))
        .onMessage(Came.class, came -> onBatch(came.batch()))
        .onMessage(Written.class, this::onWritten)
        .onMessage(Linked.class, this::onLinked)
        .onMessage(Resume.class, resume -> onResume(resume.source()))
        .onMessageEquals(Check.INSTANCE, this::onCheck)
        .onSignal(PostStop.class, stop -> onStop())
        .build();
  }

  private Behavior<Command> onNews(OutputsAt news) {
    if (news.after() > known || news.version() <= known) {
      return this;
    }
    known = news.version();
    expectsAll = news.all();
    input.refuse(news.damaged());
    List<OutputNode> nodes = new ArrayList<>(news.nodes());
    // Each reduce task begins elsewhere, so that they do not all ask the same node first.
    Collections.rotate(nodes, reduce.task().number());
    nodes.forEach(this::learn);
    owner.tell(new FetchEvent.Missing(List.of(), known));
    return goOn();
  }

  private void learn(OutputNode node) {
    Source source = sources.computeIfAbsent(node.outputs().node(), first -> new Source());
    if (source.node != null && source.node.version() >= node.version()) {
      return;
    }
    source.node = node;
    paused.remove(source);
    if (node.maps() == 0) {
      queued.remove(source);
      asked.remove(source);
    } else if (!asked.contains(source) && !linking.contains(source)) {
      queued.add(source);
    }
  }

  /** Asks for as many batches as there is space for. */
  private Behavior<Command> goOn() {
    if (input.isWhole()) {
      if (writing == 0 && linking.isEmpty()) {
        owner.tell(input.complete());
      }
      return this;
    }
    while (asked.size() + linking.size() + writing < settings.window() && !queued.isEmpty()) {
      Source source = queued.iterator().next();
      queued.remove(source);
      ask(source);
    }
    if (expectsAll && Stream.of(queued, asked, linking, paused).allMatch(Set::isEmpty)) {
      expectsAll = false;
      owner.tell(new FetchEvent.Missing(input.missing(AttemptReport.MAX_MISSING), known));
    }
    return this;
  }

  private void ask(Source source) {
    if (source.unanswered++ == 0) {
      source.request++;
      source.versionAsked = source.node.version();
    }
    source.askedNanos = setup.clock().monotonicNanos();
    asked.add(source);
    Address node = source.node.outputs();
    boolean inPlace = node.node().equals(self.node()) || source.links == Links.POSSIBLE;
    int max = inPlace ? 0 : settings.piece();
    setup.network().send(node, new FetchOutputs(self, source.request, reduce, source.cursor, max));
  }

  private Behavior<Command> onBatch(OutputBatch batch) {
    Source source = sources.get(batch.node());
    if (source == null
        || source.unanswered == 0
        || source.request != batch.request()
        || (!asked.contains(source) && linking.size() + writing >= settings.window())
        || MapOutputs.sum(batch.bytes()) != batch.sum()) {
      return this; // is asked for again, if it is needed
    }
    asked.remove(source);
    queued.remove(source);
    source.unanswered = 0;
    List<OutputPart> linkable = linkable(source, batch);
    if (source.links == Links.POSSIBLE && batch.folder().isEmpty()) {
      source.links = Links.IMPOSSIBLE; // the node has started again with other settings
      queued.add(source);
    } else if (linkable.isEmpty()) {
      take(source, batch);
    } else {
      linking.add(source);
      getContext()
          .pipeToSelf(
              disk.run(() -> link(batch.folder(), linkable)),
              (done, why) -> new Linked(source, batch, linkable, why));
    }
    return goOn();
  }

  private List<OutputPart> linkable(Source source, OutputBatch batch) {
    boolean offered = !batch.folder().isEmpty() && !batch.node().equals(self.node());
    return offered && settings.localReads() && source.links != Links.IMPOSSIBLE
        ? batch.parts().stream().filter(part -> part.length() > 0 && input.needs(part)).toList()
        : List.of();
  }

  private void link(String other, List<OutputPart> parts) throws IOException {
    Folder outputs = new Folder(Path.of(other));
    for (int i = 0; i < parts.size() && !stopped; i++) {
      outputs.link(attempt(parts.get(i)), input.link(parts.get(i)));
    }
  }

  private Behavior<Command> onLinked(Linked linked) {
    Source source = linked.source();
    linking.remove(source);
    if (linked.failure() == null) {
      source.links = Links.POSSIBLE;
      linked.parts().forEach(part -> input.takeInPlace(part, input.link(part)));
    } else {
      source.links = Links.IMPOSSIBLE;
    }
    if (linked.failure() == null || linked.batch().carriesData()) {
      take(source, linked.batch());
    } else {
      queued.add(source); // for the same parts, with their bytes
    }
    if (source.node.maps() == 0) {
      queued.remove(source); // it was given up meanwhile
    }
    return goOn();
  }

  private void take(Source source, OutputBatch batch) {
    source.cursor = batch.next();
    take(batch);
    if (batch.more() || source.versionAsked != source.node.version()) {
      queued.add(source);
    } else if (batch.unsettled()) {
      pause(source);
    } else {
      source.pause = FIRST_PAUSE;
    }
  }

  private void pause(Source source) {
    paused.add(source);
    timers.startSingleTimer(source.node.outputs().node(), new Resume(source), source.pause);
    source.pause = Collections.min(List.of(source.pause.multipliedBy(2), settings.repeatAfter()));
  }

  private Behavior<Command> onResume(Source source) {
    if (paused.remove(source)) {
      queued.add(source);
    }
    return goOn();
  }

  private void take(OutputBatch batch) {
    List<Write> writes = new ArrayList<>();
    int from = 0;
    for (OutputPart part : batch.parts()) {
      if (batch.node().equals(self.node())) {
        input.takeInPlace(part, folder.output(attempt(part)));
      } else {
        ByteBuffer bytes = ByteBuffer.wrap(batch.bytes(), from, part.bytes()).slice();
        input.take(batch.node(), part).ifPresent(at -> writes.add(new Write(bytes, at)));
        from += part.bytes();
      }
    }
    if (!writes.isEmpty()) {
      writing++;
      getContext().pipeToSelf(disk.run(() -> write(writes)), (done, why) -> new Written(why));
    }
    if (!batch.parts().isEmpty()) {
      owner.tell(new FetchEvent.Progress(input.part()));
    }
  }

  private AttemptId attempt(OutputPart part) {
    return new AttemptId(reduce.job(), TaskId.map(part.map()), part.attempt());
  }

  private void write(List<Write> writes) throws IOException {
    for (Write write : writes) {
      while (write.bytes().hasRemaining()) {
        file.write(write.bytes(), write.at() + write.bytes().position());
      }
    }
  }

  private Behavior<Command> onWritten(Written written) {
    writing--;
    if (written.failure() != null) {
      owner.tell(new FetchEvent.Broken(written.failure()));
      return Behaviors.stopped();
    }
    return goOn();
  }

  /** A silent node is asked again after the others, so that it does not hold them up. */
  private Behavior<Command> onCheck() {
    long now = setup.clock().monotonicNanos();
    for (Source source : List.copyOf(asked)) {
      if (now - source.askedNanos >= settings.repeatAfter().toNanos()) {
        asked.remove(source);
        Duration waited = settings.repeatAfter().multipliedBy(source.unanswered);
        boolean givenUp = waited.compareTo(settings.giveUpAfter()) >= 0;
        if (givenUp) {
          source.unanswered = 0;
        }
        if (!givenUp || source.versionAsked != source.node.version()) {
          queued.add(source);
        }
      }
    }
    return goOn();
  }

  private Behavior<Command> onStop() {
    stopped = true;
    setup.network().unregister(MapReduceActors.attempt(reduce));
    disk.run(file::close);
    return this;
  }
}
