package dev.troupe.bench.gfs;

import dev.troupe.bench.work.Stint;
import dev.troupe.bench.work.StopWatch;
import dev.troupe.bench.work.Work;
import java.io.IOException;
import java.util.Collections;
import java.util.EnumSet;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import org.HdrHistogram.Histogram;

/**
 * Each work of a plan, done once by one system. A work that the plan lacks is done too if a later
 * one needs its files.
 */
record Round(
    GfsPlan plan,
    GfsPlan.Amounts amounts,
    MeasuredFiles files,
    StopWatch watch,
    BiConsumer<Work, Stint> done) {

  private static final double MEGABYTE = 1e6;
  private static final int NANOS_IN_MICRO = 1_000;

  /** Random reads of each client between two looks at the clock. */
  private static final int READS = 32;

  /** The names of its files begin with the prefix. */
  void run(String prefix) throws IOException, InterruptedException {
    if (!Collections.disjoint(plan.works(), EnumSet.range(FileWork.WRITE, FileWork.RANDOM))) {
      for (int clients : plan.clients()) {
        large(prefix + "-large-" + clients + "-", clients);
      }
    }
    if (plan.works().contains(FileWork.APPEND)) {
      for (int most : plan.appending()) {
        records(prefix + "-records-" + most, most);
      }
    }
    if (plan.works().stream().anyMatch(FileWork::isOfSmallFiles)) {
      small(new SmallFiles(prefix + "-small", amounts.files(), false));
    }
  }

  private void measure(FileWork kind, Work work, double amount, StopWatch.Doing doing)
      throws IOException, InterruptedException {
    if (plan.works().contains(kind)) {
      long least = kind.repeats() ? amounts.least().toNanos() : 0;
      done.accept(work, watch.time(latencies -> amount * repeat(doing, least, latencies)));
    } else if (!kind.repeats()) {
      doing.run(StopWatch.latencies());
    }
  }

  private static int repeat(StopWatch.Doing doing, long nanos, Histogram latencies)
      throws IOException, InterruptedException {
    long begin = System.nanoTime();
    int times = 0;
    do {
      doing.run(latencies);
      times++;
    } while (System.nanoTime() - begin < nanos);
    return times;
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
    StopWatch.Doing reading =
        latencies ->
            Threads.run(
                clients,
                client -> {
                  for (int copy = 0; copy < MeasuredFiles.COPIES; copy++) {
                    Answers.checksum(files.read(client, prefix + client, copy), written);
                  }
                });
    measure(FileWork.READ, FileWork.READ.work(clients), megabytes * MeasuredFiles.COPIES, reading);
    if (!plan.works().contains(FileWork.READ)) {
      Answers.checksum(files.read(0, prefix + 0, 0), written);
    }
    int length = (int) Math.min(Content.BLOCK, content.length());
    SplittableRandom random = new SplittableRandom(1);
    measure(
        FileWork.RANDOM,
        FileWork.RANDOM.work(clients),
        (double) clients * READS * length / MEGABYTE,
        latencies -> {
          long seed = random.nextLong();
          Threads.run(
              clients, client -> random(client, prefix + client, content, length, seed, latencies));
        });
    for (int client = 0; client < clients; client++) {
      files.delete(prefix + client);
    }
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

  private void records(String name, int most) throws IOException, InterruptedException {
    Records records = new Records(amounts.records());
    measure(
        FileWork.APPEND,
        FileWork.APPEND.work(most),
        records.count(),
        latencies -> files.append(name, records, most, latencies));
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
