package dev.troupe.bench.redis;

import dev.troupe.bench.result.Measured;
import dev.troupe.bench.result.Samples;
import dev.troupe.bench.result.Spread;
import dev.troupe.bench.result.TextTable;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** How much of SET's ratio to Redis the writes to collections reach. */
public final class Shares {

  private final Samples samples;
  private final TextTable table =
      new TextTable("commands", "load", "system", "ratio", "SET's ratio", "share", "least", "most");
  private boolean empty = true;

  private Shares(Samples samples) {
    this.samples = samples;
  }

  /** The table; none unless SET and a collection were measured. */
  public static Optional<String> of(
      Samples samples, List<? extends Measured> systems, List<RedisLoad> loads) {
    Shares shares = new Shares(samples);
    for (RedisLoad load : loads) {
      if (load.operation().shape() != Shape.STRING) {
        loads.stream()
            .filter(set -> set.operation() == Operation.SET && set.label().equals(load.label()))
            .forEach(set -> shares.rows(systems, load, set));
      }
    }
    return shares.empty ? Optional.empty() : Optional.of(shares.table.toString());
  }

  private void rows(List<? extends Measured> systems, RedisLoad load, RedisLoad set) {
    for (Measured ours : systems) {
      for (Measured other : systems) {
        if (ours.ours()
            && !other.ours()
            && ours.transport().tls() == other.transport().tls()
            && !samples.of(ours.name(), load).isEmpty()) {
          row(ours.name(), other.name(), load, set);
        }
      }
    }
  }

  private void row(String ours, String other, RedisLoad load, RedisLoad set) {
    Spread share = Spread.ofRatios(ratios(ours, other, load), ratios(ours, other, set));
    table.row(
        String.join("+", load.operation().tests()),
        load.label(),
        ours,
        TextTable.number(samples.ratio(ours, other, load).median(), 2),
        TextTable.number(samples.ratio(ours, other, set).median(), 2),
        TextTable.number(share.median(), 2),
        TextTable.number(share.least(), 2),
        TextTable.number(share.greatest(), 2));
    empty = false;
  }

  /** Run by run, since the machine's speed changes between runs. */
  private double[] ratios(String ours, String other, RedisLoad load) {
    return IntStream.range(0, samples.of(ours, load).size())
        .mapToDouble(
            run ->
                samples.of(ours, load).get(run).perSecond()
                    / samples.of(other, load).get(run).perSecond())
        .toArray();
  }
}
