package dev.troupe.bench.gfs;

import dev.troupe.bench.work.StopWatch;
import dev.troupe.bench.work.Work;
import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;

/**
 * Each work of a plan, done once by one system. A work that the plan lacks is done too if a later
 * one needs its files.
 */
record Round(GfsPlan plan, GfsPlan.Amounts amounts, MeasuredFiles files, Rounds.Measurer measurer) {

  private static final double MEGABYTE = 1e6;
  private static final int NANOS_IN_MICRO = 1_000;

  /** Random reads of each client between two looks at the clock. */
  private static final int READS = 32;

  /** The names of its files begin with the prefix. */
  void run(String prefix) throws IOException, InterruptedException {
    if (plan.works().stream().anyMatch(FileWork::isOfLargeFiles)) {
      for (int clients : plan.clients()) {
        large(prefix + "-large-" + clients + "-", clients);
      }
    }
    if (plan.works().contains(FileWork.APPEND)) {
      for (int max : plan.appending()) {
        records(prefix + "-records-" + max, max);
      }
    }
    if (plan.works().stream().anyMatch(FileWork::isOfSmallFiles)) {
      small(new SmallFiles(prefix + "-small", amounts.files(), false));
    }
  }

  private void measure(FileWork kind, Work work, double amount, StopWatch.Doing doing)
      throws IOException, InterruptedException {
    if (plan.works().contains(kind)) {
      long min = kind.repeats() ? amounts.least().toNanos() : 0;
      measurer.measure(work, latencies -> amount * doing.repeat(min, latencies));
    } else if (!kind.repeats()) {
      doing.run(StopWatch.latencies());
    }
  }

  private void large(String prefix, int clients) throws IOException, InterruptedException {
    Content content = new Content(Math.max(1, amounts.bytes() / clients));
    long written = content.checksum();
    double megabytes = clients * content.length() / MEGABYTE;
    measure(
        FileWork.WRITE,
        FileWork.WRITE.work(clients),
        megabytes,
        latencies -> Threads.run(clients, client -> files.write(client, prefix + client, content)));
    measure(
        FileWork.FIRST_READ,
        FileWork.FIRST_READ.work(clients),
        megabytes,
        latencies ->
            Threads.run(
                clients,
                client -> Answers.checksum(files.read(client, prefix + client, 0), written)));
    List<String> names = IntStream.range(0, clients).mapToObj(client -> prefix + client).toList();
    sequential(FileWork.READ, client -> client, names, content, written);
    random(FileWork.RANDOM, client -> client, names, content);
    sequential(FileWork.LOCAL_READ, files::local, names, content, written);
    random(FileWork.LOCAL_RANDOM, files::local, names, content);
    for (String name : names) {
      files.delete(name);
    }
  }

  /**
   * @param reader the number of the client that reads each of the files
   */
  private void sequential(
      FileWork work, IntUnaryOperator reader, List<String> names, Content content, long written)
      throws IOException, InterruptedException {
    Threads.Task reading =
        file -> {
          for (int copy = 0; copy < MeasuredFiles.COPIES; copy++) {
            Answers.checksum(files.read(reader.applyAsInt(file), names.get(file), copy), written);
          }
        };
    measure(
        work,
        work.work(names.size()),
        (long) names.size() * MeasuredFiles.COPIES * content.length() / MEGABYTE,
        latencies -> Threads.run(names.size(), reading));
  }

  private void random(FileWork work, IntUnaryOperator reader, List<String> names, Content content)
      throws IOException, InterruptedException {
    int length = (int) Math.min(Content.BLOCK, content.length());
    SplittableRandom random = new SplittableRandom(1);
    measure(
        work,
        work.work(names.size()),
        (double) names.size() * READS * length / MEGABYTE,
        latencies -> {
          long seed = random.nextLong();
          Threads.run(
              names.size(),
              file ->
                  random(
                      reader.applyAsInt(file), names.get(file), content, length, seed, latencies));
        });
  }

  private void random(
      int client, String name, Content content, int length, long seed, Histogram latencies)
      throws IOException {
    SplittableRandom random = new SplittableRandom(seed + client);
    try (MeasuredFiles.OpenFile file = files.open(client, name)) {
      for (int i = 0; i < READS; i++) {
        long offset = random.nextLong(content.length() - length + 1);
        long begin = System.nanoTime();
        long read = file.read(offset, length);
        latencies.recordValue((System.nanoTime() - begin) / NANOS_IN_MICRO);
        Answers.checksum(read, content.checksum(offset, length));
      }
    }
  }

  private void records(String name, int max) throws IOException, InterruptedException {
    Records records = new Records(amounts.records());
    measure(
        FileWork.APPEND,
        FileWork.APPEND.work(max),
        records.count(),
        latencies -> files.append(name, records, max, latencies));
    Records.Check check = records.new Check();
    files.check(name, check);
    check.end();
    files.delete(name);
  }

  private void small(SmallFiles small) throws IOException, InterruptedException {
    AtomicReference<SmallFiles> now = new AtomicReference<>(small);
    for (FileWork work : EnumSet.range(FileWork.CREATE, FileWork.DELETE)) {
      measure(
          work,
          work.work(),
          small.count(),
          latencies -> {
            files.each(work, now.get(), latencies);
            if (work == FileWork.RENAME) {
              now.updateAndGet(SmallFiles::renamed);
            }
          });
    }
  }
}
