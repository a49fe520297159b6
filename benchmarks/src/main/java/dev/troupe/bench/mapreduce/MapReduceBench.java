package dev.troupe.bench.mapreduce;

import dev.troupe.bench.drive.Folders;
import dev.troupe.bench.drive.Turns;
import dev.troupe.bench.mapreduce.Method.Figure;
import dev.troupe.bench.profile.Profiler;
import dev.troupe.bench.tables.Answer;
import dev.troupe.bench.work.Stint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Carries out a plan. */
public final class MapReduceBench {

  private static final double MEGABYTE = 1e6;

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
    this.times = new JobTimes(systems, plan.method());
  }

  /**
   * Measures all; once.
   *
   * @param partial is given what is known after each figure
   * @throws IOException if servers do not start, or a job fails
   * @throws IllegalStateException if results are not equal
   */
  public JobTimes run(Consumer<JobTimes> partial) throws IOException, InterruptedException {
    Folders.empty(plan.folder());
    for (JobInput input : plan.works().stream().map(JobKind::input).distinct().toList()) {
      input.provide(plan, progress);
    }
    Method method = plan.method();
    if (method.has(Figure.RESTED)) {
      List<JobKind> works = plan.works().stream().filter(kind -> kind != JobKind.HOUR).toList();
      inTurns(method.runs(), works, this::rested, partial);
    }
    if (method.has(Figure.FIRST) || method.has(Figure.STEADY)) {
      inTurns(1, plan.works(), this::series, partial);
    }
    Folders.delete(plan.folder());
    return times;
  }

  /** Takes figures of one work on a started system. */
  private interface Measurement {
    void take(int run, JobKind kind, JobSystem system, JobRunner runner)
        throws IOException, InterruptedException;
  }

  private void inTurns(
      int runs, List<JobKind> works, Measurement measurement, Consumer<JobTimes> partial)
      throws IOException, InterruptedException {
    Turns.take(
        runs,
        systems.stream().filter(system -> works.stream().anyMatch(system::does)).toList(),
        plan.folder(),
        progress,
        (run, system, folder) -> {
          try (JobRunner runner = system.start(folder)) {
            for (JobKind kind : works.stream().filter(system::does).toList()) {
              measurement.take(run, kind, system, runner);
              partial.accept(times);
            }
          }
        });
  }

  private void rested(int run, JobKind kind, JobSystem system, JobRunner runner)
      throws IOException, InterruptedException {
    Path input = kind.input().whole(plan);
    Path small = kind.input().small(plan);
    // Both are put first, so that the processor time has no upload in it.
    runner.put(input);
    if (plan.method().warmUp()) {
      runner.put(small);
    }
    Stopwatch watch = new Stopwatch(runner);
    double before = watch.processorSeconds();
    if (plan.method().warmUp()) {
      watch.time(kind, 0);
      check(kind, system, small, runner.output());
      runner.put(input);
    }
    settleDisk();
    watch.awaitRest();
    Stint stint = measured(kind, system, runner, watch);
    times.add(kind, system, stint, watch.processorSeconds() - before);
    tell("run " + run, system, kind, stint);
    check(kind, system, input, runner.output());
  }

  /** Only the first and the last output are read, since a large one takes as long as its job. */
  private void series(int run, JobKind kind, JobSystem system, JobRunner runner)
      throws IOException, InterruptedException {
    Path input = kind.input().whole(plan);
    runner.put(input);
    settleDisk();
    runner.restart();
    Stopwatch watch = new Stopwatch(runner);
    List<Stint> jobs = new ArrayList<>();
    List<List<Double>> laps = new ArrayList<>();
    while (plan.method().goesOn(jobs.stream().map(Stint::seconds).toList())) {
      if (jobs.size() == 1) {
        check(kind, system, input, runner.output());
      } else if (jobs.size() > 1) {
        runner.discard();
      }
      settleDisk();
      Stint stint = measured(kind, system, runner, watch);
      jobs.add(stint);
      if (kind == JobKind.HOUR) {
        laps.add(watch.laps());
      }
      tell("job " + jobs.size() + " since the start", system, kind, stint);
    }
    watch.awaitRest();
    times.add(kind, system, new Series(plan.method(), jobs, laps, watch.processorSeconds()));
    check(kind, system, input, runner.output());
  }

  private Stint measured(JobKind kind, JobSystem system, JobRunner runner, Stopwatch watch)
      throws IOException, InterruptedException {
    double megabytes = size(kind.partsOf(kind.input().whole(plan))) / MEGABYTE;
    Profiler watching = system.ours() ? profiler : Profiler.NONE;
    return watching.during(
        kind.work(), system.name(), runner.servers(), () -> watch.time(kind, megabytes));
  }

  /** Compares an output with the first one for this input, and deletes it. */
  private void check(JobKind kind, JobSystem system, Path input, Path output) throws IOException {
    if (kind == JobKind.HOUR) {
      for (Question question : Question.hour()) {
        compare(question.name(), system, input, Answer.read(output.resolve(question.name())));
      }
    } else {
      compare(kind.work().name(), system, input, answer(kind, output));
    }
    Folders.delete(output);
  }

  private void compare(String job, JobSystem system, Path input, Answer result) {
    Answer first = results.computeIfAbsent(job + " " + input, key -> result);
    Optional<String> difference = result.differenceFrom(first);
    if (difference.isPresent()) {
      throw new IllegalStateException(
          "%s by %s has another result than before: %s"
              .formatted(job, system.name(), difference.get()));
    }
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
  static void settleDisk() throws IOException, InterruptedException {
    new ProcessBuilder("sync").inheritIO().start().waitFor();
  }

  private void tell(String which, JobSystem system, JobKind kind, Stint stint) {
    progress.accept(
        String.format(
            Locale.ROOT,
            "%s, %s, %s: %.2f s, %.1f MB/s, at %tT",
            which,
            system.name(),
            kind.work().name(),
            stint.seconds(),
            stint.perSecond(),
            LocalTime.now(ZoneId.systemDefault())));
  }
}
