package dev.troupe.app.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.client.ShardsClient;
import dev.troupe.app.disk.Disk;
import dev.troupe.app.disk.LockFile;
import dev.troupe.app.kv.cli.ShardsCommand;
import dev.troupe.app.local.AddedRoles;
import dev.troupe.app.local.KeptNodes;
import dev.troupe.app.local.LocalCluster;
import dev.troupe.app.local.NodeConfigWriter;
import dev.troupe.app.local.NodeFolders;
import dev.troupe.app.local.NodeLauncher;
import dev.troupe.app.local.NodeStopper;
import dev.troupe.app.node.ServiceCatalog;
import dev.troupe.app.node.ServiceStatus;
import dev.troupe.app.options.BaseCommand;
import dev.troupe.app.options.ClusterOptions;
import dev.troupe.app.options.TimeLimit;
import dev.troupe.app.place.DeclaredPort;
import dev.troupe.app.place.Place;
import dev.troupe.app.spec.ServiceSpecs;
import dev.troupe.app.status.ClusterFile;
import dev.troupe.app.status.ClusterView;
import dev.troupe.app.status.NodeView;
import dev.troupe.app.status.StatusTable;
import dev.troupe.shards.Shards;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Starts the nodes of a cluster on this machine. */
@Command(
    name = "up",
    description = {
      "Starts a cluster on this machine.",
      "Each node is a JVM on loopback. If some nodes already run, the command starts "
          + "the missing ones. Another --base-port moves a stopped cluster."
    })
final class UpCommand extends BaseCommand {

  private static final int DEFAULT_NODES = 3;
  private static final Duration STOP_LIMIT = Duration.ofSeconds(12);

  /** What a node ends with that was told to: in good order, or by SIGTERM (128 + 15). */
  private static final Set<Integer> TOLD = Set.of(ExitCode.OK, 143);

  @Mixin private ClusterOptions options;

  @Option(
      names = "--nodes",
      paramLabel = "N",
      description = "How many voters, 1 to 9 (default: 3; fixed once the cluster exists).")
  private Integer nodes;

  @Option(
      names = "--workers",
      paramLabel = "N",
      description =
          "How many further nodes without a vote, named w1, w2 and so on (default: as many as "
              + "before, at first 0). A higher number adds some to a running cluster.")
  private Integer workers;

  @Option(
      names = "--groups",
      paramLabel = "N",
      description =
          "Let the store grow to so many Raft groups, 1 to 16, as `shards join` does (default: as it is; a new store has one).")
  private Integer groups;

  @Option(
      names = "--with",
      paramLabel = "ROLE",
      split = ",",
      completionCandidates = OnDemand.class,
      description =
          "Add a system that is off by default: ${COMPLETION-CANDIDATES}. "
              + "It is remembered. Running nodes are restarted to add it.")
  private List<String> with = new ArrayList<>();

  @Option(
      names = "--detach",
      description =
          "Return when all nodes and services are ready. Otherwise the command stays until "
              + "its nodes end, and Ctrl-C stops them. It exits with 1 if a node ends by itself.")
  private boolean detach;

  @Option(
      names = "--password-file",
      paramLabel = "FILE",
      description = "A file with the Redis password in its first line (default: no password).")
  private Path passwordFile;

  @Option(
      names = "--open",
      description =
          "Admit every account of this machine, not only yours. It is written into the folder's "
              + "troupe.conf. Running nodes are restarted for it.")
  private boolean open;

  @Mixin private JavaOptions javaOptions;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      defaultValue = "180",
      description =
          "How long the nodes may take to come up, or to load more of their data (default: ${DEFAULT-VALUE}).")
  private int timeoutSeconds;

  private volatile boolean nodesHaveEnded;

  @Override
  public Integer call() throws IOException {
    Duration limit = TimeLimit.of(timeoutSeconds, 1);
    if (groups != null && (groups < 1 || groups > Shards.MOST_GROUPS)) {
      throw CommandFailure.usage("--groups must be 1 to " + Shards.MOST_GROUPS + ", not " + groups);
    }
    if (!with.isEmpty()) {
      Optional<String> refusal =
          ServiceCatalog.refusal(AddedRoles.configured(options.data()), with);
      if (refusal.isPresent()) {
        throw CommandFailure.usage("--with: " + refusal.get());
      }
    }
    ClusterFile file = cluster();
    LocalCluster cluster =
        new LocalCluster(file.with(file.later().startable()), new NodeLauncher(file.javaOptions()));
    Map<Place, Process> started;
    makeFolder();
    try (LockFile lock = lock()) {
      Optional<ClusterFile> before = ClusterFile.read(file.data());
      if (before.isPresent()) {
        takeOver(before.get(), cluster.file());
      }
      addRoles(cluster.file());
      file.write();
      NodeConfigWriter.writeCommonIfMissing(cluster.file());
      if (open && !NodeConfigWriter.isOpen(file)) {
        stopRunning(cluster.file(), "admit every account");
        NodeConfigWriter.open(file);
      }
      if (!detach) {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> endNodes(cluster), "troupe-down"));
      }
      sayWhoIsLeftOut(file);
      started = cluster.startMissing();

      if (groups != null) {
        cluster.awaitReady(started, limit, err()::println);
        ShardsCommand.grow(new ShardsClient(cluster.file().voters(), limit), groups, err());
      }
      report(cluster.awaitReady(started, limit, err()::println), started);
    }
    return detach || started.isEmpty() ? ExitCode.OK : stay(started);
  }

  /** Once its own nodes have ended, those in the folder are another {@code up}'s. */
  private void endNodes(LocalCluster cluster) {
    if (!nodesHaveEnded) {
      try {
        cluster.end(STOP_LIMIT);
      } catch (CommandFailure e) { // no caller reports it in a shutdown hook
        err().println("troupe: " + e.getMessage());
        err().flush();
      }
    }
  }

  /** A node reads its roles only at its start. Added nodes have files of their own. */
  private void addRoles(ClusterFile file) throws IOException {
    if (AddedRoles.read(file.data()).containsAll(with)) {
      return;
    }
    stopRunning(file, "add " + String.join(", ", with));
    AddedRoles.add(file.data(), with);
  }

  private void stopRunning(ClusterFile file, String purpose) {
    List<ProcessHandle> running =
        file.ownPlaces().stream().map(LocalCluster::process).flatMap(Optional::stream).toList();
    if (!running.isEmpty()) {
      PrintWriter err = err();
      err.println("restarting the running nodes to " + purpose);
      err.flush();
      NodeStopper.end(file.ownPlaces(), STOP_LIMIT);
    }
  }

  private void takeOver(ClusterFile before, ClusterFile now) throws IOException {
    PrintWriter err = err();
    if (before.basePort() != now.basePort()) {
      NodeFolders.prepareMove(before, now.basePort());
      err.printf(
          Locale.ROOT,
          "the cluster moves from base port %d to %d%n",
          before.basePort(),
          now.basePort());
    }
    NodeFolders.losses(now).forEach(err::println);
  }

  private void sayWhoIsLeftOut(ClusterFile file) {
    PrintWriter err = err();
    for (Place place : file.later().added()) {
      if (!Files.isReadable(place.configFile())) {
        err.printf(
            "%s, which was added, is not started: cannot read %s%n",
            place.name(), place.configFile());
      }
    }
    List<String> kept = KeptNodes.of(file).stream().map(Place::name).toList();
    for (String name : file.later().removed()) {
      err.println(
          kept.contains(name)
              ? name
                  + " was removed from the store's group, but has GFS's master or MapReduce's jobs: it runs for these"
              : "not started, as removed from the cluster: " + name);
    }
  }

  private void makeFolder() throws IOException {
    try {
      Disk.createFolders(options.data());
    } catch (FileSystemException e) {
      throw CommandFailure.usage(
          "--data: cannot make the folder %s: %s"
              .formatted(options.data(), TroupeCommand.reason(e)));
    }
  }

  /** What is remembered of the folder, with what was given now. */
  ClusterFile cluster() {
    return workers == null ? withoutNewWorkers() : withoutNewWorkers().withWorkers(workers);
  }

  private ClusterFile withoutNewWorkers() {
    Optional<ClusterFile> existing = ClusterFile.read(options.data());
    Optional<Path> password =
        Optional.ofNullable(passwordFile).map(file -> file.toAbsolutePath().normalize());
    password.filter(file -> !Files.isReadable(file)).ifPresent(UpCommand::refusePasswordFile);
    if (existing.isEmpty()) {
      return new ClusterFile(
          options.data(),
          nodes == null ? DEFAULT_NODES : nodes,
          options.basePort().orElse(ClusterOptions.DEFAULT_BASE_PORT),
          password,
          javaOptions.given());
    }
    ClusterFile cluster = existing.get();
    if (nodes != null && nodes != cluster.nodes() && nodes != cluster.voters().size()) {
      throw CommandFailure.usage(
          """
          --nodes %s differs from the %s nodes that the cluster in %s was made with.
          To add a node, start it by `troupe node --config FILE`, then `troupe members add NAME HOST:PORT`; \
          to remove one, `troupe members remove NAME`. Each --help says more."""
              .formatted(nodes, cluster.nodes(), cluster.data()));
    }
    return new ClusterFile(
        cluster.data(),
        cluster.nodes(),
        options.basePort().orElse(cluster.basePort()),
        password.or(cluster::passwordFile),
        javaOptions.given().or(cluster::javaOptions),
        cluster.later());
  }

  private static void refusePasswordFile(Path file) {
    throw CommandFailure.usage("--password-file: cannot read " + file);
  }

  /** Two of these at the same time would start the same nodes twice. */
  private LockFile lock() throws IOException {
    return LockFile.take(options.data().resolve("up.lock"))
        .orElseThrow(
            () ->
                CommandFailure.failed(
                    "wait and try again: another `troupe up` is at work on " + options.data()));
  }

  private void report(ClusterView view, Map<Place, Process> started) {
    PrintWriter out = out();
    for (Place place : view.nodes().stream().map(node -> node.place()).toList()) {
      out.printf(
          Locale.ROOT,
          "%s %-7s redis 127.0.0.1:%d  http 127.0.0.1:%d  cluster 127.0.0.1:%d  log %s%n",
          place.name(),
          started.containsKey(place) ? "started" : "was up",
          place.redis(),
          place.http(),
          place.cluster(),
          place.logFile());
    }
    out.println();
    out.print(StatusTable.of(view));
    view.nodes().forEach(node -> printAddedPorts(out, node));
    for (JsonNode service : view.nodes().get(0).services()) {
      service.path(ServiceStatus.CONNECT).forEach(line -> out.println(line.asText()));
    }
    out.println("\nThe cluster's page: " + view.nodes().get(0).place().page());
    out.flush();
  }

  /** Whoever has added a system wants to connect to it next. */
  private static void printAddedPorts(PrintWriter out, NodeView node) {
    Set<String> added = new HashSet<>();
    node.services().fieldNames().forEachRemaining(added::add);
    added.removeAll(ServiceCatalog.usual());
    for (DeclaredPort port : DeclaredPort.forClients()) {
      if (added.contains(port.role())) {
        out.println(
            node.place().name()
                + " "
                + port.name()
                + " at port "
                + node.portsJson().get(port.name()));
      }
    }
  }

  /** Until Ctrl-C, or until all the nodes have ended: well, if each was told to. */
  private int stay(Map<Place, Process> started) {
    PrintWriter out = out();
    out.println("\nCtrl-C stops them.");
    out.flush();
    started.forEach(
        (place, process) ->
            process
                .onExit()
                .thenAccept(
                    ended -> {
                      out.printf(
                          Locale.ROOT,
                          "%s ended with status %d%n",
                          place.name(),
                          ended.exitValue());
                      out.flush();
                    }));
    started.values().forEach(process -> process.onExit().join());
    nodesHaveEnded = true;
    boolean asTold =
        started.values().stream().allMatch(process -> TOLD.contains(process.exitValue()));
    return asTold ? ExitCode.OK : ExitCode.FAILED;
  }

  /** The roles for the help of {@code --with}. */
  static final class OnDemand implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return ServiceSpecs.all()
          .filter(it -> !it.onDemand().isEmpty())
          .map(it -> it.role() + " (" + it.onDemand() + ")")
          .iterator();
    }
  }
}
