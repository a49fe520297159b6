package dev.troupe.app.cli;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.Screen;
import dev.troupe.app.demo.Demo;
import dev.troupe.app.demo.GuestDemo;
import dev.troupe.app.local.AddedRoles;
import dev.troupe.app.local.LocalCluster;
import dev.troupe.app.local.NodeConfigWriter;
import dev.troupe.app.local.NodeLauncher;
import dev.troupe.app.options.BaseCommand;
import dev.troupe.app.options.ClusterOptions;
import dev.troupe.app.status.ClusterFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/** Shows in two minutes what nodes are good for. */
@Command(
    name = "demo",
    description = {
      "Counts words on three nodes while nodes are killed.",
      "MapReduce counts a text in GFS, and loses a node in each phase. Then many "
          + "clients count in the store, which loses its leader. The demo exits with 1 unless "
          + "both results equal a sequential count. Ctrl-C ends it and leaves nothing "
          + "behind."
    },
    synopsisSubcommandLabel = "[vm]")
final class DemoCommand extends BaseCommand {

  private static final int MAX_INCREMENTS = 100_000_000;
  private static final int MAX_MEGABYTES = 100_000;
  private static final long MEGA = 1_000_000;

  @Parameters(
      paramLabel = "FILES",
      arity = "0..*",
      description = "Text to count (default: the licence texts in the JDK's folder `legal`).")
  private List<Path> files = List.of();

  @Option(
      names = "--megabytes",
      paramLabel = "N",
      defaultValue = "48",
      description = "Repeat the text in GFS up to this size (default: ${DEFAULT-VALUE}).")
  private int megabytes;

  @Option(
      names = "--increments",
      paramLabel = "N",
      defaultValue = "250000",
      description = "Repeat the count in the store up to N increments (default: ${DEFAULT-VALUE}).")
  private int increments;

  @Option(
      names = "--seed",
      paramLabel = "N",
      defaultValue = "1",
      description = "Decides the clients' nodes and the moment of the leader's kill.")
  private long seed;

  @Option(
      names = "--keep",
      scope = ScopeType.INHERIT,
      description = "Leave the nodes running, and say where they are.")
  private boolean keep;

  @Mixin private JavaOptions javaOptions;

  @Override
  public Integer call() throws IOException {
    if (increments < 1 || increments > MAX_INCREMENTS) {
      throw CommandFailure.usage("--increments must be 1 to " + MAX_INCREMENTS);
    }
    if (megabytes < 1 || megabytes > MAX_MEGABYTES) {
      throw CommandFailure.usage("--megabytes must be 1 to " + MAX_MEGABYTES);
    }
    PrintWriter out = out();
    DemoStage stage = new DemoStage(keep);
    LocalCluster cluster = stage.open(javaOptions.given().or(this::forFewProcessors));
    boolean terminal = System.console() != null;
    int verdict = Demo.of(cluster, files, megabytes * MEGA, increments, seed, out, terminal).run();
    if (verdict == ExitCode.OK) {
      whatNext(out, cluster.file());
    }
    stage.played();
    return verdict;
  }

  @Command(
      name = "vm",
      description = {
        "Counts on one connection while a guest's primary is killed twice.",
        "The demo exits with 1 if the connection breaks, or an answer is missing or double."
      })
  int vm(@Mixin JavaOptions own) throws IOException {
    PrintWriter out = out();
    DemoStage stage = new DemoStage(keep);
    LocalCluster cluster =
        stage.open(own.given().or(javaOptions::given).or(this::forFewProcessors));
    Path data = cluster.file().data();
    Files.writeString(
        data.resolve(NodeConfigWriter.COMMON_FILE), "troupe.node.roles = [store, gfs]\n");
    AddedRoles.add(data, List.of("vm"));
    new GuestDemo(cluster, new Screen(out, System.console() != null, Duration.ofSeconds(2))).run();
    out.println("\nWhat to try next:");
    if (keep) {
      out.println("  ./troupe vm move counter --data " + data);
      out.println("  ./troupe down --data " + data);
    } else {
      out.println("  ./troupe up --detach --with vm");
      out.println("  ./troupe vm run server.wasm --port 8080    examples/ has servers in C and Go");
    }
    out.flush();
    stage.played();
    return ExitCode.OK;
  }

  /**
   * Nodes that live for a minute and share two processors lose more to the better compiler than
   * they win.
   */
  private Optional<String> forFewProcessors() {
    return !keep && Runtime.getRuntime().availableProcessors() <= 2
        ? Optional.of(NodeLauncher.DEFAULT_JAVA_OPTIONS + " -XX:TieredStopAtLevel=1")
        : Optional.empty();
  }

  private void whatNext(PrintWriter out, ClusterFile file) {
    String which = keep ? " --data " + file.data() : "";
    int redis = keep ? file.places().get(0).redis() : ClusterOptions.DEFAULT_BASE_PORT + 10;
    out.println();
    out.println("What to try next:");
    if (!keep) {
      out.println("  ./troupe up --detach            a cluster of your own, in ./data");
    } else {
      out.println("  " + file.places().get(0).page() + "#jobs   the job's time line");
    }
    out.println("  ./troupe status" + which);
    out.println("  ./troupe gfs put FILE /texts/" + which);
    out.println("  ./troupe mr wordcount /texts /words" + which);
    out.println("  ./troupe kv put greeting hello" + which);
    out.println("  redis-cli -p " + redis + " incr visits   any Redis client will do");
    out.println("  ./troupe down" + which);
    out.flush();
  }
}
