package dev.troupe.mapreduce.delta;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JsonValue;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.logged.LoggedFile;
import dev.troupe.mapreduce.task.logged.LoggedFiles;
import dev.troupe.mapreduce.task.logged.Partitions;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.Column.Kind;
import dev.troupe.mapreduce.task.table.ColumnMapping;
import dev.troupe.mapreduce.task.table.FolderColumns;
import dev.troupe.mapreduce.task.table.PlainText;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Seeded paths, values and schemas come back from the log, and damage to it is named. */
class RandomLogsTest {
  private static final List<String> LETTERS =
      List.of("a", "0", " ", "+", "%", "%41", ":", "=", "?", "#", "\"", "\\", "ä", "😀", "\n");

  private static final List<Column> SCALARS =
      List.of(
          Column.of("int", Kind.INT),
          Column.of("long", Kind.LONG),
          Column.decimal("decimal", 20, 3),
          Column.of("float", Kind.FLOAT),
          Column.of("double", Kind.DOUBLE),
          Column.of("boolean", Kind.BOOLEAN),
          Column.of("string", Kind.STRING),
          Column.of("date", Kind.DATE),
          Column.of("local", Kind.DATE_TIME),
          Column.of("instant", Kind.INSTANT));

  static LongStream seeds() {
    return LongStream.range(0, 10);
  }

  private static String text(Random random) {
    return random
        .ints(1 + random.nextInt(6), 0, LETTERS.size())
        .mapToObj(LETTERS::get)
        .collect(Collectors.joining());
  }

  private static Object value(Kind kind, Random random) {
    Instant time = Instant.EPOCH.plus(random.nextLong() % (1L << 55), ChronoUnit.MICROS);
    return switch (kind) {
      case INT -> random.nextInt();
      case LONG -> random.nextLong();
      case DECIMAL -> BigDecimal.valueOf(random.nextInt(99) * 100L - 500, 3);
      case FLOAT -> Float.intBitsToFloat(random.nextInt());
      case DOUBLE ->
          random.nextInt(9) == 0 ? Double.NaN : Double.longBitsToDouble(random.nextLong());
      case BOOLEAN -> random.nextBoolean();
      case DATE -> LocalDate.ofInstant(time, ZoneOffset.UTC);
      case DATE_TIME -> LocalDateTime.ofInstant(time, ZoneOffset.UTC);
      case INSTANT -> time;
      default -> text(random);
    };
  }

  private static Column column(String name, int depth, Random random) {
    return switch (depth == 0 ? 0 : random.nextInt(4)) {
      case 0 -> SCALARS.get(random.nextInt(SCALARS.size())).with(name, true);
      case 1 -> Column.of(name, Kind.LIST, List.of(column("element", depth - 1, random)));
      case 2 ->
          Column.of(
              name,
              Kind.MAP,
              List.of(column("key", 0, random), column("value", depth - 1, random)));
      default -> Column.of(name, Kind.RECORD, columns(depth - 1, random));
    };
  }

  private static List<Column> columns(int depth, Random random) {
    return IntStream.rangeClosed(0, random.nextInt(3))
        .mapToObj(i -> column(text(random) + i, depth, random))
        .toList();
  }

  private static byte[] firstEntry(List<Column> columns, String partitions, String... more) {
    String schema = PlainText.json(PlainText.json(Schema.of(columns).fields()));
    String metadata =
        Logs.json(
                "{'metaData':{'format':{'provider':'parquet'},'partitionColumns':[%s],'schemaString':%s}}")
            .formatted(partitions, schema);
    return String.join("\n", Logs.OLDEST, metadata, String.join("\n", more)).getBytes(UTF_8);
  }

  private static Snapshot replayed(byte[] entry) {
    Snapshot table = Snapshot.none("/t");
    LogFiles.parse("/t/0.json", entry, table::apply);
    return table.reached(0);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aPathIsAUriThatComesBack(long seed) {
    Random random = new Random(seed);
    for (int i = 0; i < 100; i++) {
      String path = text(random) + "/" + text(random);
      String uri = FilePaths.encoded(path);
      assertThat(URI.create(uri).getPath()).isEqualTo(path);
      assertThat(List.of(uri, "/t/" + uri, "s3a://t/" + uri, "webhdfs://node:1/t/" + uri))
          .allSatisfy(one -> assertThat(FilePaths.resolved("/t", one)).isEqualTo("/t/" + path));
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aSchemaComesBack(long seed) {
    Random random = new Random(seed);
    for (int i = 0; i < 20; i++) {
      List<Column> columns = columns(3, random);
      Snapshot table = replayed(firstEntry(columns, ""));
      assertThat(table.shape().columns()).isEqualTo(columns);
      assertThat(SchemaRules.merged(table.schema(), Schema.of(columns), false))
          .isEqualTo(table.schema());
    }
  }

  /** From a row to its folder's name, the log, the side file, and so to a task. */
  @ParameterizedTest
  @MethodSource("seeds")
  void partitionValuesComeBack(long seed, @TempDir Path folder) throws Exception {
    Random random = new Random(seed);
    String names =
        SCALARS.stream().map(one -> '"' + one.name() + '"').collect(Collectors.joining(","));
    Snapshot table = replayed(firstEntry(SCALARS, names));
    PartitionValues log = new PartitionValues(table, new Parameters(Map.of()));
    SortedMap<String, LoggedFile> files = new TreeMap<>();
    for (int i = random.nextInt(40); i >= 0; i--) {
      Map<String, Object> row = new HashMap<>();
      Map<String, Object> named = new HashMap<>();
      for (Column column : SCALARS) {
        row.put(column.name(), random.nextInt(9) == 0 ? null : value(column.kind(), random));
        String name =
            FolderColumns.nameForUrls(column.name(), row.get(column.name()), seed % 2 == 0);
        assertThat(name).matches("[\\w.~%=-]+");
        named.put(
            column.name(),
            Partitions.value(FolderColumns.of(name + "/").get(column.name()), column));
      }
      Object texts =
          JsonValue.parse(
                  PlainText.json(PartitionValues.texts(table.shape(), table.mapping(), named)))
              .plain();
      assertThat(log.of(Action.of("partitionValues", texts))).isEqualTo(row);
      files.put(
          text(random), new LoggedFile("/t", SCALARS, row, ColumnMapping.NONE, Optional.empty()));
    }
    Path side = Files.write(folder.resolve("side"), LoggedFiles.bytes(files));
    Parameters task = new Parameters(Map.of(LoggedFiles.PARAMETER, side.toString()));
    files.forEach((path, file) -> assertThat(LoggedFiles.find(task, path)).contains(file));
    assertThat(LoggedFiles.find(task, "b")).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void damageIsRefusedByTheTablesName(long seed) {
    Random random = new Random(seed);
    int refused = 0;
    for (int i = 0; i < 200; i++) {
      byte[] entry = firstEntry(columns(2, random), "", Logs.add("a", 1, ""), Logs.remove("a"));
      entry[random.nextInt(entry.length)] = (byte) "x1\"{}[]:,".charAt(random.nextInt(9));
      try {
        replayed(entry);
      } catch (InvalidJobException e) {
        assertThat(e).hasMessageContaining("/t");
        refused++;
      }
    }
    assertThat(refused).isGreaterThan(100);
  }

  @Test
  void z85GivesBackAnyBytesAndRefusesOtherText() {
    assertThat(DeletionVectors.decoded("HelloWorld")).asHexString().isEqualTo("864FD26FB559F75B");
    for (int seed = 0; seed < 200; seed++) {
      Random random = new Random(seed);
      byte[] bytes = new byte[4 * random.nextInt(9)];
      random.nextBytes(bytes);
      String text = Logs.z85(bytes);
      assertThat(DeletionVectors.decoded(text)).isEqualTo(bytes);
      for (String rest : List.of("0", "0000~", "#####")) {
        assertThatThrownBy(() -> DeletionVectors.decoded(text + rest)).hasMessageContaining("Z85");
      }
    }
  }
}
