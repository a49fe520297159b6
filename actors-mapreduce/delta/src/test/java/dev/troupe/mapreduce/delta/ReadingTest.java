package dev.troupe.mapreduce.delta;

import static dev.troupe.mapreduce.delta.Logs.ID;
import static dev.troupe.mapreduce.delta.Logs.OLDEST;
import static dev.troupe.mapreduce.delta.Logs.json;
import static dev.troupe.mapreduce.delta.Logs.metadata;
import static dev.troupe.mapreduce.delta.Logs.protocol;
import static dev.troupe.mapreduce.delta.Logs.remove;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.api.Chain;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.formats.parquet.ParquetFormat;
import dev.troupe.mapreduce.jobs.WordCount;
import dev.troupe.mapreduce.pipeline.Condition;
import dev.troupe.mapreduce.pipeline.Inputs;
import dev.troupe.mapreduce.pipeline.Ordering;
import dev.troupe.mapreduce.pipeline.Output;
import dev.troupe.mapreduce.pipeline.Pipeline;
import dev.troupe.mapreduce.task.Counters;
import dev.troupe.mapreduce.task.LocalRunner;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.Column.Kind;
import dev.troupe.mapreduce.task.table.ColumnMapping;
import dev.troupe.mapreduce.task.table.Convert;
import dev.troupe.mapreduce.task.table.PlainText;
import dev.troupe.mapreduce.task.table.RowWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Local runs read the version that the log describes. */
class ReadingTest {
  @TempDir Path folder;
  private Path table;
  private int runs;
  private Map<String, Long> counters;

  @BeforeEach
  void place() throws IOException {
    table = folder.toRealPath().resolve("t");
  }

  private Path file(String name, byte[] bytes) throws IOException {
    Files.createDirectories(table.resolve(name).getParent());
    return Files.write(table.resolve(name), bytes);
  }

  /** Writes a file with one row, and returns its action. */
  private String add(String name, long id, String partition) throws IOException {
    return Logs.add(name, Files.size(file(name, Logs.parquet(List.of(ID), id))), partition);
  }

  private Path entry(long version, String... lines) throws IOException {
    return Files.write(file(LogSegment.entryPath(version), new byte[0]), List.of(lines));
  }

  private Path run(Chain chain, String input, String... parameters) throws Exception {
    Path output = folder.resolve("out-" + runs++);
    counters =
        LocalRunner.run(chain, List.of(input), output.toString(), Logs.parameters(parameters));
    return output;
  }

  private static List<String> lines(Path output) throws IOException {
    List<String> lines = new ArrayList<>();
    try (Stream<Path> files = Files.list(output)) {
      for (Path file : files.sorted().toList()) {
        Files.readAllLines(file).forEach(line -> lines.add(line.replace('"', '\'')));
      }
    }
    return lines;
  }

  private List<String> rows(String suffix, String... parameters) throws Exception {
    String[] all =
        Stream.concat(Stream.of("output.kind=json-lines"), Stream.of(parameters))
            .toArray(String[]::new);
    return lines(run(new Convert(), table + suffix, all));
  }

  private void assertRefused(String suffix, String... words) {
    assertThatThrownBy(() -> rows(suffix)).hasMessageContainingAll(words);
  }

  @Test
  void eachVersionHasItsOwnFilesAndColumns() throws Exception {
    entry(0, OLDEST, metadata("", "", "id long"), add("a", 1, ""), add("b", 2, ""));
    entry(1, remove("a"), add("_c", 3, ""), json("{'someNewAction':{}}"));
    entry(2, metadata("", "", "note string", "id long"));
    add("uncommitted", 4, "");

    assertThat(rows("@v0")).containsExactly("{'id':1}", "{'id':2}");
    assertThat(rows("@v1")).containsExactly("{'id':3}", "{'id':2}");
    assertThat(rows("")).containsExactly("{'note':null,'id':3}", "{'note':null,'id':2}");
    assertThat(counters).doesNotContainKey(Counters.HIDDEN_FILES);
    assertThat(rows("", "input.ignore-table-log=true")).hasSize(3);
    assertRefused("@v3", "has no version 3; its newest is 2");
  }

  @Test
  void aFolderAboveATableHasOtherFilesToo() throws Exception {
    table = table.resolve("lake/shop=7");
    entry(0, OLDEST, metadata("", "", "id long"), add("a", 1, ""));
    add("stale", 2, "");
    add("../shop=8/plain", 3, "");
    table = table.getParent();

    assertThat(rows("")).containsExactlyInAnyOrder("{'id':1,'shop':7}", "{'id':3,'shop':8}");
  }

  @Test
  void pathsAreUrisAndMayBeAbsolute() throws Exception {
    long size = Files.size(file("a b+%:", Logs.parquet(List.of(ID), 1L)));
    Path outside = file("../elsewhere", Logs.parquet(List.of(ID), 2L)).normalize();
    entry(
        0,
        OLDEST,
        metadata("", "", "id long"),
        Logs.add("a%20b+%25%3A", size, ""),
        Logs.add(outside.toUri().toString(), size, ""),
        add("c", 3, ""));
    entry(1, remove("file:" + table + "/c"));

    assertThat(rows("")).containsExactlyInAnyOrder("{'id':1}", "{'id':2}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "string|'007'|'007'",
        "string|''|null",
        "integer|null|null",
        "decimal(5,2)|'1.5'|1.50",
        "boolean|'true'|true",
        "double|'1.0E10'|1.0E10",
        "binary|'\\\\u0001\\\\u00FF'|'Af8='",
        "timestamp|'2026-12-01 09:00:00'|'2026-12-01T00:00:00Z'",
        "timestamp|'2026-12-01T09:00:00.000001Z'|'2026-12-01T09:00:00.000001Z'",
        "timestamp_ntz|'2026-12-01 09:00:00.5'|'2026-12-01T09:00:00.5'"
      })
  void partitionValuesComeFromTheLog(String type, String inLog, String value) throws Exception {
    entry(0, OLDEST, metadata("'p'", "", "p " + type, "id long"), add("p=9/a", 1, "'p':" + inLog));

    assertThat(rows("", "input.partition-time-zone=Asia/Tokyo"))
        .containsExactly("{'p':" + value + ",'id':1}");
  }

  @Test
  void olderFilesGetTheTablesTypes() throws Exception {
    Column address = Column.of("address", Kind.RECORD, List.of(Column.of("zip", Kind.INT)));
    byte[] old =
        Logs.parquet(
            List.of(Column.of("N", Kind.INT), Column.of("at", Kind.DATE_TIME), address),
            1,
            LocalDateTime.of(2026, 12, 1, 9, 0),
            Map.of("zip", 5));
    file("a", old);
    String wider =
        "{'type':'struct','fields':[%s,%s]}"
            .formatted(Logs.field("zip long"), Logs.field("city string"));
    entry(
        0,
        OLDEST,
        metadata("", "", "n double", "at timestamp", "address :" + wider),
        Logs.add("a", old.length, ""));

    assertThat(rows(""))
        .containsExactly("{'n':1.0,'at':'2026-12-01T09:00:00Z','address':{'zip':5,'city':null}}");
  }

  record Sale(long id, int day, Optional<String> note) {}

  static final class SecondDay implements Pipeline {
    @Override
    public Output define(Inputs in) {
      return in.read(Sale.class).where(Sale::day, Condition.is(2)).write(OutputKind.JSON_LINES);
    }
  }

  @Test
  void aFilterSkipsByTheLogAndNotByFolders() throws Exception {
    entry(
        0,
        OLDEST,
        metadata("'day'", "", "id long", "day integer", "note string"),
        add("day=1/a", 1, "'day':'2'"),
        add("day=2/b", 2, "'day':'1'"),
        add("day=2/c", 3, "'day':null"));

    assertThat(lines(run(new SecondDay(), table.toString())))
        .containsExactly("{'id':1,'day':2,'note':null}");
    assertThat(counters).containsEntry(Counters.SKIPPED_FILES, 2L);

    entry(1, metadata("'day'", "", "day integer"));
    assertThatThrownBy(() -> run(new SecondDay(), table.toString()))
        .hasMessageContaining(table + ", column id: there is no such column");
  }

  @Test
  void aFilterOnAPartitionIgnoresTheBoundsOfAColumnOfALikeName() throws Exception {
    byte[] bytes = Logs.parquet(List.of(ID, Column.of("_day", Kind.INT)), 1L, 9);
    file("a", bytes);
    entry(
        0,
        OLDEST,
        metadata("'day'", "", "id long", "_day integer", "day integer", "note string"),
        Logs.add("a", bytes.length, "'day':'2'"));

    assertThat(lines(run(new SecondDay(), table.toString())))
        .containsExactly("{'id':1,'day':2,'note':null}");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "gs://bucket",
        "abfss://box@account",
        "hdfs://other",
        "dbfs:",
        "s3:",
        "file://other"
      })
  void aPathInAnotherStoreIsNoFileOfOurs(String store) throws Exception {
    String own = add("a", 1, "");
    String foreign = store + table + "/a";
    entry(0, OLDEST, metadata("", "", "id long"), own);
    entry(1, remove(foreign));
    entry(2, remove("a"), Logs.add(foreign, Files.size(table.resolve("a")), ""));
    entry(3, remove(foreign), Logs.withVector(own, "p", foreign, 0));

    assertThat(rows("@v1")).containsExactly("{'id':1}");
    assertRefused("@v2", foreign, "another store");
    assertRefused("@v3", foreign, "another store");
  }

  @Test
  void aFolderInATableStandsForItsPartition() throws Exception {
    entry(
        0,
        OLDEST,
        metadata("'day'", "", "id long", "day integer"),
        add("day=1/a", 1, "'day':'1'"),
        add("day=01/b", 2, "'day':'01'"),
        add("day=2/c", 3, "'day':'2'"));
    entry(1, remove("day=1/a"));

    assertThat(rows("/day=1")).containsExactly("{'id':2,'day':1}");
    assertThat(rows("@v0/day=1")).hasSize(2);
    assertThat(rows("/day=[12]")).hasSize(2);
    assertRefused("/day=1/a", "is none of its partitions");
    entry(2, add("xy/d", 4, "'day':'3'"));
    assertRefused("/day=*", "keeps files outside the folders");
  }

  @Test
  void aDamagedTableIsRefusedByTheFilesName() throws Exception {
    entry(0, OLDEST, metadata("", "", "id long"), add("a", 1, ""));
    entry(1, remove("a"), add("b", 2, ""));
    entry(3, add("c", 3, ""));
    assertRefused("", "00000000000000000002.json is missing");
    entry(2, "{\"add\":");
    assertRefused("", "00000000000000000002.json is damaged");
    Files.delete(table.resolve("a"));
    assertRefused("@v0", "version 0 of", "t/a, which is not there: a vacuum");
    file("b", new byte[3]);
    assertRefused("@v1", "t/b has 3 bytes");
  }

  /** A checkpoint's part that has one action. */
  private static byte[] part(String kind, Map<String, Object> fields) {
    List<Column> columns =
        fields.keySet().stream()
            .map(name -> Column.of(name, name.equals("size") ? Kind.LONG : Kind.STRING))
            .toList();
    return Logs.parquet(List.of(Column.of(kind, Kind.RECORD, columns)), fields);
  }

  @Test
  void aCheckpointWithSidecarsStandsForTheEntriesBeforeIt() throws Exception {
    long size = Files.size(file("a", Logs.parquet(List.of(ID), 1L)));
    file("_delta_log/_sidecars/s.parquet", part("add", Map.of("path", "a", "size", size)));
    Files.write(
        table.resolve(
            "_delta_log/"
                + LogSegment.name(5)
                + ".checkpoint.80a083e8-0000-4000-8000-000000000000.json"),
        List.of(
            protocol(3, 7, ",'readerFeatures':['v2Checkpoint']"),
            metadata("", "", "id long"),
            json("{'sidecar':{'path':'s.parquet'}}")));
    entry(6, add("b", 2, ""));
    file(
        "_delta_log/" + LogSegment.name(6) + ".checkpoint.0000000001.0000000002.parquet",
        part("remove", Map.of("path", "a")));

    assertThat(rows("")).containsExactly("{'id':1}", "{'id':2}");
    assertRefused("@v4", "version 5 is the next that can");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "3|'variantType','timestampNtz'|``|need variantType, which",
        "3|'somethingNew'|``|somethingNew",
        "2|``|'delta.columnMapping.mode':'other'|columnMapping mode other",
        "4|``|``|reader version 4"
      })
  void aFeatureThatWeLackIsRefusedByName(
      int reader, String features, String properties, String name) throws Exception {
    entry(0, protocol(2, 5, ""), metadata("", "", "id long"), add("a", 1, ""));
    entry(
        1,
        protocol(reader, 7, ",'readerFeatures':[" + features + "]"),
        metadata("", properties, "id long"));

    assertRefused("", name);
    assertThat(rows("@v0")).hasSize(1);
  }

  @Test
  void aJobOnTextIsRefused() throws Exception {
    entry(0, OLDEST, metadata("", "", "id long"));

    assertThatThrownBy(
            () ->
                run(
                    steps -> steps.run(new WordCount(), steps.inputs(), Map.of()),
                    table.toString()))
        .hasMessageContaining("input.kind=table");
  }

  @Test
  void anEmptyTableGivesNoRows() throws Exception {
    entry(0, OLDEST, metadata("", "", "id long", "day integer"));

    assertThat(lines(run(new SecondDay(), table.toString()))).isEmpty();
    assertThat(lines(run(new Convert(), table.toString(), "output.kind=csv"))).isEmpty();
  }

  @Test
  void aLocalRunWritesANewTable() throws Exception {
    Path csv = Files.writeString(folder.resolve("in.csv"), "day,id\n2026-12-01,1\n,2\n");

    table = run(new Convert(), csv.toString(), "output.kind=delta", "output.folders-by=day");

    assertThat(rows("@v0")).containsExactly("{'day':'2026-12-01','id':1}", "{'day':null,'id':2}");
    Path other = Files.writeString(folder.resolve("other.csv"), "id\n3\n");
    assertThat(
            lines(
                run(
                    new Convert(),
                    other.toString(),
                    "output.kind=csv",
                    "output.types-like=" + table)))
        .containsExactly("day,id", ",3");
  }

  private static final String NEWEST =
      protocol(3, 7, ",'readerFeatures':['deletionVectors','columnMapping']");

  /** Writes a file with these rows, as a job would for a table with this mapping. */
  private String add(
      String name,
      ColumnMapping mapping,
      List<Column> columns,
      Stream<Object[]> rows,
      String partition)
      throws IOException {
    JobSpec job =
        JobBuilder.describe(
            new WordCount(),
            List.of("/in"),
            "/out",
            Map.of(
                "output.kind", "delta", ColumnMapping.OF_OUTPUT, PlainText.json(mapping.toPlain())),
            Optional.empty());
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (RowWriter out = new ParquetFormat().writer(job, columns, bytes)) {
      for (Object[] row : rows.toList()) {
        out.write(row);
      }
    }
    return Logs.add(name, Files.size(file(name, bytes.toByteArray())), partition);
  }

  private String addIds(String name, int count, String partition) throws IOException {
    return add(
        name,
        ColumnMapping.NONE,
        List.of(ID),
        LongStream.range(0, count).mapToObj(id -> new Object[] {id}),
        partition);
  }

  private static byte[] vectorFile(byte[] bitmap) {
    CRC32 sum = new CRC32();
    sum.update(bitmap);
    return ByteBuffer.allocate(bitmap.length + 9)
        .put((byte) 1)
        .putInt(bitmap.length)
        .put(bitmap)
        .putInt((int) sum.getValue())
        .array();
  }

  @Test
  void eachVersionLacksTheRowsOfItsOwnVectors() throws Exception {
    String whole = addIds("a", 4, "");
    String id = "ab" + Logs.z85(ByteBuffer.allocate(16).putLong(1).putLong(2).array());
    Path vector =
        file(
            "ab/deletion_vector_00000000-0000-0001-0000-000000000002.bin",
            vectorFile(Logs.bitmap(0, 1, 3)));
    entry(0, NEWEST, metadata("", "", "id long"), whole);
    entry(1, Logs.without(whole, 1), remove("a"));
    entry(2, Logs.withVector(whole, "u", id, 0, 1, 3), Logs.without(remove("a"), 1));
    entry(
        3,
        Logs.withVector(whole, "p", vector.toUri().toString(), 0, 1, 3),
        Logs.withVector(remove("a"), "u", id, 0, 1, 3));

    assertThat(rows("@v0")).hasSize(4);
    assertThat(rows("@v1")).containsExactly("{'id':0}", "{'id':2}", "{'id':3}");
    assertThat(rows("@v2")).isEqualTo(rows("")).containsExactly("{'id':2}");
    assertThatThrownBy(
            () ->
                LocalRunner.run(
                    new Convert(),
                    List.of(table + "@v0", table + "@v1"),
                    folder + "/both",
                    Map.of("output.kind", "csv")))
        .hasMessageContaining("different columns or deleted rows");
    byte[] damaged = Files.readAllBytes(vector);
    damaged[damaged.length - 6]++;
    Files.write(vector, damaged);
    assertRefused("", vector + " is damaged");
    Files.delete(vector);
    assertRefused("", "is not there: a vacuum");
  }

  @Test
  void recordsLackDeletedRowsAcrossBatches() throws Exception {
    for (int seed = 0; seed < 3; seed++) {
      int[] gone = new Random(seed).ints(400, 0, 1_500).distinct().sorted().toArray();
      entry(
          0,
          NEWEST,
          metadata("'day'", "", "id long", "day integer"),
          Logs.without(addIds("a", 1_500, "'day':'2'"), gone));

      assertThat(lines(run(new SecondDay(), table.toString())))
          .isEqualTo(
              IntStream.range(0, 1_500)
                  .filter(id -> Arrays.binarySearch(gone, id) < 0)
                  .mapToObj("{'id':%s,'day':2,'note':null}"::formatted)
                  .toList());
    }
  }

  private static String struct(String... fields) {
    return Stream.of(fields)
        .map(Logs::field)
        .collect(Collectors.joining(",", "{'type':'struct','fields':[", "]}"));
  }

  private ColumnMapping mappingOf(String metadata) {
    Snapshot snapshot = new Snapshot(table.toString(), false);
    LogFiles.parse(".json", (NEWEST + "\n" + metadata).getBytes(UTF_8), snapshot::apply);
    return snapshot.reached(0).mapping();
  }

  @ParameterizedTest
  @ValueSource(strings = {"name", "id"})
  void columnsKeepTheirValuesThroughRenamesAndDrops(String mode) throws Exception {
    String property = "'delta.columnMapping.mode':'" + mode + "'";
    // A table that goes by ids need not agree with its files on the stored names.
    String prefix = mode.equals("id") ? "other-" : "";
    String first =
        metadata(
            "'p'",
            property,
            Logs.mapped("p", "integer", "c0", 0),
            Logs.mapped("a", "long", "c1", 1),
            Logs.mapped("b", "long", "c2", 2),
            Logs.mapped(
                "l",
                "{'type':'array','elementType':%s}"
                    .formatted(
                        struct(
                            Logs.mapped("x", "long", "c4", 4), Logs.mapped("y", "long", "c5", 5))),
                "c3",
                3),
            Logs.mapped("s", struct(Logs.mapped("z", "long", "c7", 7)), "c6", 6));
    String second =
        metadata(
            "'q'",
            property,
            Logs.mapped("q", "integer", "c0", 0),
            Logs.mapped("b", "long", prefix + "c1", 1),
            Logs.mapped("a", "long", "c8", 8),
            Logs.mapped(
                "m",
                "{'type':'array','elementType':%s}"
                    .formatted(struct(Logs.mapped("x", "long", prefix + "c5", 5))),
                "c3",
                3),
            Logs.mapped("s", struct(Logs.mapped("z", "long", "c9", 9)), "c6", 6));
    List<Column> columns =
        List.of(
            Column.of("a", Kind.LONG),
            Column.of("b", Kind.LONG),
            Column.of(
                "l",
                Kind.LIST,
                List.of(
                    Column.of(
                        "element",
                        Kind.RECORD,
                        List.of(Column.of("x", Kind.LONG), Column.of("y", Kind.LONG))))),
            Column.of("s", Kind.RECORD, List.of(Column.of("z", Kind.LONG))));
    Object[][] rows = {{1L, 2L, List.of(Map.of("x", 3L, "y", 4L)), Map.of("z", 5L)}, new Object[4]};
    entry(0, NEWEST, first, add("p=7/f", mappingOf(first), columns, Stream.of(rows), "'c0':'7'"));
    entry(1, second);

    assertThat(rows("@v0"))
        .containsExactly(
            "{'p':7,'a':1,'b':2,'l':[{'x':3,'y':4}],'s':{'z':5}}",
            "{'p':7,'a':null,'b':null,'l':null,'s':null}");
    assertThat(rows(""))
        .containsExactly(
            "{'q':7,'b':1,'a':null,'m':[{'x':4}],'s':{'z':null}}",
            "{'q':7,'b':null,'a':null,'m':null,'s':null}");
    assertRefused("/p=7", "none of its partitions");
  }

  @Test
  void aFilterSkipsByTheBoundsOfTheRenamedColumn() throws Exception {
    String before =
        metadata(
            "",
            "'delta.columnMapping.mode':'name'",
            Logs.mapped("day", "long", "day", 1),
            Logs.mapped("id", "integer", "id", 2));
    List<Column> columns = List.of(Column.of("day", Kind.LONG), Column.of("id", Kind.INT));
    entry(
        0,
        NEWEST,
        before,
        add("a", mappingOf(before), columns, Stream.<Object[]>of(new Object[] {9L, 2}), ""),
        add("b", mappingOf(before), columns, Stream.<Object[]>of(new Object[] {2L, 8}), ""));
    entry(
        1,
        metadata(
            "",
            "'delta.columnMapping.mode':'name'",
            Logs.mapped("id", "long", "day", 1),
            Logs.mapped("day", "integer", "id", 2)));

    assertThat(lines(run(new SecondDay(), table.toString())))
        .containsExactly("{'id':9,'day':2,'note':null}");
    assertThat(counters).containsEntry(Counters.SKIPPED_ROW_GROUPS, 1L);
  }

  static final class SortedSales implements Pipeline {
    @Override
    public Output define(Inputs in) {
      return in.read(Sale.class).sort(Ordering.ascending(Sale::id)).write(OutputKind.JSON_LINES);
    }
  }

  @Test
  void aSortSamplesTheColumnsByTheirStoredNames() throws Exception {
    String metadata =
        metadata(
            "",
            "'delta.columnMapping.mode':'name'",
            Logs.mapped("id", "long", "c1", 1),
            Logs.mapped("day", "integer", "c2", 2));
    List<Column> columns = List.of(ID, Column.of("day", Kind.INT));
    long[] ids = new Random(1).longs(20_000).toArray();
    Stream<Object[]> rows = LongStream.of(ids).mapToObj(id -> new Object[] {id, 2});
    entry(0, NEWEST, metadata, add("a", mappingOf(metadata), columns, rows, ""));

    Path output = run(new SortedSales(), table.toString(), "job.reducers=2");

    assertThat(lines(output))
        .isEqualTo(
            LongStream.of(ids)
                .sorted()
                .mapToObj("{'id':%s,'day':2,'note':null}"::formatted)
                .toList());
    try (Stream<Path> parts = Files.list(output)) {
      assertThat(parts.filter(part -> part.toFile().length() > 0)).hasSize(2);
    }
  }

  @Test
  void aFileWithoutIdsIsRefusedWhereTheTableGoesByThem() throws Exception {
    entry(
        0,
        NEWEST,
        metadata("", "'delta.columnMapping.mode':'id'", Logs.mapped("id", "long", "id", 1)),
        add("a", 1, ""));

    assertRefused("", "t/a", "lack the ids");
  }
}
