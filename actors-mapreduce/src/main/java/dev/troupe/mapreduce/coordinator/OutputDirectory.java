package dev.troupe.mapreduce.coordinator;

import dev.troupe.mapreduce.coordinator.TaskTable.Attempt;
import dev.troupe.mapreduce.protocol.AttemptReport;
import dev.troupe.mapreduce.protocol.AttemptReport.MissingOutput;
import dev.troupe.mapreduce.protocol.MapReduceEvent.MapFinished;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.Fault;
import dev.troupe.net.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The coordinator's part of the shuffle: it tells reduce tasks where map output is, and decides
 * which output is lost (§3.2, §3.3). It names only nodes ({@link OutputNodes}).
 */
final class OutputDirectory {

  private final Setup setup;
  private final State state;
  private final OutputNodes nodes;
  private long told;

  OutputDirectory(Setup setup, State state) {
    this.setup = setup;
    this.state = state;
    this.nodes = new OutputNodes(setup.splits().size(), state.incarnations());
    if (!setup.spec().isMapOnly()) {
      state.maps().values().forEach(this::add);
    }
  }

  void add(MapFinished done) {
    nodes.add(done.worker());
  }

  void remove(MapFinished lost) {
    nodes.remove(lost.worker());
  }

  /** Nodes that have, or have had, map output. */
  Set<String> nodes() {
    return nodes.nodes();
  }

  /** Whether reduce tasks may begin though map tasks run. */
  boolean isWorthFetching() {
    return nodes.announced() > 0;
  }

  // ---- where output is

  /** Reduce tasks hear of a new round at once, not with their workers' next reports. */
  void tellNews(TaskTable tasks) {
    if (told != nodes.announced()) {
      told = nodes.announced();
      tasks.all().stream()
          .filter(Attempt::fetches)
          .forEach(reduce -> tellNodes(reduce.worker, reduce.id, reduce.known()));
    }
  }

  private void tellNodes(Address worker, AttemptId reduce, long known) {
    if (known < nodes.announced()) {
      setup.network().send(worker, nodes.after(known, reduce));
    }
  }

  /** Tells a running reduce task what its report shows that it does not know. */
  void answer(Address worker, AttemptReport reduce) {
    if (reduce.fetches()) {
      tellNodes(worker, reduce.id(), reduce.known());
    }
  }

  // ---- what is lost

  /** All that is on these nodes. */
  List<MapFinished> on(Set<String> lostNodes) {
    return lostNodes.stream().noneMatch(nodes()::contains)
        ? List.of()
        : state.maps().values().stream()
            .filter(done -> lostNodes.contains(done.worker().node()))
            .toList();
  }

  /** Reduce tasks should stop waiting for nodes that have no output any more. */
  void announce() {
    nodes.announce();
  }

  /** Output that a running reduce task has looked for in the right place, and has not got. */
  List<MapFinished> missedBy(AttemptReport reduce) {
    List<MapFinished> missed = new ArrayList<>();
    for (MissingOutput missing : reduce.missing()) {
      MapFinished done = state.maps().get(missing.map());
      if (done != null && nodes.isKnown(done.worker().node(), reduce.known())) {
        missed.add(done);
      }
    }
    if (reduce.missing().size() >= AttemptReport.MAX_MISSING) {
      // The list is cut: a node has lost too much to make it again in such small steps.
      return on(missed.stream().map(done -> done.worker().node()).collect(Collectors.toSet()));
    }
    return missed;
  }

  /** Output that a failed reduce task has found damaged, unless it was made again since. */
  List<MapFinished> damagedFor(AttemptReport reduce) {
    if (reduce.fault().kind() != Fault.Kind.DAMAGED_SEGMENT) {
      return List.of();
    }
    MapFinished done = state.maps().get(reduce.fault().map());
    reduce.missing().forEach(nodes::damaged);
    boolean replaced =
        done == null
            || reduce.missing().stream().anyMatch(read -> read.attempt() != done.attempt());
    return replaced ? List.of() : List.of(done);
  }
}
