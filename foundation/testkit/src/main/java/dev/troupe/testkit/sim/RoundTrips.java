package dev.troupe.testkit.sim;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.IntConsumer;
import org.apache.pekko.annotation.InternalApi;

/**
 * Counts the round trips that calls wait for in a row, and holds them against the manual's table.
 * Every link gets one delay, beside which tasks and disks take next to no time, so a call's virtual
 * time gives its count.
 */
@InternalApi
public final class RoundTrips {
  /** The time of one. The systems' timeouts in a test must be well above a call's few. */
  public static final Duration TIME = Duration.ofMillis(20);

  /** From the folder of a module {@code SYSTEM/sim}. */
  private static final Path MANUAL = Path.of("../../docs/internals/round-trips.md");

  private static final Duration ONE_WAY = TIME.dividedBy(2);

  /** The first calls open sessions, take locks and find the leader. */
  private static final int FIRST_CALLS = 3;

  private static final int CALLS = 12;

  /** No multiple of a usual period, so that the calls meet timers in different phases. */
  private static final Duration PAUSE = Duration.ofMillis(137);

  private final Sim sim;
  private final String system;
  private final Map<String, Double> counted = new LinkedHashMap<>();

  /** Slows the links between the nodes, for the calls of one system of the table. */
  public RoundTrips(Sim sim, String system) {
    this.sim = sim;
    this.system = system;
    sim.network().usual(LinkProfile.between(ONE_WAY, ONE_WAY));
    LinkProfile none = LinkProfile.between(Duration.ZERO, Duration.ZERO);
    sim.nodes().forEach(node -> sim.network().profile(node.name(), node.name(), none));
  }

  /** Lets each sync of this node's journal take a round trip, as a commit at Raft's leader does. */
  public void replicateJournalOf(String node) {
    sim.node(node).disk().slow(TIME, TIME);
  }

  /** Notes the most that a call takes. It gets its number, from 0, and runs until it is done. */
  public void count(String name, IntConsumer call) {
    counted.put(name, max(call));
  }

  /** Likewise for a call that a node makes for the client of a port, whose own is added. */
  public void countAtPort(String name, IntConsumer call) {
    counted.put(name, max(call) + 1);
  }

  /** Notes what one call takes, for those that are too large to repeat. */
  public void countOnce(String name, Runnable call) {
    counted.put(name, of(call));
  }

  private double max(IntConsumer call) {
    double max = 0;
    for (int i = 0; i < CALLS; i++) {
      int number = i;
      double trips = of(() -> call.accept(number));
      max = number < FIRST_CALLS ? 0 : Math.max(max, trips);
    }
    return max;
  }

  private double of(Runnable call) {
    sim.runFor(PAUSE);
    Duration begin = sim.now();
    call.run();
    return sim.now().minus(begin).dividedBy(ONE_WAY) / 2.0;
  }

  /** Fails if a call took more than the manual says, or if its rows are not the counted calls. */
  public void check() {
    check(MANUAL);
  }

  void check(Path page) {
    Map<String, Double> allowed = rows(page);
    if (!allowed.keySet().equals(counted.keySet())
        || allowed.keySet().stream().anyMatch(call -> counted.get(call) > allowed.get(call))) {
      throw new AssertionError(
          system + " takes the round trips " + counted + ", but " + page + " has " + allowed);
    }
  }

  private Map<String, Double> rows(Path page) {
    Map<String, Double> rows = new LinkedHashMap<>();
    try {
      for (String line : Files.readAllLines(page)) {
        if (line.startsWith("| " + system + " |")) {
          String[] cells = line.split("\\|", -1);
          rows.put(cells[2].strip(), Double.valueOf(cells[3].strip()));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return rows;
  }
}
