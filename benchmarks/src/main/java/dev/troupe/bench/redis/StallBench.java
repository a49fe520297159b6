package dev.troupe.bench.redis;

import dev.troupe.bench.drive.Folders;
import dev.troupe.bench.launch.AtExit;
import dev.troupe.bench.launch.TroupeNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.HdrHistogram.Histogram;

/**
 * The longest write while snapshots are taken, for each shape of a large store. One client always
 * has a write under way, so it meets every stall.
 */
public final class StallBench {

  private static final int DIGITS = 3;
  private static final String VALUE = "w".repeat(StallPlan.VALUE_BYTES);
  private static final List<String> PADDING =
      List.of("SET", "padding", "p".repeat(StallPlan.PADDING_BYTES));

  private final StallPlan plan;
  private final Path launcher;
  private final Consumer<String> progress;
  private final SplittableRandom random = new SplittableRandom(1);

  /**
   * @param progress is told what has been done, line by line
   */
  public StallBench(StallPlan plan, Path launcher, Consumer<String> progress) {
    this.plan = plan;
    this.launcher = launcher;
    this.progress = progress;
  }

  /**
   * Measures all.
   *
   * @throws IOException if nodes do not start, or a reply is an error
   * @throws IllegalStateException if elements are missing, or no snapshot was taken
   */
  public Stalls run() throws IOException, InterruptedException {
    progress.accept("troupe " + TroupeNodes.version(launcher));
    Stalls stalls = new Stalls();
    for (int run = 1; run <= plan.runs(); run++) {
      for (Shape shape : plan.shapes()) {
        TroupeNodes nodes = new TroupeNodes(launcher, plan.folder(), "");
        AtExit ending = AtExit.of(nodes::close);
        try (ending) {
          nodes.start();
          Stalls.Turn turn = measure(nodes, shape);
          stalls.add(turn);
          progress.accept(
              "run "
                  + run
                  + ", "
                  + shape.label()
                  + ": the longest write took "
                  + turn.maxMillis()
                  + " ms");
        }
        Folders.delete(plan.folder());
      }
    }
    return stalls;
  }

  private Stalls.Turn measure(TroupeNodes nodes, Shape shape)
      throws IOException, InterruptedException {
    try (StoreClient client = StoreClient.to(new TroupeServers(nodes).port())) {
      client.fill(shape, plan.elements(), StallPlan.VALUE_BYTES);
      Histogram micros = new Histogram(DIGITS);
      long end = System.nanoTime() + plan.warmUp().toNanos();
      while (System.nanoTime() - end < 0) {
        round(client, shape, micros);
      }
      micros.reset();
      long commit = client.info("commit");
      long term = client.info("term");
      for (int round = 0; round < plan.rounds(); round++) {
        round(client, shape, micros);
      }
      if (client.info("snapshot_index") <= commit) {
        throw new IllegalStateException("no snapshot was taken; logs are in " + plan.folder());
      }
      client.call(List.of("DEL", PADDING.get(1)));
      client.expectCount(shape, plan.elements());
      return Stalls.Turn.of(shape, micros, client.info("term") - term);
    }
  }

  private void round(StoreClient client, Shape shape, Histogram micros) throws IOException {
    time(
        client,
        shape.change(random.nextInt(plan.elements()), VALUE, random.nextInt(plan.elements())),
        micros);
    time(client, PADDING, micros);
  }

  private static void time(StoreClient client, List<String> command, Histogram micros)
      throws IOException {
    long begin = System.nanoTime();
    client.call(command);
    micros.recordValue(TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - begin));
  }
}
