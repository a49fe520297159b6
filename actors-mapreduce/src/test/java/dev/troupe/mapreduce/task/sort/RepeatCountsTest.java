package dev.troupe.mapreduce.task.sort;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.task.type.ByteSink;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Counting equal pairs changes nothing that a combiner or a reducer can see. */
class RepeatCountsTest {

  private static final Combiner COPIES =
      (key, offset, length, values, into) -> {
        while (values.next()) {
          into.value(values.array(), values.offset(), values.length());
        }
      };

  private static final Combiner JOINS =
      (key, offset, length, values, into) -> {
        byte[] all = joined(values).getBytes(UTF_8);
        into.value(all, 0, all.length);
      };

  @TempDir Path folder;

  static IntStream seeds() {
    return IntStream.range(0, 12);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void eachKeyKeepsItsValuesInTheirOrder(int seed) {
    Random random = new Random(seed);
    int bufferBytes = List.of(20_000, 100_000, 8 << 20).get(seed % 3);
    PairSorter sorter = new PairSorter(settings(bufferBytes), seed % 2 == 0 ? COPIES : JOINS);
    int firstOtherValue = seed < 6 ? Integer.MAX_VALUE : random.nextInt(20_000);
    Map<String, StringBuilder> expected = new HashMap<>();
    boolean counted = false;
    for (int i = 0; i < 20_000; i++) {
      String key = key(random);
      String value = i >= firstOtherValue && random.nextInt(9) == 0 ? "2" : "1";
      expected.computeIfAbsent(key, absent -> new StringBuilder()).append(value);
      if (!(counted && value.equals("1") && random.nextBoolean() && sorter.addWithSameValue(key))) {
        counted |= sorter.add(sink(key), sink(value)) && value.equals("1");
      }
    }
    Map<String, String> found = read(sorter.finish(folder.resolve("run")));
    assertThat(found).hasSameSizeAs(expected);
    expected.forEach((key, values) -> assertThat(found.get(key)).isEqualTo(values.toString()));
  }

  /** Of every length around the limits, with zeros, which an entry also has behind its key. */
  private static String key(Random random) {
    if (random.nextInt(4) == 0) {
      return "the";
    }
    StringBuilder key = new StringBuilder();
    for (int left = random.nextInt(RepeatCounts.KEY_BYTES + 3); left > 0; left--) {
      key.append(
          random.nextInt(30) == 0 ? "éšक".charAt(random.nextInt(3)) : "\0a".charAt(left % 2));
    }
    return random.nextBoolean() ? key.toString() : key.reverse().toString();
  }

  /**
   * The last counts bypass the buffer's table. Some of their keys are in it already, some wait in a
   * batch, and with the smaller buffers some no longer fit.
   */
  @ParameterizedTest
  @Tag("slow")
  @ValueSource(ints = {0, 1, 2, 3, 4, 5})
  void theRunHasEachKeyOnceAndInThePartitionOfItsHash(int seed) throws IOException {
    Random random = new Random(seed);
    int bufferBytes = List.of(30_000, 150_000, 8 << 20).get(seed % 3);
    PairSorter sorter =
        new PairSorter(
            new SortSettings(folder, 3, bufferBytes, 8, false, read -> {}),
            seed % 2 == 0 ? COPIES : JOINS);
    Map<String, Integer> expected = new HashMap<>();
    for (int i = 0; i < 60_000; i++) {
      String key = Integer.toString(random.nextInt(1 << random.nextInt(1, 15)));
      sorter.add(sink(key), sink("1"));
      int hash = KeyHash.of(key.getBytes(UTF_8), key.length());
      expected.merge(KeyHash.partition(hash, 3) + " " + key, 1, Integer::sum);
    }

    assertThat(keysWithCounts(sorter.finish(folder.resolve("run"))))
        .isEqualTo(List.copyOf(new TreeMap<>(expected).entrySet()));
  }

  /** Without a merge, which would join a key that the run has twice. */
  private static List<Map.Entry<String, Integer>> keysWithCounts(Run run) throws IOException {
    List<Map.Entry<String, Integer>> all = new ArrayList<>();
    try (FileChannel file = FileChannel.open(run.file())) {
      long offset = 0;
      for (int partition = 0; partition < run.lengths().size(); partition++) {
        long length = run.lengths().get(partition);
        SegmentReader segment = new SegmentReader(file, offset, length, 0, read -> {});
        while (segment.nextKey()) {
          String key = new String(segment.array(), segment.offset(), segment.length(), UTF_8);
          all.add(Map.entry(partition + " " + key, joined(segment).length()));
        }
        offset += length;
      }
    }
    return all;
  }

  @Test
  void aFrequentKeyIsHandedOverInFewPieces() {
    List<Integer> pieces = new ArrayList<>();
    RepeatCounts counts = new RepeatCounts(1 << 20, (key, value, times) -> pieces.add(times));
    for (int i = 0; i < 3 * RepeatCounts.MAX_TIMES + 5; i++) {
      assertThat(counts.add(sink("fourteen bytes"), sink("1"))).isTrue();
    }
    counts.end();
    assertThat(pieces).hasSize(4).startsWith(RepeatCounts.MAX_TIMES, RepeatCounts.MAX_TIMES);
    assertThat(pieces.stream().mapToInt(times -> times).sum())
        .isEqualTo(3 * RepeatCounts.MAX_TIMES + 5);
  }

  /** Some keys differ only in their length, and others only in the first or second long. */
  @ParameterizedTest
  @MethodSource("seeds")
  void frequentKeysThatDisplaceEachOtherKeepTheirCounts(int seed) {
    Random random = new Random(seed);
    Map<String, Integer> expected = new HashMap<>();
    Map<String, Integer> found = new HashMap<>();
    RepeatCounts counts =
        new RepeatCounts(
            400 << seed,
            (key, value, times) -> {
              assertThat(times).isBetween(1, RepeatCounts.MAX_TIMES);
              found.merge(new String(key.toBytes(), UTF_8), times, Integer::sum);
            });
    for (int burst = 0; burst < 300; burst++) {
      String key =
          "\0".repeat(List.of(0, 2, 11, 12).get(random.nextInt(4)))
              + List.of("", "\0\0", "\1", "é", "ê").get(random.nextInt(5));
      ByteSink bytes = sink(key);
      ByteSink one = sink("1");
      int times = 1 + random.nextInt(1 << random.nextInt(15));
      expected.merge(key, times, Integer::sum);
      IntStream.range(0, times).forEach(time -> counts.add(bytes, one));
    }
    counts.end();

    assertThat(found).isEqualTo(expected);
  }

  @Test
  void keysAreHandedOverBeforeTheyTakeMoreThanTheLimit() {
    int[] handedOver = {0};
    RepeatCounts counts = new RepeatCounts(16_000, (key, value, times) -> handedOver[0] += times);
    for (int added = 1; added <= 10_000; added++) {
      counts.add(sink("key " + added), sink("1"));
      assertThat(added - handedOver[0]).isLessThan(500);
    }
    counts.end();
    assertThat(handedOver[0]).isEqualTo(10_000);
  }

  private SortSettings settings(int bufferBytes) {
    return new SortSettings(folder, 1, bufferBytes, 8, false, read -> {});
  }

  private Map<String, String> read(Run run) {
    Map<String, String> all = new HashMap<>();
    try (MergedSegments segments = new MergedSegments(List.of(run), settings(0))) {
      while (segments.nextKey()) {
        all.put(new String(segments.key().toBytes(), UTF_8), joined(segments.values()));
      }
    }
    return all;
  }

  private static String joined(Values values) {
    StringBuilder all = new StringBuilder();
    while (values.next()) {
      all.append(new String(values.array(), values.offset(), values.length(), UTF_8));
    }
    return all.toString();
  }

  /** With the bytes of an earlier, longer key behind its end, as in a task. */
  private static ByteSink sink(String text) {
    ByteSink sink = new ByteSink(1 << 10);
    sink.put("left by the key before".getBytes(UTF_8), 0, 20);
    sink.clear();
    byte[] bytes = text.getBytes(UTF_8);
    sink.put(bytes, 0, bytes.length);
    return sink;
  }
}
