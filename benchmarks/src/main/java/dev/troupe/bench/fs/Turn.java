package dev.troupe.bench.fs;

import static java.nio.file.StandardOpenOption.WRITE;

import dev.troupe.bench.work.Stint;
import dev.troupe.bench.work.Stints;
import dev.troupe.bench.work.StopWatch;
import dev.troupe.bench.work.Work;
import dev.troupe.frangipani.nio.FrangipaniFileSystem;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.apache.sshd.sftp.client.fs.SftpFileSystem;

/** Times works on one target. */
record Turn(Target target, BiConsumer<Work, Stint> done) {
  /** One unit of a work; they are numbered from 0. */
  interface Step {
    void take(int number) throws IOException;
  }

  /** A turn that reports each work. The runs before the first are warm-ups, and do not count. */
  static Turn of(int run, Target target, Stints stints, Consumer<String> progress) {
    return new Turn(
        target,
        (work, stint) -> {
          if (run > 0) {
            stints.add(work, target.name(), stint);
          }
          progress.accept(
              String.format(
                  Locale.ROOT,
                  "%s, %s, %s: %,.1f %s/s",
                  run > 0 ? "run " + run : "warm-up",
                  target.name(),
                  work.name(),
                  stint.perSecond(),
                  work.unit()));
        });
  }

  FsPlan plan() {
    return target.plan();
  }

  /** A new directory. */
  Path directory(String name) throws IOException {
    return Files.createDirectory(target.here().resolve(name));
  }

  /** The same file at the second client. */
  Path there(Path here) {
    return target.there().resolve(target.here().relativize(here).toString());
  }

  /** A work that tells how many units it has done. */
  void time(String name, String unit, StopWatch.Counting work)
      throws IOException, InterruptedException {
    if (target.here().getFileSystem() instanceof FrangipaniFileSystem ours) {
      ours.client().await(client -> client.sync()); // no work pays for the one before
    }
    done.accept(new Work(name, unit), new StopWatch(target.servers()).time(work));
  }

  void each(String name, String unit, int count, Step step)
      throws IOException, InterruptedException {
    time(
        name,
        unit,
        latencies -> {
          for (int i = 0; i < count; i++) {
            step.take(i);
          }
          return count;
        });
  }

  /** Takes steps for the plan's time, and tells how many. */
  int repeat(Step step) throws IOException {
    long end = System.nanoTime() + plan().time().toNanos();
    int count = 0;
    do {
      step.take(count++);
    } while (System.nanoTime() - end < 0);
    return count;
  }

  /** For steps that are long beside the recording of their latency. */
  int repeat(Histogram latencies, Step step) throws IOException {
    return repeat(
        number -> {
          long begin = System.nanoTime();
          step.take(number);
          latencies.recordValue(TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - begin));
        });
  }

  static void sync(Path file) throws IOException {
    if (file.getFileSystem() instanceof SftpFileSystem remote) {
      Sftp.sync(remote, file);
      return;
    }
    try (FileChannel channel = FileChannel.open(file, WRITE)) {
      channel.force(true);
    }
  }

  static int entries(Path directory) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      return (int) entries.count();
    }
  }

  static void check(boolean right, String what, Path file) {
    if (!right) {
      throw new IllegalStateException(
          "wrong " + what + " of " + file + " on " + file.getFileSystem());
    }
  }
}
