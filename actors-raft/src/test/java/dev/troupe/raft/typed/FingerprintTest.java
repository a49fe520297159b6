package dev.troupe.raft.typed;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntSupplier;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Test;

class FingerprintTest {
  record Account(long balance, long debt) {}

  record Renamed(int cents, BigDecimal owed, String note, List<String> tags) {}

  interface Event {}

  record Paid(long amount) implements Event {}

  record Refunded(long amount) implements Event {}

  record Events(List<Event> all) {}

  static final class Node {
    final List<Node> children = new ArrayList<>();
    transient int cache;
  }

  private static long of(Object value) {
    return Fingerprint.ofState().of(value, value.getClass()).orElseThrow();
  }

  @Test
  void theHashesThatLogsKeepStay() {
    List<Object> values =
        List.of(
            "tea",
            7,
            0.5,
            new BigDecimal("1.50"),
            TimeUnit.DAYS,
            new byte[] {1},
            new int[] {2, 3},
            new UUID(4, 5),
            Instant.ofEpochSecond(6, 7),
            LocalDate.of(2026, 1, 2),
            Optional.of(true),
            Map.of("k", Set.of('c')),
            new Account(8, 9));
    assertThat(of(values)).isEqualTo(-4198432610145103175L);
  }

  @Test
  void harmlessEditsKeepTheHash() {
    assertThat(of(new Renamed(5, new BigDecimal("2.00"), null, List.of())))
        .isEqualTo(of(new Account(5, 2)));
    var noon = Instant.ofEpochSecond(43_200);
    assertThat(of(noon.atZone(ZoneId.of("Europe/Paris")))).isEqualTo(of(noon));
    assertThat(of(ByteString.fromString("a").concat(ByteString.fromString("b"))))
        .isEqualTo(of(ByteString.fromString("ab")));
    Node used = new Node();
    used.cache = 1;
    assertThat(of(used)).isEqualTo(of(new Node()));
  }

  @Test
  void differentValuesHaveDifferentHashes() {
    assertThat(
            List.of(
                new Account(5, 0),
                new Account(0, 5),
                new Events(List.of(new Paid(5))),
                new Events(List.of(new Refunded(5))),
                List.of(),
                List.of(0),
                List.of(0, 0),
                List.of(1, 2),
                List.of(2, 1),
                Map.of("a", 0),
                Map.of("a", 1, "b", 2),
                Map.of("a", 2, "b", 1),
                Map.entry("b", 1),
                Map.entry("b", 2),
                new AtomicBoolean(true),
                scala.Option.apply(3),
                new scala.Tuple2<>(3, 4),
                new scala.Tuple2<>(4, 3)))
        .map(FingerprintTest::of)
        .doesNotHaveDuplicates();
  }

  @Test
  void theOrderOfSetsAndMapsNeverCountsAndEachValueDoes() {
    for (int seed = 1; seed <= 200; seed++) {
      Random random = new Random(seed);
      List<Long> keys = new ArrayList<>(random.longs(1 + random.nextInt(30)).boxed().toList());
      Map<Long, Set<Long>> first = new HashMap<>();
      keys.forEach(key -> first.put(key, new LinkedHashSet<>(keys)));
      Collections.shuffle(keys, random);
      Map<Long, Set<Long>> second = new LinkedHashMap<>();
      keys.forEach(key -> second.put(key, new LinkedHashSet<>(keys)));
      assertThat(of(second)).as("seed %s", seed).isEqualTo(of(first));
      second.get(keys.get(0)).remove(keys.get(random.nextInt(keys.size())));
      assertThat(of(second)).as("seed %s", seed).isNotEqualTo(of(first));
    }
  }

  @Test
  void theNumberThatAJvmGivesALambdaDoesNotCount() {
    IntSupplier one = () -> 1;
    IntSupplier other = () -> 1;
    assertThat(of(List.of(one))).isEqualTo(of(List.of(other)));
  }

  @Test
  void aValueThatThrowsHasNoHash() {
    List<Integer> view =
        new AbstractList<>() {
          @Override
          public Integer get(int at) {
            throw new IllegalStateException("closed");
          }

          @Override
          public int size() {
            return 1;
          }
        };
    Fingerprint reading = Fingerprint.ofState();
    assertThat(reading.of(view, List.class)).isEmpty();
    assertThat(reading.gap().orElseThrow()).contains("closed");
  }

  @Test
  void aClassThatHidesItsFieldsIsNamed() {
    Fingerprint reading = Fingerprint.ofState();
    assertThat(reading.of(List.of(new Account(1, 2), new Node()), List.class)).isPresent();
    assertThat(reading.gap()).isEmpty();
    assertThat(reading.of(List.of(new Random(1)), List.class)).isPresent();
    assertThat(reading.gap().orElseThrow()).contains("java.util.Random");
  }

  @Test
  void aCycleHasNoHash() {
    Node root = new Node();
    root.children.add(root);
    assertThat(Fingerprint.ofState().of(root, Node.class)).isEmpty();
    assertThat(Fingerprint.byField(root)).isEmpty();
  }
}
