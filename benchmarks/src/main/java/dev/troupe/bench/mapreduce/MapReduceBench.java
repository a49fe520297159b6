package dev.troupe.bench.mapreduce;

import dev.troupe.bench.drive.Folders;
import dev.troupe.bench.drive.Turns;
import dev.troupe.bench.launch.ProcessorTime;
import dev.troupe.bench.profile.Profiler;
import dev.troupe.bench.tables.Answer;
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
import java.util.Optional;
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
  private final Map<String, Answer> results = new HashMap<>();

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
    for (JobInput input : plan.works().stream().map(JobKind::input).distinct().toList()) {
      progress.accept("generating " + input.whole(plan));
      input.write(plan);
    }
    Turns.take(plan.runs(), systems, plan.folder(), progress, this::measure);
    Folders.delete(plan.folder());
    return times;
  }

  private void measure(int run, JobSystem system, Path folder)
      throws IOException, InterruptedException {
    try (JobRunner runner = system.start(folder)) {
      for (JobKind kind : plan.works().stream().filter(system::does).toList()) {
        if (plan.warmUp()) {
          Path small = kind.input().small(plan);
          runner.put(small);
          runner.run(kind);
          check(kind, system, small, runner.output());
        }
        Stint stint = measured(kind, system, runner);
        times.add(kind, system, stint);
        progress.accept(line(run, system, kind, stint));
      }
    }
  }

  private Stint measured(JobKind kind, JobSystem system, JobRunner runner)
      throws IOException, InterruptedException {
    Path input = kind.input().whole(plan);
    runner.put(input);
    settleDisk();
    awaitRest(processorTime(runner));
    double megabytes = size(kind.partsOf(input)) / MEGABYTE;
    Profiler watching = system.ours() ? profiler : Profiler.NONE;
    Stint stint =
        watching.during(
            kind.work(), system.name(), runner.servers(), () -> timed(kind, runner, megabytes));
    check(kind, system, input, runner.output());
    return stint;
  }

  /** Compares an output with the first one for this input, and deletes it. */
  private void check(JobKind kind, JobSystem system, Path input, Path output) throws IOException {
    Answer result = answer(kind, output);
    Answer first = results.computeIfAbsent(kind + " " + input, key -> result);
    Optional<String> difference = result.differenceFrom(first);
    if (difference.isPresent()) {
      throw new IllegalStateException(
          "%s by %s has another result than before: %s"
              .formatted(kind.work().name(), system.name(), difference.get()));
    }
    Folders.delete(output);
  }

  private static Answer answer(JobKind kind, Path output) throws IOException {
    if (kind.isQuery()) {
      return Answer.read(output);
    }
    return Answer.ofDigest(
        kind.readsTables() ? Tables.digest(output) : Result.digest(kind, output));
  }

  private static long size(List<Path> parts) throws IOException {
    long bytes = 0;
    for (Path part : parts) {
      try (Stream<Path> all = Files.walk(part)) {
        bytes += all.filter(Files::isRegularFile).mapToLong(file -> file.toFile().length()).sum();
      }
    }
    return bytes;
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
        "run %d, %s, %s: %.2f s, %.1f MB/s",
        run,
        system.name(),
        kind.work().name(),
        stint.seconds(),
        stint.perSecond());
  }
}
