package dev.troupe.bench.mapreduce;

import dev.troupe.bench.drive.Folders;
import dev.troupe.bench.drive.Turns;
import dev.troupe.bench.launch.ProcessorTime;
import dev.troupe.bench.profile.Profiler;
import dev.troupe.bench.work.Stint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Carries out a plan. */
public final class MapReduceBench {

  private static final double MEGABYTE = 1e6;
  private static final Duration LOOK = Duration.ofMillis(250);
  private static final int MOST_LOOKS = 60;

  private final MapReducePlan plan;
  private final List<JobSystem> systems;
  private final Profiler profiler;
  private final Consumer<String> progress;
  private final JobTimes times;

  /** The result for each work and input, as the first system to read it had it. */
  private final Map<String, String> results = new HashMap<>();

  /**
   * @param progress is told what has been done, line by line
   */
  public MapReduceBench(
      MapReducePlan plan, List<JobSystem> systems, Profiler profiler, Consumer<String> progress) {
    this.plan = plan;
    this.systems = systems;
    this.profiler = profiler;
    this.progress = progress;
    this.times = new JobTimes(systems);
  }

  /**
   * Measures all; once.
   *
   * @throws IOException if servers do not start, or a job fails
   * @throws IllegalStateException if results are not equal
   */
  public JobTimes run() throws IOException, InterruptedException {
    Folders.empty(plan.folder());
    for (JobKind kind : plan.works()) {
      progress.accept("generating the input of the " + kind.work().name());
      if (!kind.readsTables()) {
        kind.writeInput(input(kind), plan.bytes());
        kind.writeInput(smallInput(kind), plan.warmUpBytes());
      } else if (!Files.exists(input(kind))) {
        Tables.write(input(kind), plan.rows());
        Tables.write(smallInput(kind), plan.warmUpRows());
      }
    }
    Turns.take(plan.runs(), systems, plan.folder(), progress, this::measure);
    Folders.delete(plan.folder());
    return times;
  }

  private Path input(JobKind kind) {
    return plan.folder().resolve(kind.readsTables() ? "tables" : kind + ".txt");
  }

  private Path smallInput(JobKind kind) {
    return plan.folder().resolve(kind.readsTables() ? "tables-warm-up" : kind + "-warm-up.txt");
  }

  private void measure(int run, JobSystem system, Path folder)
      throws IOException, InterruptedException {
    try (JobRunner runner = system.start(folder)) {
      for (JobKind kind : plan.works().stream().filter(system::does).toList()) {
        if (plan.warmUp()) {
          checked(kind, system, runner, smallInput(kind), Profiler.NONE);
        }
        Stint stint =
            checked(kind, system, runner, input(kind), system.ours() ? profiler : Profiler.NONE);
        times.add(kind, system, stint);
        progress.accept(line(run, system, kind, stint));
      }
    }
  }

  private Stint checked(
      JobKind kind, JobSystem system, JobRunner runner, Path input, Profiler watching)
      throws IOException, InterruptedException {
    runner.put(input);
    settleDisk();
    awaitRest(processorTime(runner));
    double megabytes = size(kind == JobKind.TABLE_SUM ? input.resolve("orders") : input) / MEGABYTE;
    Stint stint =
        watching.during(
            kind.work(), system.name(), runner.servers(), () -> timed(kind, runner, megabytes));
    Path output = runner.output();
    String result = kind.readsTables() ? Tables.digest(output) : Result.digest(kind, output);
    String first = results.putIfAbsent(kind + " " + input, result);
    if (first != null && !first.equals(result)) {
      throw new IllegalStateException(
          kind.work().name() + " by " + system.name() + " has another result than before");
    }
    Folders.delete(output);
    return stint;
  }

  private static long size(Path input) throws IOException {
    try (Stream<Path> all = Files.walk(input)) {
      return all.filter(Files::isRegularFile).mapToLong(file -> file.toFile().length()).sum();
    }
  }

  /** Else a job that syncs would wait for what the generator or another system left unwritten. */
  private static void settleDisk() throws IOException, InterruptedException {
    new ProcessBuilder("sync").inheritIO().start().waitFor();
  }

  /** Lets a system end what it does between jobs, such as compiling. */
  private static void awaitRest(ProcessorTime processor) throws IOException, InterruptedException {
    for (int look = 0; look < MOST_LOOKS; look++) {
      Duration before = processor.used();
      Thread.sleep(LOOK.toMillis());
      if (processor.used().minus(before).compareTo(LOOK.dividedBy(2)) < 0) {
        return;
      }
    }
  }

  /** The processor time of this JVM's descendants covers the peers and Troupe's command. */
  private static ProcessorTime processorTime(JobRunner runner) {
    List<ProcessHandle> processes = new ArrayList<>(runner.servers());
    processes.add(ProcessHandle.current());
    return new ProcessorTime(processes);
  }

  private static Stint timed(JobKind kind, JobRunner runner, double megabytes)
      throws IOException, InterruptedException {
    ProcessorTime processor = processorTime(runner);
    Duration before = processor.used();
    long begin = System.nanoTime();
    runner.run(kind);
    Duration time = Duration.ofNanos(System.nanoTime() - begin);
    Duration used = processor.used().minus(before);
    return new Stint(megabytes, time, used, OptionalDouble.empty(), OptionalDouble.empty());
  }

  private static String line(int run, JobSystem system, JobKind kind, Stint stint) {
    return String.format(
        Locale.ROOT,
        "run %d, %s, %s: %.1f s, %.1f MB/s",
        run,
        system.name(),
        kind.work().name(),
        stint.seconds(),
        stint.perSecond());
  }
}
