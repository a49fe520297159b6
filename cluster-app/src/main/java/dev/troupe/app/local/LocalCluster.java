package dev.troupe.app.local;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.disk.Disk;
import dev.troupe.app.place.Place;
import dev.troupe.app.place.Ports;
import dev.troupe.app.process.PidFile;
import dev.troupe.app.process.Processes;
import dev.troupe.app.process.Waits;
import dev.troupe.app.status.ClusterFile;
import dev.troupe.app.status.ClusterView;
import dev.troupe.app.status.NodeFile;
import dev.troupe.app.status.NodeView;
import dev.troupe.app.status.StatusClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The nodes of a cluster on this machine: which run, starting those that are missing, stopping. */
public final class LocalCluster {

  private static final Duration POLL = Duration.ofMillis(100);
  private static final Duration START_POLL = Duration.ofMillis(250);
  private static final Duration PORT_LIMIT = Duration.ofSeconds(3);
  private static final String HOST = "127.0.0.1";
  private static final int SHOWN_LINES = 15;

  private final ClusterFile cluster;
  private final List<Place> places;
  private final NodeLauncher launcher;
  private final StatusClient client = new StatusClient();
  private final Set<Place> ours = new LinkedHashSet<>();
  private boolean over;

  /**
   * @param launcher for the nodes that are yet to be started
   */
  public LocalCluster(ClusterFile cluster, NodeLauncher launcher) {
    this.cluster = cluster;
    this.places = Stream.concat(cluster.places().stream(), KeptNodes.of(cluster).stream()).toList();
    this.launcher = launcher;
  }

  /** What {@code up} remembers of it. */
  public ClusterFile file() {
    return cluster;
  }

  /** The process of a node, if it runs. */
  public static Optional<ProcessHandle> process(Place place) {
    try {
      return PidFile.running(place.pidFile());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** How all nodes stand. */
  public ClusterView view() {
    return new ClusterView(client.ask(places));
  }

  /**
   * Starts the nodes that do not run.
   *
   * @return their processes
   * @throws CommandFailure if a port of theirs is taken, or after {@link #end}; nothing was started
   *     then
   */
  public synchronized Map<Place, Process> startMissing() {
    if (over) {
      throw CommandFailure.failed("the cluster is being stopped, so no node was started");
    }
    Processes.awaitKilled(places.stream().flatMap(place -> process(place).stream()).toList());
    List<Place> missing = places.stream().filter(place -> process(place).isEmpty()).toList();
    missing.stream().filter(cluster.later().added()::contains).forEach(NodeFile::requireSameData);
    for (Place place : missing) {
      takenForLong(place)
          .ifPresent(
              message -> {
                throw CommandFailure.failed(message + "; choose other ports with --base-port");
              });
    }
    Map<Place, Process> started = new LinkedHashMap<>();
    for (Place place : missing) {
      if (!cluster.later().added().contains(place)) { // whose file is its user's own
        NodeConfigWriter.write(cluster, place);
      }
      ours.add(place);
      started.put(place, launcher.start(place, cluster));
    }
    return started;
  }

  /**
   * The port of a node that something else holds. What was killed a moment ago counts as gone, but
   * the system takes its sockets away after that.
   */
  private static Optional<String> takenForLong(Place place) {
    Waits.until(PORT_LIMIT, POLL, () -> Ports.firstTaken(HOST, place).isEmpty());
    return Ports.firstTaken(HOST, place);
  }

  /**
   * Waits until every node is ready: up in the cluster, with services that can serve, and a leader
   * for each group that says so itself.
   *
   * @param started of {@link #startMissing}: one that ends is not waited for
   * @throws CommandFailure when one of them ends or the time is up, with what is known of the cause
   */
  public ClusterView awaitReady(Map<Place, Process> started, Duration limit) {
    return awaitReady(started, limit, line -> {});
  }

  /** Also tells every few seconds how far a node has come that is loading its data. */
  public ClusterView awaitReady(
      Map<Place, Process> started, Duration limit, Consumer<String> progress) {
    StartLimit time = new StartLimit(limit, progress, System::nanoTime);
    started.keySet().forEach(place -> awaitOne(place, started, time));
    while (true) {
      failIfEnded(started);
      ClusterView view = view();
      // A removed node that has run since then says for good that its store serves nobody.
      List<NodeView> awaited =
          view.nodes().stream()
              .filter(
                  node ->
                      started.containsKey(node.place()) || cluster.places().contains(node.place()))
              .toList();
      List<String> unready = new ClusterView(awaited).unready();
      if (unready.isEmpty()) {
        return view;
      }
      awaited.forEach(time::see);
      if (time.isOver() || !Waits.pause(POLL)) {
        throw CommandFailure.failed(
            "not ready within " + limit.toSeconds() + " s: " + String.join(", ", unready));
      }
    }
  }

  /** Each question takes processor time from the start, so only one node is asked at a time. */
  private void awaitOne(Place place, Map<Place, Process> started, StartLimit time) {
    NodeView node;
    do {
      failIfEnded(started);
      node = client.ask(List.of(place)).get(0);
      time.see(node);
    } while (node.unready().isPresent() && !time.isOver() && Waits.pause(START_POLL));
  }

  private static void failIfEnded(Map<Place, Process> started) {
    started.forEach(
        (place, process) -> {
          if (!process.isAlive()) {
            throw new CommandFailure(
                process.exitValue() == ExitCode.USAGE ? ExitCode.USAGE : ExitCode.FAILED,
                place.name() + " ended with status " + process.exitValue() + lastWords(place));
          }
        });
  }

  private static String lastWords(Place place) {
    try {
      List<String> lines = new ArrayList<>(Disk.tail(place.stderrFile(), SHOWN_LINES));
      return lines.isEmpty()
          ? "; its log is " + place.logFile()
          : ":\n  " + String.join("\n  ", lines);
    } catch (IOException e) {
      return "; " + place.stderrFile() + " cannot be read: " + e.getMessage();
    }
  }

  /**
   * Stops what {@link #startMissing} has started, and lets it start nothing any more: for the end
   * of this JVM, which may come while another thread starts nodes.
   */
  public synchronized void end(Duration limit) {
    over = true;
    NodeStopper.end(ours, limit);
  }

  /** True if none of its nodes runs any more though nobody has called {@link #end}. */
  public synchronized boolean isDeserted() {
    return !over && places.stream().allMatch(place -> process(place).isEmpty());
  }
}
