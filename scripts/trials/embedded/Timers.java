import dev.troupe.cluster.ClusterRaft;
import dev.troupe.raft.typed.RaftBehavior;
import dev.troupe.raft.typed.RaftEffect;
import dev.troupe.raft.typed.RaftRef;
import dev.troupe.raft.typed.RaftRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

/** 100,000 timers fire once each, though the node dies or its disk fills meanwhile. */
final class Timers {
  private static final int COUNT = 100_000;

  record Start(String key, int count, Duration delay) implements RaftRequest<String>, App.Json {}

  record Add(long amount) implements RaftRequest<Long>, App.Json {}

  private static RaftEffect<Long, String> start(long sum, Start it) {
    RaftEffect<Long, String> effect = RaftEffect.of(sum, "started");
    for (int n = 0; n < it.count(); n++) {
      effect = effect.startSingleTimer(it.key() + n, new Add(1), it.delay().plusMillis(n / 25));
    }
    return effect;
  }

  public static void main(String[] args) throws Exception {
    RaftRef sum = ClusterRaft.get(App.start("")).init(
        RaftBehavior.of("sum", 0L)
            .onCommand(Start.class, Timers::start)
            .onCommand(Add.class, (old, it) -> RaftEffect.of(old + it.amount(), old)));
    if (args[0].equals("count")) {
      awaitFirings(sum, COUNT);
      Thread.sleep(1_000); // for any that would fire twice
      long fired = awaitFirings(sum, 0);
      App.judge(fired == COUNT, fired + " timers have fired after the restart");
    } else {
      limits(sum);
      App.await(sum.ask(new Start("t", COUNT, Duration.ofSeconds(4)), App.LIMIT));
      App.await(sum.snapshot(App.LIMIT));
      System.out.println("      " + awaitFirings(sum, 1) + " have fired before the fault");
      if (args[0].equals("full-disk")) {
        fillTheDiskForAWhile(sum);
      }
    }
    App.halt();
  }

  private static void limits(RaftRef sum) {
    Duration longest = Duration.ofDays(365_000);
    String at = App.outcome(sum.ask(new Start("\u20ac".repeat(999), 1, longest), App.LIMIT));
    App.judge(at.equals("started"), "the longest key and delay: " + at);
    String over = App.outcome(sum.ask(new Start("\u20ac".repeat(1_000), 1, longest), App.LIMIT));
    App.judge(over.contains("over 1000 characters"), "a longer key " + over);
  }

  private static void fillTheDiskForAWhile(RaftRef sum) throws Exception {
    Path ballast = Path.of(System.getProperty("data"), "ballast");
    try (var out = Files.newOutputStream(ballast)) {
      for (int mebibytes = 0; mebibytes < 1_000; mebibytes++) {
        out.write(new byte[1 << 20]);
      }
      App.judge(false, "the disk has not filled");
    } catch (IOException full) {
      Thread.sleep(4_000); // the remaining timers fall due
      System.out.println("      full: " + App.outcome(sum.ask(new Add(0), Duration.ofSeconds(2))));
    }
    Files.delete(ballast);
    long fired = awaitFirings(sum, COUNT);
    App.judge(fired == COUNT, fired + " timers have fired once there is room");
  }

  private static long awaitFirings(RaftRef sum, long least) throws InterruptedException {
    Instant end = Instant.now().plus(App.LIMIT);
    long fired = -1;
    while (fired < least && Instant.now().isBefore(end)) {
      Thread.sleep(50);
      fired = App.await(sum.ask(new Add(0), App.LIMIT).exceptionally(noRoomYet -> -1L));
    }
    return fired;
  }
}
