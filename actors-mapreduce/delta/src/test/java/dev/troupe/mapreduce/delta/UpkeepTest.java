package dev.troupe.mapreduce.delta;

import static dev.troupe.mapreduce.delta.Logs.OLDEST;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.api.Chain;
import dev.troupe.mapreduce.cluster.MapReduceNode;
import dev.troupe.mapreduce.commit.TableCommit;
import dev.troupe.mapreduce.commit.TableState;
import dev.troupe.mapreduce.commit.TableWrite;
import dev.troupe.mapreduce.storage.GfsJobFiles;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.task.files.FileTree;
import dev.troupe.mapreduce.task.logged.LogSource;
import dev.troupe.mapreduce.task.logged.LoggedInput;
import dev.troupe.mapreduce.task.rows.TableHead;
import dev.troupe.mapreduce.task.table.BinaryFormat;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.Convert;
import dev.troupe.mapreduce.task.table.FolderColumns;
import dev.troupe.mapreduce.task.table.PlainText;
import dev.troupe.mapreduce.task.table.TypeNotes;
import dev.troupe.mapreduce.upkeep.RecordSource;
import dev.troupe.mapreduce.upkeep.TableChange;
import dev.troupe.mapreduce.upkeep.TableChange.Result;
import dev.troupe.mapreduce.upkeep.TableLog;
import dev.troupe.mapreduce.upkeep.Tables;
import dev.troupe.testing.LoneNode;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tables of both kinds are changed in place, restored and vacuumed, beside a second writer. */
@Tag("slow")
@Tag("cluster")
class UpkeepTest {
  private static final AtomicInteger numbers = new AtomicInteger();
  private static final DeltaLog LOG = new DeltaLog();

  private static TroupeCluster cluster;
  private static MapReduceNode jobs;
  private static JobFiles files;
  private static Tables tables;

  private final String table = "/t" + numbers.incrementAndGet();

  @BeforeAll
  static void start() {
    cluster = TroupeCluster.ofVoters(1).config(LoneNode.SETTINGS).with(MapReduceNode::get).start();
    jobs = cluster.on("n1", MapReduceNode::get);
    files = cluster.on("n1", system -> new GfsJobFiles(GfsNode.get(system).client(), system));
    tables = new Tables(files);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static <T> T await(CompletionStage<T> stage) {
    return Tables.await(stage);
  }

  /** Lines end with a semicolon. */
  private static String csv(String rows) {
    String path = "/in/" + numbers.incrementAndGet();
    await(files.write(path, rows.replace(';', '\n').getBytes(UTF_8)));
    return path;
  }

  private JobStatus run(Chain chain, List<String> inputs, Map<String, String> parameters) {
    JobStatus ended = await(jobs.run(chain, inputs, table, parameters));
    if (!ended.error().isEmpty()) {
      throw new IllegalStateException(ended.error());
    }
    return ended;
  }

  private Result run(TableChange change) {
    run(change, change.inputs(), change.parameters(Map.of()));
    return change.result();
  }

  private TableChange delete(String column, String... values) {
    return TableChange.delete(
        files,
        tables.open(table),
        Stream.of(values).map(value -> column + "=" + value).toList(),
        false);
  }

  private TableChange upsert(String rows) {
    return TableChange.upsert(files, tables.open(table), List.of(csv(rows)), List.of("id"));
  }

  private Optional<TableChange> compact() {
    return TableChange.compact(files, tables.open(table));
  }

  /** The values of each row, in the order of the columns' names. */
  private List<String> rows() throws IOException {
    LoggedInput input = await(LoggedInput.of(LogSource.of(files), List.of(table), Map.of()));
    List<String> rows = new ArrayList<>();
    for (FileTree.Entry file : input.listing().files()) {
      FileEnd bytes = new FileEnd(await(LogSource.of(files).read(file)), file.length());
      TableHead.of(
              file.path(),
              bytes,
              Optional.ofNullable(input.logged().get(file.path())),
              Map.of(),
              99)
          .rows()
          .forEach(
              row ->
                  rows.add(
                      new TreeMap<>(row)
                          .values().stream().map(PlainText::of).collect(Collectors.joining(" "))));
    }
    return rows.stream().sorted().toList();
  }

  private void entry(long version, String... lines) {
    await(
        files.write(
            table + "/" + LogSegment.entryPath(version), String.join("\n", lines).getBytes(UTF_8)));
  }

  private void create(String properties) {
    entry(0, OLDEST, Logs.metadata("'app'", properties, "app string", "id long"));
  }

  /** Another program adds a file with one row, and returns its action. */
  private String file(String name, long id) {
    byte[] bytes = Logs.parquet(List.of(Logs.ID), id);
    await(files.write(table + "/" + name, bytes));
    return Logs.add(name, bytes.length, "'app':'" + FolderColumns.of(name).get("app") + "'");
  }

  private void append(String kind, String name, long id) {
    String action = file(name, id);
    if (kind.equals("delta")) {
      entry(tables.open(table).version().orElseThrow() + 1, action);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"parquet", "delta"})
  void eachChangeRewritesOnlyItsFilesAndKeepsTheRest(String kind) throws IOException {
    Map<String, String> load =
        Logs.parameters(
            "output.kind=" + kind,
            "output.folders-by=app",
            "output.type.total=decimal(9,2)",
            "output.type.app=string");
    run(new Convert(), List.of(csv("id,total,app;1,1.5,1.1;2,,1.1;3,3,1.10;4,4,007")), load);
    TableState before = tables.open(table);

    assertThat(run(delete("total", "1.50", "9"))).isEqualTo(new Result(0, 1, 1, 1));
    assertThat(run(upsert("app,id,total;007,3,30;007,5,5"))).isEqualTo(new Result(2, 1, 1, 0));
    assertThat(tables.open(table).files()).containsOnlyOnce(before.files().get(0));
    assertThat(run(compact().orElseThrow())).isEqualTo(new Result(0, 0, 2, 1));

    assertThat(rows()).containsExactly("007 3 30.00", "007 4 4.00", "007 5 5.00", "1.1 2 null");
    assertThat(compact()).isEmpty();
    Tables.Description after = tables.describe(table + "/");
    assertThat(after.table().shape()).isEqualTo(before.shape());
    assertThat(List.of(after.rows().orElseThrow(), after.folders())).containsExactly(4L, 2L);
    assertThat(RecordSource.of("/shop/sales", after.columns()).replaceAll("\\s+", " "))
        .isEqualTo(
            "record Sales( long id, @Decimal(precision = 9, scale = 2) Optional<BigDecimal> total, String app) {}");
    if (kind.equals("delta")) {
      assertThat(LOG.history(LogSource.of(files), table, 3))
          .map(
              one ->
                  one.operation()
                      + " "
                      + one.rows().orElseThrow()
                      + " "
                      + one.change().orElseThrow())
          .containsExactly("OPTIMIZE 4 0", "MERGE 4 1", "DELETE 3 -1");
      assertThat(LOG.history(LogSource.of(files), table, 1).get(0).user())
          .contains("(administrator)");
    }
  }

  private long deleteWhere(String... conditions) {
    return run(TableChange.delete(files, tables.open(table), List.of(conditions), false))
        .rowsRemoved();
  }

  @ParameterizedTest
  @ValueSource(strings = {"parquet", "delta"})
  void aTableKeepsItsTypesAndFoldersWhenRangesTakeAllItsRows(String kind) throws IOException {
    run(
        new Convert(),
        List.of(csv("id,total,app;1,9,1.1;2,,1.1;3,10.5,1.10;4,4,")),
        Logs.parameters(
            "output.kind=" + kind,
            "output.folders-by=app",
            "output.type.total=decimal(9,2)",
            "output.type.app=string"));
    TableState before = tables.open(table);

    assertThat(deleteWhere("total>4", "total<10", "app!=1.10")).isEqualTo(1);
    assertThat(deleteWhere("app is null", "app=1.10")).isEqualTo(2);
    assertThat(deleteWhere("total is null")).isEqualTo(1);

    assertThat(tables.open(table).shape()).isEqualTo(before.shape());
    run(upsert("id,total,app;5,5,2.50"));
    assertThat(rows()).containsExactly("2.50 5 5.00");
    assertThat(tables.open(table).files()).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"parquet", "delta"})
  void aSecondWritersRowsAreNeverLost(String kind) throws IOException {
    if (kind.equals("delta")) {
      create("");
    }
    append(kind, "app=a-b/1.parquet", 1);
    append(kind, "app=a-b/2.parquet", 2);
    append(kind, "app=c/3.parquet", 3);
    TableChange compaction = compact().orElseThrow();
    TableChange twin = compact().orElseThrow();
    TableChange ofOtherFolder = delete("app", "c");
    TableChange ofAll = delete("id", "3");
    append(kind, "app=a-b/4.parquet", 4);

    assertThatThrownBy(() -> run(ofAll)).hasMessageContaining("another writer has added files");
    run(compaction);
    run(ofOtherFolder);
    assertThatThrownBy(() -> run(twin)).hasMessageContaining("another writer has replaced files");

    assertThat(rows()).containsExactly("a-b 1", "a-b 2", "a-b 4");
    assertThat(tables.open(table).files()).hasSize(2);
  }

  @Test
  void aDeletionTellsAPartitionFromAColumnOfALikeName() throws IOException {
    entry(
        0,
        OLDEST,
        Logs.metadata("'_id'", "", "_id long", "id long"),
        file("app=7/1.parquet", 1).replace("\"app\"", "\"_id\""),
        file("app=8/2.parquet", 7).replace("\"app\"", "\"_id\""));

    assertThat(run(delete("_id", "7"))).isEqualTo(new Result(0, 1, 1, 0));

    assertThat(rows()).containsExactly("8 7");
  }

  @Test
  void aCompactionKeepsTheTextsOfAPartition() {
    String time = "2026-12-01 09:00:00";
    entry(
        0,
        OLDEST,
        Logs.metadata("'app'", "", "app timestamp", "id long"),
        file("app=x/1.parquet", 1).replace("\"x\"", '"' + time + '"'),
        file("app=x/2.parquet", 2).replace("\"x\"", '"' + time + '"'));

    run(compact().orElseThrow());

    LogFiles log = new LogFiles(LogSource.of(files), table);
    assertThat(await(log.list().thenCompose(log::newest)).files())
        .map(file -> file.object("partitionValues").text("app"))
        .containsExactly(time);
  }

  @Test
  void aTimeWithoutAZoneJoinsOneInUtcOnlyByTheUsersWord() {
    String local = "\"2026-12-01 09:00:00\"";
    String inUtc = "\"2026-12-01T09:00:00Z\"";
    entry(
        0,
        OLDEST,
        Logs.metadata("'app'", "", "app timestamp", "id long"),
        file("app=x/1.parquet", 1).replace("\"x\"", local),
        file("app=x/2.parquet", 2).replace("\"x\"", inUtc));
    assertThat(compact()).isEmpty();
    entry(
        1,
        file("app=x/3.parquet", 3).replace("\"x\"", local),
        file("app=x/4.parquet", 4).replace("\"x\"", inUtc));

    assertThatThrownBy(() -> run(compact().orElseThrow()))
        .hasMessageContaining(PartitionValues.ZONE);
    assertThatThrownBy(() -> run(delete("id", "1", "2")))
        .hasMessageContaining(PartitionValues.ZONE);
    TableChange inTokyo = compact().orElseThrow();
    run(inTokyo, inTokyo.inputs(), inTokyo.parameters(Map.of(PartitionValues.ZONE, "Asia/Tokyo")));

    assertThat(tables.open(table).files())
        .map(file -> file.rows().orElseThrow())
        .containsExactly(2L, 2L);
    assertThat(compact()).isEmpty();
  }

  @Test
  void aKeyThatAFileSpellsOrTypesOtherwiseIsRefusedAndNotMissed() {
    Column text = Column.of("id", Column.Kind.STRING);
    Column like = Column.of("_id", Column.Kind.STRING);
    List<Column> both = List.of(text, like);
    await(files.write(table + "/a.parquet", Logs.parquet(List.of(like), "17")));
    await(files.write(table + "/b.parquet", Logs.parquet(List.of(text), "1")));

    assertThatThrownBy(() -> run(delete("id", "17")))
        .hasMessageContainingAll("a.parquet", "'_id' instead");
    assertThatThrownBy(() -> run(upsert("id;17")))
        .hasMessageContainingAll("a.parquet", "'_id' instead");
    await(files.write(table + "/c.parquet", Logs.parquet(both, "2", "3")));
    assertThat(run(delete("id", "17")).rowsRemoved()).isZero();

    await(
        files.write(
            table + "/d.parquet",
            Logs.parquet(List.of(Column.of("id", Column.Kind.DOUBLE)), 17.0)));
    await(files.write(table + "/e.parquet", Logs.parquet(both, "4", "5")));
    assertThatThrownBy(() -> run(delete("id", "17")))
        .hasMessageContaining("d.parquet stores the column id as Double");
  }

  @Test
  void aKeyThatTheFoldersSpellOtherwiseIsRefusedAndNotMissed() {
    await(
        files.write(
            table + "/id=01/day=a/1.parquet",
            Logs.parquet(List.of(Column.of("n", Column.Kind.LONG)), 1L)));

    assertThatThrownBy(() -> delete("id", "1")).hasMessageContaining("id=01 and not 1");
    assertThatThrownBy(() -> run(upsert("n,id,day;2,1,b"))).hasMessageContaining("id=01 and not 1");
    assertThat(run(upsert("n,id,day;2,01,b"))).isEqualTo(new Result(1, 1, 1, 0));
  }

  @Test
  void aKeyDoesNotRunAgainAfterARestoreToAVersionWhoseEntryIsGone() throws IOException {
    create("'delta.checkpointInterval':'2'");
    List<String> night = List.of(csv("app,id;a,1"));
    Map<String, String> keyed =
        Map.of("output.kind", "delta", "output.mode", "append", "job.key", "night" + table);
    run(new Convert(), night, keyed);
    restore(0);
    run(new Convert(), night, keyed);
    restore(1);
    await(files.delete(table + "/" + LogSegment.entryPath(0)));
    await(files.delete(table + "/" + LogSegment.entryPath(1)));

    assertThatThrownBy(() -> run(new Convert(), night, keyed)).hasMessageContaining("new key");
    assertThat(rows()).containsExactly("a 1");
  }

  @Test
  void oneCompactionMergesAPartitionThatLiesInSeveralFolders() {
    create("");
    entry(
        1,
        file("p/app=a/1.parquet", 1),
        file("q/app=b/2.parquet", 2),
        file("r/app=a/3.parquet", 3),
        file("s/app=b/4.parquet", 4));

    assertThat(run(compact().orElseThrow())).isEqualTo(new Result(0, 0, 4, 2));
  }

  @Test
  void aCompactionKeepsTheKeysOfAPlainTable() {
    TableWrite write =
        new TableWrite(
            table,
            "/runs" + table,
            List.of("/in"),
            Map.of("output.mode", "append", "job.key", "monday"),
            Optional.empty());
    TableCommit commit = new TableCommit(files, write);
    await(files.write(write.folder() + "/begun", await(commit.begin()).bytes()));
    await(
        files.write(
            write.folder() + "/staged/part-m-00000.parquet", Logs.parquet(List.of(Logs.ID), 1L)));
    await(commit.commit(write.folder() + "/begun", write.folder() + "/staged"));
    file("other.parquet", 2);

    run(compact().orElseThrow());

    assertThat(await(commit.begin()).isRepeat()).isTrue();
  }

  /** Begins a run without rows, and returns its commit. */
  private Supplier<Map<String, Long>> emptying(String kind, String condition) {
    TableWrite write =
        new TableWrite(
            table,
            "/runs/" + numbers.incrementAndGet(),
            List.of("/in"),
            Map.of(
                "output.kind", kind, "output.mode", "replace-folders", "output.where", condition),
            Optional.empty());
    TableCommit commit = new TableCommit(files, write);
    await(files.write(write.folder() + "/begun", await(commit.begin()).bytes()));
    await(files.makeFolder(write.folder() + "/staged"));
    return () -> await(commit.commit(write.folder() + "/begun", write.folder() + "/staged"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"parquet", "delta"})
  void aRangeTakesNoFolderThatAnotherWriterHasAddedToIt(String kind) throws IOException {
    if (kind.equals("delta")) {
      create("");
    }
    append(kind, "app=a/1.parquet", 1);
    Supplier<Map<String, Long>> wide = emptying(kind, "app<=b");
    Supplier<Map<String, Long>> narrow = emptying(kind, "app<b");
    append(kind, "app=b/2.parquet", 2);

    assertThatThrownBy(wide::get).hasMessageContaining("since this run began");
    assertThat(narrow.get())
        .containsEntry("folders replaced in the table", 1L)
        .isEqualTo(narrow.get());
    assertThat(rows()).containsExactly("b 2");
  }

  @Test
  void anUpsertFindsItsKeysThroughAMappingAndVectors() throws IOException {
    String features = "['columnMapping','deletionVectors']";
    entry(
        0,
        Logs.protocol(3, 7, ",'readerFeatures':%s,'writerFeatures':%<s".formatted(features)),
        Logs.metadata(
            "",
            "'delta.columnMapping.mode':'name'",
            Logs.mapped("id", "long", "c1", 1),
            Logs.mapped("n", "long", "id", 2)));
    run(
        new Convert(),
        List.of(csv("id,n;1,2;2,3;3,1")),
        Map.of("output.kind", "delta", "output.mode", "append"));
    LogFiles log = new LogFiles(LogSource.of(files), table);
    Action file = await(log.list().thenCompose(log::newest)).files().iterator().next();
    entry(
        2,
        Logs.remove(file.text("path")),
        Logs.without(PlainText.json(Map.of("add", file.fields())), 0));

    assertThat(run(upsert("id,n;1,7;2,8"))).isEqualTo(new Result(2, 1, 1, 1));

    assertThat(rows()).containsExactly("1 7", "2 8", "3 1");
    restore(2);
    assertThat(rows()).containsExactly("2 3", "3 1");
  }

  @Test
  void anUpsertPassesOverASpreadsheetsEmptyRows() throws IOException {
    create("");
    append("delta", "app=a/1.parquet", 1);

    assertThat(run(upsert("app,id;a,1;,;b,2;,")).rowsAdded()).isEqualTo(2);

    assertThat(rows()).containsExactly("a 1", "b 2");
    assertThatThrownBy(() -> run(upsert("app,id;a,x")))
        .hasMessageContaining("an upsert keeps the table's types")
        .hasMessageNotContaining("--type");
  }

  @Test
  void doubtfulChangesAreRefused() throws IOException {
    create("");
    append("delta", "app=a/1.parquet", 1);

    assertThatThrownBy(() -> run(upsert("app,id;a,2;b,2")))
        .hasMessageContaining("several rows of the input have the key (2)");
    assertThatThrownBy(() -> run(upsert("app,id;a,2;b,")))
        .hasMessageContaining("no value in the key column id");
    assertThatThrownBy(() -> delete("ID", "1")).hasMessageContaining("no column 'ID'");
    for (String value : List.of("1.5", "x", "", "01")) {
      assertThatThrownBy(() -> run(delete("id", value))).hasMessageContaining("column id");
    }
    assertThatThrownBy(() -> delete("id", "1").parameters(Map.of("job.skip-bad-records", "true")))
        .hasMessageContaining("does not take");
    assertThatThrownBy(() -> tables.open(table + "/app=a"))
        .hasMessageContaining("no table of its own");
    assertThatThrownBy(() -> tables.open(table + "@v0")).hasMessageContaining("not its version");
    long version = 2;
    for (String property : List.of("appendOnly", "enableChangeDataFeed")) {
      entry(
          version++,
          Logs.metadata("'app'", "'delta." + property + "':'true'", "app string", "id long"));
      for (ThrowingCallable change :
          List.<ThrowingCallable>of(
              () -> run(delete("id", "1")), () -> run(upsert("app,id;a,1")), () -> restore(0))) {
        assertThatThrownBy(change).hasMessageMatching(".*(appendOnly|changeDataFeed).*");
      }
    }
    assertThat(rows()).containsExactly("a 1");
  }

  @Test
  void aPlainTableWhoseTypesOrFoldersWouldChangeIsRefused() {
    byte[] narrow =
        Logs.parquet(
            List.of(new Column("n", Column.Kind.INT, true, List.of(), Byte.SIZE, 0, null)), 1);
    await(files.write(table + "/a.parquet", narrow));
    await(files.write(table + "/b.parquet", narrow));

    assertThatThrownBy(() -> run(compact().orElseThrow()))
        .hasMessageContaining("as INT_8, which would be INT32");
    await(files.write(table + "/export/c.parquet", narrow));
    assertThatThrownBy(this::compact).hasMessageContaining("may be no part of that table");
  }

  @ParameterizedTest
  @ValueSource(strings = {"parquet", "delta"})
  void anUpsertErasesNoColumnThatARowLacks(String kind) throws IOException {
    String whole = "{'id':1,'app':'a','bill':{'tax':2,'tip':3},'total':4}";
    run(
        new Convert(),
        List.of(csv(Logs.json(whole))),
        Map.of("output.kind", kind, "output.folders-by", "app"));
    String other = Logs.json(whole.replace("1", "2"));

    Map.of(",'total':4", "total", "'app':'a',", "app", ",'tip':3", "bill.tip")
        .forEach(
            (leftOut, column) ->
                assertThatThrownBy(
                        () -> run(upsert(other + ";" + Logs.json(whole.replace(leftOut, "")))))
                    .hasMessageContaining("column " + column + ": a row lacks it"));
    List<String> inputs = List.of(csv(other), csv("id,app,bill;1,a,"));
    assertThatThrownBy(
            () -> run(TableChange.upsert(files, tables.open(table), inputs, List.of("id"))))
        .hasMessageContaining(inputs.get(1) + ": column total");

    run(upsert(Logs.json(whole.replace("4", "null"))));
    assertThat(rows()).containsExactly(Logs.json("a {'tax':2,'tip':3} 1 null"));
  }

  /** All folders of the table, with or without files. */
  private List<String> folders(String below) {
    return await(files.names(table + below)).stream()
        .filter(name -> name.contains("="))
        .map(name -> below + "/" + name)
        .flatMap(folder -> Stream.concat(Stream.of(folder), folders(folder).stream()))
        .toList();
  }

  private void load(String mode, String rows) {
    run(new Convert(), List.of(csv(rows)), Map.of("output.kind", "parquet", "output.mode", mode));
  }

  @Test
  void everyWriterTakesTheFoldersThatATableHas() throws IOException {
    String town = "/town=K%C3%B6ln";
    List<String> before = List.of(town, town + "/app=a%20b", town + "/app=c%26d");
    file(before.get(1).substring(1) + "/1.parquet", 1);
    file(before.get(2).substring(1) + "/2.parquet", 2);

    for (Runnable write :
        List.<Runnable>of(
            () -> load("append", "id,town,app;3,Köln,a b;4,Köln,a b"),
            () -> run(delete("id", "3")),
            () -> run(upsert("id,town,app;1,Köln,c&d;5,Köln,a b")),
            () -> run(compact().orElseThrow()),
            () -> run(delete("app", "c&d")),
            () -> load("replace-folders", "id,town,app;6,Köln,c&d"),
            () ->
                run(
                    new Convert(),
                    List.of(table),
                    Map.of("output.kind", "parquet", "output.mode", "replace-all")))) {
      write.run();
      assertThat(folders("")).containsExactlyInAnyOrderElementsOf(before);
    }
    assertThat(rows()).containsExactly("a b 4 Köln", "a b 5 Köln", "c&d 6 Köln");
  }

  /** A file as polars writes it, with its folder's column before the others. */
  private void storing(String folder, Column.Kind kind, Object value, long id) {
    await(
        files.write(
            "%s/%s/%s.parquet".formatted(table, folder, id),
            Logs.parquet(List.of(Column.of("k", kind), Logs.ID), value, id)));
  }

  private List<List<String>> storedColumns() throws IOException {
    List<List<String>> all = new ArrayList<>();
    for (FileTree.Entry file : await(files.listing(List.of(table))).files()) {
      FileEnd bytes = new FileEnd(await(LogSource.of(files).read(file)), file.length());
      all.add(BinaryFormat.named(BinaryFormat.PARQUET).facts(bytes).columns());
    }
    return all;
  }

  @Test
  void filesThatStoreTheirFoldersColumnsGoOnStoringThem() throws IOException {
    for (long id = 1; id <= 3; id++) {
      storing("k=1.00", Column.Kind.DOUBLE, 1.0, id);
    }
    load("append", "id,k;4,1");

    run(compact().orElseThrow());
    assertThat(run(delete("id", "1"))).isEqualTo(new Result(0, 1, 1, 1));
    assertThat(run(upsert("id,k;2,2.5;5,1;6,"))).isEqualTo(new Result(3, 1, 1, 1));

    assertThat(rows()).containsExactly("2 2.5", "3 1.0", "4 1.0", "5 1.0", "6 null");
    assertThat(storedColumns()).containsOnly(List.of("k", "id"));
    assertThat(folders(""))
        .containsExactlyInAnyOrder("/k=1.00", "/k=2.5", "/k=__HIVE_DEFAULT_PARTITION__");
  }

  @Test
  void aStoredValueThatIsNotItsFoldersIsRefused() {
    storing("k=a", Column.Kind.STRING, "a", 1);
    storing("k=a", Column.Kind.STRING, "b", 2);
    storing("k=b", Column.Kind.STRING, "b", 3);
    storing("k=b", Column.Kind.STRING, "b", 4);

    assertThatThrownBy(() -> run(compact().orElseThrow()))
        .hasMessageContaining("k=a/2.parquet stores k=b, which is not what its folder says");
  }

  @Test
  void anUpsertMakesNoFolderByAStoredTime() {
    String folder = "k=2026-12-01%2009%3A00%3A00.000000";
    storing(folder, Column.Kind.DATE_TIME, LocalDateTime.of(2026, 12, 1, 9, 0), 1);

    run(upsert("id,k;2,2026-12-01T09:00:00"));
    assertThatThrownBy(() -> run(upsert("id,k;3,2026-12-02T09:00:00")))
        .hasMessageContaining("has no folder for k=2026-12-02T09:00");
    assertThat(folders("")).containsExactly("/" + folder);
  }

  /** Copies a file that pandas has written into the table. */
  private void put(String written, String name) throws IOException {
    Path source = Path.of("../formats/src/test/resources/written", written + ".parquet");
    await(files.write(table + "/" + name + ".parquet", Files.readAllBytes(source)));
  }

  /** What each file notes for other programs. */
  private List<String> typeNotes() throws IOException {
    BinaryFormat parquet = BinaryFormat.named(BinaryFormat.PARQUET);
    List<String> all = new ArrayList<>();
    for (FileTree.Entry file : await(files.listing(List.of(table))).files()) {
      TypeNotes notes = parquet.typeNotes(table, false);
      notes.add(
          "", parquet.facts(new FileEnd(await(LogSource.of(files).read(file)), file.length())));
      all.add(notes.text().orElse(""));
    }
    return all;
  }

  @Test
  void aPlainTableKeepsTheTypesThatItsWriterHasNoted() throws IOException {
    put("noted", "a");
    put("noted", "b");
    String before = typeNotes().get(0);
    assertThat(before).contains("Europe/Berlin", "index_columns", "Point").doesNotContain("bbox");

    run(compact().orElseThrow());
    assertThat(typeNotes()).containsExactly(before);
    run(upsert("id,at,kind,place;7,2026-12-01T09:00:00Z,c,"));
    assertThat(typeNotes()).containsExactlyInAnyOrder(before, before.replace("\\\"Point\\\"", ""));
  }

  @Test
  void notedTypesThatWouldNotStayAreRefused() throws IOException {
    put("noted", "a");
    String kinds =
        IntStream.range(0, 128)
            .mapToObj(n -> ";%s,,k%<s,".formatted(n))
            .collect(Collectors.joining());
    assertThatThrownBy(() -> run(upsert("id,at,kind,place" + kinds)))
        .hasMessageContaining("column kind: it is a category of at most 127");
    for (Map.Entry<String, String> other :
        Map.of(
                "index-default",
                "note about pandas' index",
                "index-unnamed",
                "only as a range",
                "pandas",
                "an ordered category")
            .entrySet()) {
      put(other.getKey(), other.getKey());
      assertThatThrownBy(() -> run(compact().orElseThrow())).hasMessageContaining(other.getValue());
      await(files.delete(table + "/" + other.getKey() + ".parquet"));
    }
  }

  @Test
  void vectorsThatAreTooLargeForOneJobAreCompactedInTurnsAndRestored() {
    String features = ",'readerFeatures':['deletionVectors'],'writerFeatures':['deletionVectors']";
    entry(0, Logs.protocol(3, 7, features), Logs.metadata("'app'", "", "app string", "id long"));
    String vectors = table + "/vectors.bin";
    await(files.write(vectors, new byte[1]));
    for (int n = 1; n <= 3; n++) {
      String add =
          file("app=a/" + n + ".parquet", n).replace("\"size\"", "\"stats\":\"{}\",\"size\"");
      entry(
          n,
          Logs.withVector(add, "p", vectors, 0)
              .replace("\"sizeInBytes\":34", "\"sizeInBytes\":" + (30 << 20)));
    }

    assertThat(TableChange.leftByCompaction(tables.open(table))).isEqualTo(1);
    restore(0);
    assertThat(restore(3).filesAdded()).isEqualTo(3);
    await(files.delete(vectors));
    assertThatThrownBy(() -> restore(1)).hasMessageContaining("vectors.bin is not there");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "checkpoint.writeStatsAsStruct = true",
        "checkpoint.writeStatsAsJson = false",
        "enableExpiredLogCleanup = false"
      })
  void aVacuumNamesThePropertyThatKeepsTheLog(String property) {
    TableLog.Retention dryRun =
        new TableLog.Retention(Optional.empty(), false, true, Instant.now());
    create("");
    assertThat(LOG.vacuum(files, table, dryRun, "").whyLogStays()).isEmpty();
    entry(1, Logs.metadata("", "'delta." + property.replace(" = ", "':'") + "'", "id long"));
    assertThat(LOG.vacuum(files, table, dryRun, "").whyLogStays().orElseThrow()).endsWith(property);
  }

  private TableLog.Restored restore(long version) {
    return LOG.restore(files, table, version, "/runs/" + numbers.incrementAndGet());
  }

  private List<String> vacuum(
      JobFiles through, int days, Optional<Duration> forced, boolean dryRun) {
    Instant now = Instant.now().plus(Duration.ofDays(days));
    TableLog.Vacuumed gone =
        LOG.vacuum(
            through,
            table,
            new TableLog.Retention(forced, forced.isPresent(), dryRun, now),
            "/runs/" + numbers.incrementAndGet());
    return Stream.concat(gone.data().stream(), gone.log().stream())
        .map(file -> file.path().substring(table.length() + 1))
        .toList();
  }

  private List<String> vacuum(int days) {
    return vacuum(files, days, Optional.empty(), false);
  }

  /** The files, with another writer's deed before their first merge. */
  private static JobFiles beforeMerge(Runnable deed) {
    AtomicBoolean first = new AtomicBoolean(true);
    return (JobFiles)
        Proxy.newProxyInstance(
            JobFiles.class.getClassLoader(),
            new Class<?>[] {JobFiles.class},
            (proxy, method, arguments) -> {
              if (method.getName().equals("merge") && first.getAndSet(false)) {
                deed.run();
              }
              return method.invoke(files, arguments);
            });
  }

  private void replaceFirstFile() {
    create("");
    entry(1, Logs.json("{'commitInfo':{'timestamp':5000}}"), file("app=a/1.parquet", 1));
    entry(
        2,
        Logs.remove("app=a/1.parquet"),
        file("app=a/2.parquet", 2),
        Logs.metadata("'app'", "'owner':'sales'", "app string", "id long", "note string"));
  }

  @Test
  void aRestoreBringsBackRowsAndColumnsUnlessAWriterOrAVacuumWasFirst() throws IOException {
    replaceFirstFile();

    assertThatThrownBy(
            () ->
                LOG.restore(
                    beforeMerge(() -> append("delta", "app=b/3.parquet", 3)),
                    table,
                    1,
                    "/runs/late"))
        .hasMessageContaining("another writer has made version 3");
    assertThat(LOG.versionAt(files, table, Instant.now().plusSeconds(9))).isEqualTo(3);
    assertThatThrownBy(() -> LOG.versionAt(files, table, Instant.ofEpochSecond(6)))
        .hasMessageContaining("no version of");
    assertThat(restore(1)).isEqualTo(new TableLog.Restored(OptionalLong.of(4), 1, 2));
    assertThat(restore(1).version()).isEmpty();
    assertThat(rows()).containsExactly("a 1");
    assertThat(vacuum(8)).containsExactly("app=a/2.parquet", "app=b/3.parquet");
    assertThatThrownBy(() -> restore(3)).hasMessageContaining("a vacuum has deleted it");
  }

  @Test
  void aVacuumTakesAShortFolderForTheTablesOnlyIfItsWritersMakeSuch() {
    create("");
    file("in/1.parquet", 1);

    assertThat(vacuum(8)).isEmpty();
    entry(1, Logs.metadata("", "'delta.randomizeFilePrefixes':'true'", "id long"));
    assertThat(vacuum(files, 8, Optional.empty(), true)).containsExactly("in/1.parquet");
    entry(
        2,
        Logs.protocol(2, 5, ""),
        Logs.metadata("", "'delta.columnMapping.mode':'name'", Logs.mapped("id", "long", "c1", 1)));
    assertThat(vacuum(8)).containsExactly("in/1.parquet");
  }

  @Test
  void aVacuumKeepsWhatAnyoneMayStillNeed() throws IOException {
    replaceFirstFile();
    file("app=a/uncommitted.parquet", 3);
    file("export/4.parquet", 4);

    assertThat(vacuum(6)).isEmpty();
    assertThatThrownBy(
            () ->
                LOG.vacuum(
                    files,
                    table,
                    new TableLog.Retention(
                        Optional.of(Duration.ofDays(6)), false, false, Instant.now()),
                    ""))
        .hasMessageContaining("--force");
    assertThatThrownBy(() -> vacuum(files, 0, Optional.of(Duration.ZERO), false))
        .hasMessageContaining("another writer seems to be at work");
    assertThat(vacuum(files, 1, Optional.of(Duration.ZERO), true))
        .containsExactly("app=a/1.parquet");
    assertThat(vacuum(beforeMerge(() -> restore(1)), 8, Optional.empty(), false))
        .containsExactly("app=a/uncommitted.parquet");
    assertThat(rows()).containsExactly("a 1");
    entry(5, Logs.add("app=a/./2.parquet", 1, "'app':'a'"));
    assertThatThrownBy(() -> vacuum(8)).hasMessageContaining("nothing was deleted");
  }

  @Test
  void aVacuumRefusesAFolderThatAnotherFormatShares() {
    replaceFirstFile();
    await(files.makeFolder(table + "/.hoodie"));

    assertThatThrownBy(() -> vacuum(8)).hasMessageContaining("is a table of Hudi");
    assertThat(await(files.exists(table + "/app=a/1.parquet"))).isTrue();
  }

  @Test
  void aVacuumTrimsTheLogUpToACheckpoint() throws IOException {
    create("'delta.checkpointInterval':'2'");
    append("delta", "app=a/1.parquet", 1);
    restore(0);
    for (int version = 3; version <= 13; version++) {
      entry(version, Logs.json("{'commitInfo':{}}"));
    }

    assertThat(vacuum(files, 29, Optional.empty(), true)).containsExactly("app=a/1.parquet");
    assertThat(vacuum(31))
        .containsExactly("app=a/1.parquet", LogSegment.entryPath(0), LogSegment.entryPath(1));

    assertThat(rows()).isEmpty();
    assertThat(LOG.history(LogSource.of(files), table, 99))
        .hasSize(13)
        .last()
        .returns("RESTORE", TableLog.Version::operation);
  }
}
