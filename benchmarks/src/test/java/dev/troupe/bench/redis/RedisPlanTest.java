package dev.troupe.bench.redis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.bench.result.Point;
import dev.troupe.bench.result.Transport;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RedisPlanTest {

  private static final TroupeStore OURS =
      new TroupeStore(Path.of("troupe"), "1", Transport.DEFAULT, false);

  @Test
  void eachOperationBothWithAndWithoutAPipeline() {
    assertThat(RedisPlan.LOADS)
        .extracting(load -> load.kind() + " " + load.label())
        .containsExactly(
            "SET -c64 -P16",
            "SET -c64 -P1",
            "GET -c64 -P16",
            "GET -c64 -P1",
            "HSET -c64 -P16",
            "HSET -c64 -P1",
            "QUEUE -c64 -P16",
            "QUEUE -c64 -P1",
            "ZADD -c64 -P16",
            "ZADD -c64 -P1");
  }

  private static RedisPlan plan(Operation... operations) {
    return new RedisPlan(
        List.of(OURS),
        Set.of(operations),
        3,
        Duration.ofSeconds(60),
        Duration.ofSeconds(10),
        Path.of("x"));
  }

  @Test
  void measuresOnlyWhatIsChosen() {
    assertThat(plan(Operation.ZADD, Operation.SET).loads(OURS))
        .extracting(RedisLoad::kind)
        .containsExactly("SET", "SET", "ZADD", "ZADD");
  }

  @Test
  void theLeaseIsMeasuredForReadsAlone() {
    assertThat(plan(Operation.values()).loads(OURS)).isEqualTo(RedisPlan.LOADS);
    assertThat(plan(Operation.values()).loads(OURS.withLease()))
        .isNotEmpty()
        .isEqualTo(RedisPlan.LOADS.stream().filter(load -> !load.write()).toList());
  }

  /** A setting that differs is told, and makes it another system. */
  @Test
  void theLeaseIsTold() {
    assertThat(OURS.setup()).doesNotContain("lease");
    assertThat(OURS.withLease().setup()).contains("troupe.raft.read.lease = on");
    assertThat(OURS.withLease().name()).isNotEqualTo(OURS.name());
  }

  @Test
  void reportsTellWhatWasAskedFor() {
    assertThat(plan(Operation.values()).figures())
        .hasToString("{runs=3, warmUpSeconds=60, seconds=10, valueBytes=256, keys=100000}");
    assertThat(RedisPlan.LOADS.stream().map(Point::aim).filter(aim -> aim.isPresent())).hasSize(3);
  }
}
