package dev.troupe.bench.cli;

import dev.troupe.bench.gfs.FileSystems;
import dev.troupe.bench.gfs.FileWork;
import dev.troupe.bench.gfs.GfsBench;
import dev.troupe.bench.gfs.GfsPlan;
import dev.troupe.bench.gfs.Hdfs;
import dev.troupe.bench.gfs.PlainDisk;
import dev.troupe.bench.gfs.TroupeGfs;
import dev.troupe.bench.profile.Profiler;
import dev.troupe.bench.s3.S3Bench;
import dev.troupe.bench.s3.S3System;
import dev.troupe.bench.work.Stints;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** GFS beside HDFS and plain files. */
@Command(
    name = GfsCommand.NAME,
    description = {
      "Measures GFS beside HDFS and plain files.",
      "The loads are large files, appended records and many small files. All systems sync what "
          + "they write. Maven fetches HDFS when it is first needed."
    })
final class GfsCommand extends ReportingCommand {

  static final String NAME = "gfs";

  private static final int MEGABYTE = 1_000_000;
  private static final int MOST_MEGABYTES = 16_000;
  private static final int MOST_RECORDS = 10_000_000;
  private static final int MOST_FILES = 100_000;
  private static final int MOST_CLIENTS = 16;
  private static final int MOST_APPENDING = 10_000;
  private static final String SYSTEMS = "troupe,hdfs,plain";
  private static final String ALL_SYSTEMS = SYSTEMS + "," + TroupeGfs.PINNED;

  @Mixin private Profiling profiling;
  @Mixin private RoundTripOption roundTrip;

  @Option(
      names = "--megabytes",
      paramLabel = "N",
      defaultValue = "512",
      description =
          "Size of the large file, or of those of all clients together (default: ${DEFAULT-VALUE}).")
  private int megabytes;

  @Option(
      names = "--records",
      paramLabel = "N",
      defaultValue = "100000",
      description =
          "Records of 100 to 1000 bytes to append to one file (default: ${DEFAULT-VALUE}).")
  private int records;

  @Option(
      names = "--files",
      paramLabel = "N",
      defaultValue = "5000",
      description = "Number of small files, of 1024 bytes each (default: ${DEFAULT-VALUE}).")
  private int files;

  @Option(
      names = "--warm-up",
      paramLabel = "SECONDS",
      defaultValue = "100",
      description = "Warm-up time of each turn (default: ${DEFAULT-VALUE}).")
  private int warmUp;

  @Option(
      names = "--runs",
      paramLabel = "N",
      defaultValue = "3",
      description = "Runs, each with nodes started anew (default: ${DEFAULT-VALUE}).")
  private int runs;

  @Option(
      names = "--works",
      paramLabel = "NAME",
      split = ",",
      defaultValue =
          "write,first-read,read,random,local-read,local-random,append,"
              + "create,fetch,stat,list,rename,delete",
      description = "The rows (default: ${DEFAULT-VALUE}).")
  private Set<FileWork> works;

  @Option(
      names = "--systems",
      paramLabel = "NAME",
      split = ",",
      defaultValue = SYSTEMS,
      description =
          "The systems; ratios are those of the first (default: ${DEFAULT-VALUE}). There is also "
              + TroupeGfs.PINNED
              + ".")
  private Set<String> systems;

  @Option(
      names = "--clients",
      paramLabel = "N",
      split = ",",
      defaultValue = "1,3",
      description = "Clients that write and read large files at once (default: ${DEFAULT-VALUE}).")
  private Set<Integer> clients;

  @Option(
      names = "--appending",
      paramLabel = "N",
      split = ",",
      defaultValue = "64,1024",
      description = "Records that are under way at once (default: ${DEFAULT-VALUE}).")
  private Set<Integer> appending;

  @Option(
      names = "--seconds",
      paramLabel = "N",
      defaultValue = "3",
      description = "Least time of each work that reads or renames (default: ${DEFAULT-VALUE}).")
  private int seconds;

  @Option(
      names = "--s3",
      description =
          "Measure the S3 port instead, with large objects, objects of 16 KB and listings. The "
              + "systems are troupe and seaweedfs, whose weed must be on the PATH. There is also "
              + "troupe-flush, which does not sync the bytes.")
  private boolean s3;

  @Override
  public Integer call() throws Exception {
    if (s3 && !isGiven("--systems")) {
      systems = new LinkedHashSet<>(S3System.USUAL);
    }
    systems = roundTrip.among(systems, TroupeGfs.NAME);
    check();
    GfsPlan plan =
        new GfsPlan(
            works,
            List.copyOf(clients),
            List.copyOf(appending),
            new GfsPlan.Amounts(
                (long) megabytes * MEGABYTE, records, files, Duration.ofSeconds(seconds)),
            runs,
            Duration.ofSeconds(warmUp),
            reporting.data(NAME));
    List<FileSystems> measured = new ArrayList<>();
    List<S3System> stores = new ArrayList<>();
    for (String system : systems) {
      if (s3) {
        stores.add(S3System.named(system, roundTrip.deployment()));
      } else {
        measured.add(prepare(system));
      }
    }
    Profiler profiler = profiling.profiler(NAME, reporting);
    reporting.begin(roundTrip);
    Map<String, String> versions = reporting.introduce(s3 ? stores : measured);
    Stints stints =
        s3
            ? new S3Bench(plan, profiler, reporting::progress).run(stores)
            : new GfsBench(plan, measured, profiler, reporting::progress).run();
    Map<String, Object> figures = plan.figures();
    figures.put("systems", versions);
    roundTrip.addTo(figures);
    List<String> names = List.copyOf(systems);
    reporting.end(
        s3 ? NAME + "-s3" : NAME,
        stints.table(stints.works(), names) + profiler.report(),
        figures,
        stints.summary(names),
        stints.samples());
    return 0;
  }

  private void check() {
    if (s3 && (isGiven("--works") || isGiven("--records") || isGiven("--appending"))) {
      throw mistake("--s3 takes no --works, --records or --appending");
    }
    if (roundTrip.isGiven()) {
      works = new LinkedHashSet<>(works);
      if (works.removeAll(List.of(FileWork.LOCAL_READ, FileWork.LOCAL_RANDOM))
          && isGiven("--works")) {
        throw mistake("with --round-trip no read is local");
      }
    }
    reporting.within("--megabytes", megabytes, 1, MOST_MEGABYTES);
    reporting.within("--records", records, 1, MOST_RECORDS);
    reporting.within("--files", files, 1, MOST_FILES);
    reporting.within("--warm-up", warmUp, 0, Bounds.MAX_SECONDS);
    reporting.within("--runs", runs, 1, Bounds.MAX_RUNS);
    reporting.within("--seconds", seconds, 0, Bounds.MAX_SECONDS);
    clients.forEach(count -> reporting.within("--clients", count, 1, MOST_CLIENTS));
    appending.forEach(count -> reporting.within("--appending", count, 1, MOST_APPENDING));
    String known = s3 ? String.join(",", S3System.NAMES) : ALL_SYSTEMS;
    for (String system : systems) {
      if (!List.of(known.split(",")).contains(system)) {
        throw mistake("--systems takes " + known + ", not " + system);
      }
    }
  }

  private FileSystems prepare(String system) throws IOException, InterruptedException {
    return switch (system) {
      case TroupeGfs.NAME, TroupeGfs.PINNED -> TroupeGfs.named(system, roundTrip.deployment());
      case Hdfs.NAME -> Hdfs.prepare(reporting.programs(NAME), reporting::progress);
      default -> new PlainDisk();
    };
  }
}
