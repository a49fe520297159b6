package dev.troupe.bench.mapreduce;

import dev.troupe.bench.launch.Action;
import dev.troupe.bench.launch.ProcessorTime;
import dev.troupe.bench.work.Stint;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;

/** Times the jobs of a started system, and counts its processor time between them too. */
final class Stopwatch {
  private static final Duration CHECK = Duration.ofMillis(250);
  private static final int MAX_LOOKS = 60;

  private final JobRunner runner;
  private final ProcessorTime resident;

  /** Also this JVM's descendants, which are the peers and Troupe's commands. */
  private final ProcessorTime all;

  private Duration commands = Duration.ZERO;
  private List<Double> laps = List.of();

  Stopwatch(JobRunner runner) {
    this.runner = runner;
    this.resident = new ProcessorTime(runner.resident());
    List<ProcessHandle> processes = new ArrayList<>(runner.servers());
    processes.add(ProcessHandle.current());
    this.all = new ProcessorTime(processes);
  }

  /** Does a work on an input of this size. */
  Stint time(JobKind kind, double megabytes) throws IOException, InterruptedException {
    List<Question> questions = kind == JobKind.HOUR ? Question.hour() : List.of();
    laps = new ArrayList<>();
    return time(megabytes, () -> run(kind, questions));
  }

  private void run(JobKind kind, List<Question> questions)
      throws IOException, InterruptedException {
    if (questions.isEmpty()) {
      runner.run(kind);
    }
    for (Question question : questions) {
      long asked = System.nanoTime();
      runner.ask(question);
      laps.add((System.nanoTime() - asked) / 1e9);
    }
  }

  Stint time(double megabytes, Action job) throws IOException, InterruptedException {
    Duration before = all.used();
    Duration residentBefore = resident.used();
    long begin = System.nanoTime();
    job.run();
    Duration time = Duration.ofNanos(System.nanoTime() - begin);
    Duration ofResident = resident.used().minus(residentBefore);
    Duration used = all.used().minus(before);
    commands = commands.plus(used.minus(ofResident));
    return new Stint(megabytes, time, used, OptionalDouble.empty(), OptionalDouble.empty());
  }

  /** The seconds of each question of the last work; none unless that was the hour. */
  List<Double> laps() {
    return laps;
  }

  /** The processor seconds of the system since its start, and of the commands that were timed. */
  double processorSeconds() throws IOException {
    return resident.used().plus(commands).toMillis() / 1e3;
  }

  /** Lets the system end what it does between jobs, such as compiling. */
  void awaitRest() throws IOException, InterruptedException {
    for (int check = 0; check < MAX_LOOKS; check++) {
      Duration before = all.used();
      Thread.sleep(CHECK.toMillis());
      if (all.used().minus(before).compareTo(CHECK.dividedBy(2)) < 0) {
        return;
      }
    }
  }
}
