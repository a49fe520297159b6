package dev.troupe.bench.s3;

import dev.troupe.bench.gfs.Content;
import dev.troupe.bench.gfs.GfsPlan;
import dev.troupe.bench.gfs.Rounds;
import dev.troupe.bench.gfs.Threads;
import dev.troupe.bench.work.StopWatch;
import dev.troupe.bench.work.Work;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** Does each work once, with keys under a prefix, and checks all that it reads. */
record S3Round(S3Client client, GfsPlan.Amounts amounts, String prefix, Rounds.Measurer measurer) {
  private static final double MEGABYTE = 1e6;
  private static final int SMALL_BYTES = 16_000;
  private static final int TOGETHER = 64;

  void run(List<Integer> clients) throws IOException, InterruptedException {
    for (int count : clients) {
      large(count);
    }
    small();
  }

  private void large(int clients) throws IOException, InterruptedException {
    Content content = new Content(amounts.bytes() / clients);
    long written = content.checksum();
    double megabytes = clients * content.length() / MEGABYTE;
    String key = prefix + "large-";
    StopWatch.Doing get = none -> Threads.run(clients, i -> check(client.get(key + i) == written));
    measure(
        new Work("put x" + clients, "MB"),
        megabytes,
        Duration.ZERO,
        none -> Threads.run(clients, i -> client.put(key + i, content)));
    measure(new Work("first-get x" + clients, "MB"), megabytes, Duration.ZERO, get);
    measure(new Work("get x" + clients, "MB"), megabytes, amounts.least(), get);
    Threads.run(clients, i -> client.delete(key + i));
  }

  private void small() throws IOException, InterruptedException {
    List<String> keys =
        IntStream.range(0, amounts.files()).mapToObj(i -> prefix + "small/" + i).sorted().toList();
    measure(
        new Work("put 16 KB", "object"),
        keys.size(),
        Duration.ZERO,
        each(i -> client.put(keys.get(i), content(i))));
    measure(
        new Work("get 16 KB", "object"),
        keys.size(),
        amounts.least(),
        each(i -> check(client.get(keys.get(i)) == content(i).checksum())));
    measure(
        new Work("list", "key"),
        keys.size(),
        amounts.least(),
        none -> check(client.list(prefix + "small/").equals(keys)));
  }

  /** Neighbours differ in length, so that a wrong object is noticed. */
  private static Content content(int number) {
    return new Content(SMALL_BYTES + number % (2L * TOGETHER));
  }

  private StopWatch.Doing each(Threads.Task request) {
    return latencies -> Threads.share(TOGETHER, amounts.files(), latencies, request);
  }

  private void measure(Work work, double amount, Duration min, StopWatch.Doing doing)
      throws IOException, InterruptedException {
    measurer.measure(work, latencies -> amount * doing.repeat(min.toNanos(), latencies));
  }

  private static void check(boolean asWritten) {
    if (!asWritten) {
      throw new IllegalStateException("what was read is not what was written");
    }
  }
}
