package dev.troupe.mapreduce.task.sort;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.task.type.ByteSink;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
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

/** The sorter agrees with a sorted map, whatever the keys, the memory and the combiner. */
class SortPropertiesTest {

  private static final HexFormat HEX = HexFormat.of();

  /** Each of these keeps the bytes of a key's values in their order, but for zeros. */
  private static final Combiner COPIES =
      (key, offset, length, values, into) -> {
        while (values.next()) {
          into.value(values.array(), values.offset(), values.length());
        }
      };

  private static final Combiner JOINS =
      (key, offset, length, values, into) -> {
        ByteSink all = new ByteSink(1 << 30);
        appendWithoutZeros(values, all);
        if (all.length() > 0) {
          into.value(all.array(), 0, all.length());
        }
      };

  @TempDir Path folder;

  /** One for each combination of combiner, partitions and buffer. */
  static IntStream seeds() {
    return IntStream.range(0, 45);
  }

  @ParameterizedTest
  @Tag("slow")
  @MethodSource("seeds")
  void keysAreSortedAndValuesKeepTheirOrder(int seed) {
    Random random = new Random(seed * 7919L);
    Combiner combiner = Arrays.asList(null, COPIES, JOINS).get(seed % 3);
    int partitions = List.of(1, 2, 256, 257, 3).get(seed % 5);
    int bufferBytes = List.of(6_000, 60_000, 8 << 20).get(seed / 3 % 3);
    int fanIn = 2 + random.nextInt(6);
    PairSorter sorter =
        new PairSorter(
            new SortSettings(folder, partitions, bufferBytes, fanIn, false, read -> {}), combiner);
    Map<Integer, Map<byte[], ByteSink>> expected = new TreeMap<>();
    int shared = List.of(0, 0, 4, 13, 250, 300).get(random.nextInt(6));
    int longest = 1 + random.nextInt(12);
    for (int i = 0; i < 2_000; i++) {
      byte[] key = key(random, shared, longest);
      byte[] value = value(random);
      int partition = KeyHash.partition(KeyHash.of(key, key.length), partitions);
      sorter.add(sink(key), sink(value), hash -> KeyHash.partition(hash, partitions));
      ByteSink all =
          expected
              .computeIfAbsent(partition, absent -> new TreeMap<>(Arrays::compareUnsigned))
              .computeIfAbsent(key, absent -> new ByteSink(1 << 30));
      appendWithoutZeros(value, 0, value.length, all);
    }
    Run run = sorter.finish(folder.resolve("run"));
    assertThat(run.lengths()).hasSize(partitions);
    long offset = 0;
    for (int partition = 0; partition < partitions; partition++) {
      List<String> lines = new ArrayList<>();
      expected
          .getOrDefault(partition, Map.of())
          .forEach((key, values) -> addLine(lines, key, values));
      long length = run.lengths().get(partition);
      assertThat(read(List.of(new Run(run.file(), offset, List.of(length), 0)), 2))
          .isEqualTo(lines);
      offset += length;
    }
  }

  /** Few different bytes, the lowest and highest among them, behind a part that most keys share. */
  private static byte[] key(Random random, int shared, int longest) {
    int begin = random.nextInt(10) == 0 ? 0 : shared;
    byte[] key = new byte[begin + random.nextInt(longest + 1)];
    Arrays.fill(key, (byte) 0xff);
    for (int i = begin; i < key.length; i++) {
      key[i] = new byte[] {0, 0, -1, -1, 0x7f, -128}[random.nextInt(6)];
    }
    return key;
  }

  /** Mostly short and often zero, now and then longer than a page or a block. */
  private static byte[] value(Random random) {
    int kind = random.nextInt(1_000);
    byte[] value = new byte[random.nextInt(kind == 0 ? 200_000 : kind < 30 ? 400 : 6)];
    if (random.nextBoolean()) {
      random.nextBytes(value);
    }
    return value;
  }

  @Test
  void manySegmentsGiveTheirValuesInTheOrderOfTheMapTasks() {
    List<Run> runs = new ArrayList<>();
    for (int map = 0; map < 100; map++) {
      PairSorter sorter = new PairSorter(onePartition(1_000), null);
      sorter.add(sink(new byte[] {(byte) (map % 2)}), sink(new byte[] {(byte) ~map}), hash -> 0);
      Run run = sorter.finish(folder.resolve("map-" + map));
      runs.add(new Run(run.file(), 0, run.lengths(), map));
    }
    assertThat(read(runs, 3)).containsExactly("00=" + everyOther(0), "01=" + everyOther(1));
    assertThat(runs).allSatisfy(run -> assertThat(run.file()).exists());
  }

  private static String everyOther(int first) {
    StringBuilder values = new StringBuilder();
    for (int map = first; map < 100; map += 2) {
      values.append(HEX.toHexDigits((byte) ~map));
    }
    return values.toString();
  }

  /** Workers of two releases read each other's map output during an upgrade. */
  @Test
  void aSegmentHasTheBytesThatTheLastReleaseWrote() throws IOException {
    PairSorter sorter = new PairSorter(onePartition(10_000), null);
    for (String pair : List.of("to=1", "be=22", "=", "to=" + "x".repeat(64))) {
      String[] parts = pair.split("=", -1);
      sorter.add(
          sink(parts[0].getBytes(StandardCharsets.UTF_8)),
          sink(parts[1].getBytes(StandardCharsets.UTF_8)),
          hash -> 0);
    }
    assertThat(HEX.formatHex(Files.readAllBytes(sorter.finish(folder.resolve("run")).file())))
        .isEqualTo(
            "0000004f0000004fcc3565dc"
                + "010005626504323205746f02318001"
                + "78".repeat(64)
                + "0000000000000000ab9a7d0f");
  }

  @Test
  void aSplitOfShortLinesFitsIntoHalfAsMuchAgain() {
    Random random = new Random(1);
    PairSorter sorter = new PairSorter(onePartition(6 << 20), null);
    byte[] line = new byte[99];
    for (int i = 0; i < (4 << 20) / 100; i++) {
      random.nextBytes(line);
      sorter.add(sink(line), sink(new byte[0]), hash -> 0);
    }
    sorter.finish(folder.resolve("run"));
    assertThat(sorter.spilledBytes()).isZero();
  }

  @Test
  void aCombinerThatSavesNothingSeesEachValueOnlyAFewTimes() {
    long[] seen = {0};
    Combiner counting =
        (key, offset, length, values, into) -> {
          for (; values.next(); seen[0]++) {
            into.value(values.array(), values.offset(), values.length());
          }
        };
    PairSorter sorter = new PairSorter(onePartition(8 << 20), counting);
    for (int i = 0; i < 100_000; i++) {
      sorter.add(sink(new byte[1]), sink(new byte[2]), hash -> 0);
    }
    sorter.finish(folder.resolve("run"));
    assertThat(seen[0]).isBetween(100_000L, 400_000L);
  }

  private SortSettings onePartition(int bufferBytes) {
    return new SortSettings(folder, 1, bufferBytes, 64, false, read -> {});
  }

  private List<String> read(List<Run> runs, int fanIn) {
    List<String> lines = new ArrayList<>();
    try (MergedSegments segments =
        new MergedSegments(runs, new SortSettings(folder, 1, 0, fanIn, false, read -> {}))) {
      while (segments.nextKey()) {
        ByteSink values = new ByteSink(1 << 30);
        appendWithoutZeros(segments.values(), values);
        addLine(lines, segments.key().toBytes(), values);
      }
    }
    return lines;
  }

  private static void addLine(List<String> lines, byte[] key, ByteSink values) {
    if (values.length() > 0) {
      lines.add(HEX.formatHex(key) + "=" + HEX.formatHex(values.toBytes()));
    }
  }

  private static void appendWithoutZeros(Values values, ByteSink to) {
    while (values.next()) {
      appendWithoutZeros(values.array(), values.offset(), values.length(), to);
    }
  }

  private static void appendWithoutZeros(byte[] bytes, int offset, int length, ByteSink to) {
    for (int i = offset; i < offset + length; i++) {
      if (bytes[i] != 0) {
        to.put(bytes[i]);
      }
    }
  }

  private static ByteSink sink(byte[] bytes) {
    ByteSink sink = new ByteSink(bytes.length);
    sink.put(bytes, 0, bytes.length);
    return sink;
  }
}
