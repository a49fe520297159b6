package dev.troupe.bench.cli;

import dev.troupe.bench.groups.Groups;
import dev.troupe.bench.groups.GroupsBench;
import dev.troupe.bench.groups.GroupsPlan;
import dev.troupe.bench.groups.NodeTable;
import dev.troupe.bench.plan.Load;
import dev.troupe.bench.plan.Timing;
import dev.troupe.bench.result.Machine;
import dev.troupe.bench.result.Report;
import dev.troupe.bench.result.Table;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Many groups on the same nodes, beside one. */
@Command(
    name = GroupsCommand.NAME,
    description = {
      "Measures many Raft groups beside one.",
      "Three nodes take commands of 256 bytes. The benchmark also measures the cost of "
          + "an idle group."
    })
final class GroupsCommand extends ReportingCommand {

  static final String NAME = "groups";

  private static final int MAX_HEAP = 1 << 20;

  @Option(
      names = "--groups",
      paramLabel = "N",
      defaultValue = "1000",
      description = "Number of groups; each has a member on all nodes (default: ${DEFAULT-VALUE}).")
  private int groups;

  @Option(
      names = "--outstanding",
      paramLabel = "N",
      split = ",",
      defaultValue = "1024,16384,65536",
      description =
          "Writes under way at a time, over all groups, one point each (default: ${DEFAULT-VALUE}).")
  private List<Integer> outstanding;

  @Mixin private PointOptions points;

  @Option(
      names = "--warm-up",
      paramLabel = "SECONDS",
      defaultValue = "240",
      description =
          "Warm-up time under all loads. A shorter one measures the JIT compiler too "
              + "(default: ${DEFAULT-VALUE}).")
  private int warmUp;

  @Option(
      names = "--quiet",
      paramLabel = "SECONDS",
      defaultValue = "30",
      description = "How long the nodes are measured without a load (default: ${DEFAULT-VALUE}).")
  private int quiet;

  @Option(
      names = "--heap",
      paramLabel = "MIB",
      defaultValue = "2048",
      description = "Heap of each of the three nodes (default: ${DEFAULT-VALUE}).")
  private int heap;

  @Option(
      names = "--timing",
      paramLabel = "TIMING",
      defaultValue = "many",
      description =
          "Heartbeats and election timeouts: many, as recommended for hundreds of groups, or "
              + "delivered (default: ${DEFAULT-VALUE}).")
  private Timing timing;

  @Override
  public Integer call() throws Exception {
    GroupsPlan plan = plan();
    Machine machine = reporting.machine();
    plan.systems().forEach(each -> reporting.progress(each.name() + ": " + each.setup()));
    GroupsBench bench = new GroupsBench(plan, reporting::progress);
    bench.run();
    List<Groups> systems = plan.systems();
    reporting.print(new Table(bench.samples(), systems, "outstanding").of(plan.loads()));
    reporting.print(new NodeTable(bench.nodes(), systems.get(0), systems.get(1)).text());
    Instant now = Reporting.now();
    Path file = reporting.file(NAME, now, "json");
    new Report(NAME, machine, plan.figures(), systems, plan.loads(), bench.samples())
        .with("nodes", bench.nodes().figures())
        .writeTo(file, now);
    reporting.progress("all samples are in " + file);
    return 0;
  }

  private GroupsPlan plan() {
    reporting.checkTimes(points.seconds, warmUp, points.runs);
    reporting.within("--quiet", quiet, 1, Bounds.MAX_SECONDS);
    reporting.within("--groups", groups, 2, Groups.MAX);
    outstanding.forEach(n -> reporting.within("--outstanding", n, 1, Load.MAX_OUTSTANDING));
    reporting.within("--heap", heap, 128, MAX_HEAP);
    return new GroupsPlan(
        groups,
        outstanding,
        points.runs,
        Duration.ofSeconds(warmUp),
        Duration.ofSeconds(points.seconds),
        Duration.ofSeconds(quiet),
        (long) heap << 20,
        timing,
        reporting.data());
  }
}
