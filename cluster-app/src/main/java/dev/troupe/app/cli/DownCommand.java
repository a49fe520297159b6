package dev.troupe.app.cli;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.local.HandStarted;
import dev.troupe.app.local.HandStarted.Found;
import dev.troupe.app.local.LocalCluster;
import dev.troupe.app.local.NodeStopper;
import dev.troupe.app.options.BaseCommand;
import dev.troupe.app.options.ClusterOptions;
import dev.troupe.app.options.LocalOptions;
import dev.troupe.app.options.TimeLimit;
import dev.troupe.app.place.Place;
import dev.troupe.app.status.ClusterFile;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.app.status.NodeView;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Stops the nodes of a cluster on this machine. */
@Command(
    name = "down",
    description = {
      "Stops the cluster's nodes on this machine; the data stay.",
      "Starting and frozen nodes are stopped too. The command succeeds if no node runs, "
          + "and fails if a node cannot be stopped."
    })
final class DownCommand extends BaseCommand {

  @Mixin private final LocalOptions options;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      defaultValue = "12",
      description =
          "How long the nodes may take before they are killed (default: ${DEFAULT-VALUE}). Only 0 kills a node that is still saving its guests.")
  private int timeoutSeconds;

  DownCommand() {
    this(new ClusterOptions());
  }

  DownCommand(ClusterOptions options) {
    this.options = new LocalOptions(options);
  }

  @Override
  public Integer call() throws IOException {
    Duration limit = TimeLimit.of(timeoutSeconds, 0);
    PrintWriter out = out();
    Optional<KnownCluster> cluster = options.find();
    if (cluster.isEmpty()) {
      return nothingToStop(out);
    }
    if (cluster.get().remote().isPresent()) {
      throw CommandFailure.usage(
          "down stops no node of another machine, as no command could start it again from here. On each machine (the voters are on %s) stop the node's service, or run `troupe down --config node.conf`"
              .formatted(cluster.get().places().stream().map(Place::host).sorted().toList()));
    }
    Optional<ClusterFile> file = ClusterFile.read(cluster.get().data());
    List<Place> places = new ArrayList<>(cluster.get().places());
    file.ifPresent(it -> places.addAll(removedAndRunning(it, places)));
    Found others = file.isPresent() ? HandStarted.unknownTo(places) : Found.NONE;
    others.here().forEach(node -> places.add(node.place()));
    file.ifPresent(it -> remember(it, others.here()));
    NodeStopper.Stopped stopped = NodeStopper.stop(places, limit);
    if (!stopped.left().isEmpty()) {
      throw CommandFailure.failed(stillAtWork(stopped));
    }
    checkNoneIsMissed(others, stopped);
    out.printf(
        Locale.ROOT,
        "%d of %d nodes ran; all are stopped%s%n",
        stopped.running(),
        places.size(),
        stopped.killed() == 0 ? "" : ", " + stopped.killed() + " by SIGKILL");
    return ExitCode.OK;
  }

  private static List<Place> removedAndRunning(ClusterFile file, List<Place> members) {
    return file.ownPlaces().stream()
        .filter(place -> !members.contains(place) && LocalCluster.process(place).isPresent())
        .toList();
  }

  private static void remember(ClusterFile file, List<NodeView> handStarted) {
    ClusterFile remembered = file;
    for (NodeView node : handStarted) {
      if (HandStarted.isMember(node)) {
        remembered = remembered.with(HandStarted.added(remembered, node));
      }
    }
    if (!remembered.equals(file)) {
      remembered.write();
    }
  }

  private void checkNoneIsMissed(Found others, NodeStopper.Stopped stopped) {
    List<URI> listening = others.listening();
    if (!listening.isEmpty()) {
      throw CommandFailure.failed(
          "%s nodes are stopped; %s did not answer, and still listens: stop it by `troupe down --config FILE`"
              .formatted(stopped.running(), listening));
    }
    if (others.unanswered()) {
      err()
          .println(
              "no node answered: a node that this folder does not know may still run; stop it with `troupe down --config FILE`");
    }
  }

  private static String stillAtWork(NodeStopper.Stopped stopped) {
    return "%s nodes are stopped, but these are still at work and their process ids are unknown: %s. Kill the processes that hold these lock files"
        .formatted(
            stopped.running(),
            stopped.left().stream()
                .map(place -> place.name() + " (" + place.lockFile() + ")")
                .collect(Collectors.joining(", ")));
  }

  /** Well, unless there are nodes at the given ports that are not to be stopped or cannot be. */
  private int nothingToStop(PrintWriter out) throws IOException {
    ClusterOptions cluster = options.cluster();
    if (cluster.elsewhere().isPresent()) {
      throw CommandFailure.failed(
          cluster.nothingFound()
              + ", which keeps running. To stop that one, give its folder with --data");
    }
    List<Integer> silent = cluster.silent();
    if (!silent.isEmpty()) {
      throw CommandFailure.failed(
          "no cluster in %s, so nothing was stopped. The HTTP ports %s are taken, but nobody answers there. If those nodes are frozen, run `troupe down --data DIR` with their data folder"
              .formatted(cluster.data(), silent));
    }
    out.println("no cluster in " + cluster.data());
    for (Path demo : DemoStage.running()) {
      out.printf("a demo is under way: Ctrl-C there ends it, or troupe down --data %s%n", demo);
    }
    return ExitCode.OK;
  }
}
