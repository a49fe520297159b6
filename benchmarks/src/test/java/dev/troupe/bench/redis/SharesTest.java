package dev.troupe.bench.redis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.bench.result.Measured;
import dev.troupe.bench.result.Sample;
import dev.troupe.bench.result.Samples;
import dev.troupe.bench.result.Transport;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

class SharesTest {

  private static final RedisLoad SETS = new RedisLoad(Operation.SET, 64, 1, OptionalDouble.empty());
  private static final RedisLoad QUEUE =
      new RedisLoad(Operation.QUEUE, 64, 1, OptionalDouble.empty());
  private static final TroupeStore OURS =
      new TroupeStore(Path.of("troupe"), "1", Transport.DEFAULT, false);
  private static final List<Measured> SYSTEMS =
      List.of(OURS, OURS.withLease(), new Peer("redis", "8", "", Transport.DEFAULT, true, false));

  private record Peer(
      String name,
      String version,
      String setup,
      Transport transport,
      boolean linearizableReads,
      boolean ours)
      implements Measured {}

  private final Samples samples = new Samples();

  private void add(RedisLoad load, double ours, double redis) {
    samples.add("troupe", load, sample(ours));
    samples.add("redis", load, sample(redis));
  }

  private static Sample sample(double perSecond) {
    return new Sample(perSecond, 1, 1, 1, 1, OptionalDouble.empty(), OptionalDouble.empty(), 0);
  }

  @Test
  void dividesTheRatiosRunByRun() {
    add(SETS, 50, 100);
    add(QUEUE, 80, 200);
    add(SETS, 100, 100);
    add(QUEUE, 120, 200);
    assertThat(Shares.of(samples, SYSTEMS, List.of(SETS, QUEUE)).orElseThrow().lines().skip(1))
        .map(line -> line.replaceAll(" +", " "))
        .containsExactly("LPUSH+RPOP -c64 -P1 troupe 0.50 0.75 0.70 0.60 0.80");
  }

  @Test
  void needsSetAndACollection() {
    add(SETS, 50, 100);
    add(QUEUE, 80, 200);
    assertThat(Shares.of(samples, SYSTEMS, List.of(SETS))).isEmpty();
    assertThat(Shares.of(samples, SYSTEMS, List.of(QUEUE))).isEmpty();
  }
}
