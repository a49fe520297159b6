package dev.troupe.bench.cli;

import dev.troupe.bench.fs.FsBench;
import dev.troupe.bench.fs.FsLoad;
import dev.troupe.bench.fs.FsPlan;
import dev.troupe.bench.fs.MountBench;
import dev.troupe.bench.launch.TroupeNodes;
import dev.troupe.bench.result.Transport;
import dev.troupe.bench.result.Transport.Carrier;
import dev.troupe.bench.work.Stints;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Frangipani beside the local disk and SFTP. */
@Command(
    name = FsCommand.NAME,
    description = {
      "Measures Frangipani beside the local disk and SFTP.",
      "The loads are large and small files, two clients in one directory, and the phases "
          + "of the modified Andrew benchmark. SFTP gets a tenth of the megabytes and files."
    })
final class FsCommand extends ReportingCommand {

  static final String NAME = "fs";

  private static final int MOST_MEGABYTES = 16_000;
  private static final int MOST_FILES = 100_000;
  private static final int MOST_MILLIS = 60_000;

  @Option(
      names = "--megabytes",
      paramLabel = "N",
      defaultValue = "128",
      description = "Size of the large file (default: ${DEFAULT-VALUE}).")
  private int megabytes;

  @Option(
      names = "--files",
      paramLabel = "N",
      defaultValue = "5000",
      description = "Number of small files, of 1024 bytes each (default: ${DEFAULT-VALUE}).")
  private int files;

  @Option(
      names = "--millis",
      paramLabel = "N",
      defaultValue = "300",
      description = "Time for each work that can be repeated (default: ${DEFAULT-VALUE}).")
  private int millis;

  @Option(
      names = "--warm-up-runs",
      paramLabel = "N",
      defaultValue = "1",
      description = "Runs that do not count (default: ${DEFAULT-VALUE}).")
  private int warmUps;

  @Option(
      names = "--runs",
      paramLabel = "N",
      defaultValue = "3",
      description = "Runs, all on the same nodes (default: ${DEFAULT-VALUE}).")
  private int runs;

  @Option(
      names = "--loads",
      paramLabel = "NAME",
      split = ",",
      defaultValue = "large,small,shared,andrew",
      description = "The groups of rows (default: ${DEFAULT-VALUE}).")
  private Set<FsLoad> loads;

  @Option(
      names = "--transport",
      paramLabel = "NAME",
      defaultValue = "artery",
      description =
          "What carries the nodes' small messages: artery or lane (default: ${DEFAULT-VALUE}).")
  private Carrier carrier;

  @Option(
      names = "--mount",
      description =
          "Measure mounted folders beside GlusterFS instead, with tar, git and rm. It needs root.")
  private boolean mount;

  @Override
  public Integer call() throws Exception {
    reporting.within("--megabytes", megabytes, 1, MOST_MEGABYTES);
    reporting.within("--files", files, 1, MOST_FILES);
    reporting.within("--millis", millis, 1, MOST_MILLIS);
    reporting.within("--warm-up-runs", warmUps, 0, Bounds.MAX_RUNS);
    reporting.within("--runs", runs, 1, Bounds.MAX_RUNS);
    Transport transport = Transports.ours(spec, carrier, false);
    FsPlan plan = new FsPlan(megabytes, files, Duration.ofMillis(millis), warmUps, runs);
    Path launcher = Launcher.path(spec);
    String version = TroupeNodes.version(launcher);
    reporting.begin(transport);
    reporting.progress("starting three nodes of troupe " + version);
    Stints stints =
        mount
            ? new MountBench(plan, reporting::progress)
                .run(launcher, reporting.data(NAME).toAbsolutePath(), carrier)
            : new FsBench(plan, loads, carrier, reporting::progress)
                .run(launcher, reporting.data(NAME));
    Map<String, Object> figures = new TreeMap<>(plan.figures());
    figures.put("transport", carrier.toString());
    figures.put("mount", mount);
    reporting.end(NAME, stints.table(stints.works()), figures, stints.summary(), stints.samples());
    return 0;
  }
}
