package dev.troupe.mapreduce.delta;

import static dev.troupe.mapreduce.delta.Logs.ID;
import static dev.troupe.mapreduce.delta.Logs.OLDEST;
import static dev.troupe.mapreduce.delta.Logs.metadata;
import static dev.troupe.testing.Await.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.mapreduce.api.Chain;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.cluster.MapReduceNode;
import dev.troupe.mapreduce.commit.TableCommit;
import dev.troupe.mapreduce.commit.TableWrite;
import dev.troupe.mapreduce.jobs.WordCount;
import dev.troupe.mapreduce.pipeline.Inputs;
import dev.troupe.mapreduce.pipeline.Ordering;
import dev.troupe.mapreduce.pipeline.Output;
import dev.troupe.mapreduce.pipeline.Pipeline;
import dev.troupe.mapreduce.storage.GfsJobFiles;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.storage.JobFilesException;
import dev.troupe.mapreduce.task.logged.LogSource;
import dev.troupe.mapreduce.task.logged.LoggedInput;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.ColumnNames;
import dev.troupe.mapreduce.task.table.Convert;
import dev.troupe.testing.LoneNode;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs commit to tables in GFS, beside other writers and through crashes. */
@Tag("slow")
@Tag("cluster")
class WritingTest {
  private static final List<Column> COLUMNS = List.of(ID, Column.of("day", Column.Kind.INT));
  private static final AtomicInteger numbers = new AtomicInteger();
  private static TroupeCluster cluster;
  private static JobFiles files;

  private String table;

  @BeforeAll
  static void start() {
    cluster = TroupeCluster.ofVoters(1).config(LoneNode.SETTINGS).with(MapReduceNode::get).start();
    files = cluster.on("n1", system -> new GfsJobFiles(GfsNode.get(system).client(), system));
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @BeforeEach
  void place() {
    table = "/t" + numbers.incrementAndGet();
  }

  /** A run that has begun, and whose tasks have written one row. */
  private final class Run {
    final String folder = "/.mapreduce/runs/" + numbers.incrementAndGet();
    final TableWrite write;

    Run(String mode, String name, int day, String... more) {
      this(COLUMNS, mode, name, new Object[] {7L, day}, more);
    }

    Run(List<Column> columns, String mode, String name, Object[] row, String... more) {
      Map<String, String> given = Logs.parameters(more);
      given.putIfAbsent("output.folders-by", "day");
      given.putAll(Map.of("output.kind", "delta", "output.mode", mode));
      JobSpec job =
          TableWrite.withColumns(
              JobBuilder.describe(new WordCount(), List.of("/in"), table, given, Optional.empty()),
              Optional.of(columns));
      write = new TableWrite(table, folder, job.inputs(), job.parameters(), Optional.of(job));
      await(files.write(folder + "/begun", await(new TableCommit(files, write).begin()).bytes()));
      await(files.write(folder + "/staged/day=" + row[1] + "/" + name, Logs.parquet(columns, row)));
    }

    void commit() {
      commit(files);
    }

    void commit(JobFiles through) {
      await(new TableCommit(through, write).commit(folder + "/begun", folder + "/staged"));
    }
  }

  /** Tells each call's name first. If that throws, the call fails without having happened. */
  private static JobFiles watched(Consumer<String> before) {
    return (JobFiles)
        Proxy.newProxyInstance(
            JobFiles.class.getClassLoader(),
            new Class<?>[] {JobFiles.class},
            (proxy, method, arguments) -> {
              CompletableFuture<Void> told =
                  CompletableFuture.runAsync(() -> before.accept(method.getName()));
              return told.thenCompose(
                  done -> {
                    try {
                      return (CompletionStage<?>) method.invoke(files, arguments);
                    } catch (ReflectiveOperationException e) {
                      throw new LinkageError(method.getName(), e);
                    }
                  });
            });
  }

  private LoggedInput read(String suffix) {
    return await(LoggedInput.of(LogSource.of(files), List.of(table + suffix), Map.of()));
  }

  private List<String> names(String suffix) {
    return read(suffix).logged().keySet().stream()
        .map(path -> path.replaceAll(".*/", ""))
        .sorted()
        .toList();
  }

  private void entry(long version, String... lines) {
    await(
        files.write(
            table + "/" + LogSegment.entryPath(version), String.join("\n", lines).getBytes(UTF_8)));
  }

  @Test
  void eachModeMakesOneVersion() {
    new Run("fail", "a", 1).commit();
    new Run("append", "b", 2).commit();
    new Run("replace-folders", "c", 1).commit();
    new Run("replace-all", "d", 3).commit();

    assertThat(List.of("@v0", "@v1", "@v2", "").stream().map(this::names))
        .containsExactly(List.of("a"), List.of("a", "b"), List.of("b", "c"), List.of("d"));
    assertThatThrownBy(() -> new Run("fail", "e", 1)).hasMessageContaining("exists already");
    assertThat(
            new String(await(files.head(table + "/" + LogSegment.entryPath(1), 9_999)), UTF_8)
                .replace("\\", ""))
        .contains(
            Logs.json(
                "{'numRecords':1,'minValues':{'id':7},'maxValues':{'id':7},'nullCount':{'id':0}}"));
  }

  @Test
  void aReplacementLosesNoOtherWritersRows() {
    Run second = new Run("fail", "x", 1);
    new Run("fail", "a", 1).commit();
    Run all = new Run("replace-all", "x", 1);
    Run sameDay = new Run("replace-folders", "x", 2);
    Run otherDay = new Run("replace-folders", "c", 1);
    new Run("append", "b", 2).commit();

    assertThatThrownBy(second::commit).hasMessageContaining("exists already");
    assertThatThrownBy(all::commit).hasMessageContaining("another writer has changed day=2/b");
    assertThatThrownBy(sameDay::commit).hasMessageContaining("another writer has changed day=2/b");
    otherDay.commit();
    assertThat(names("")).containsExactly("b", "c");
    assertThat(await(files.inputs(List.of(table)))).hasSize(3);
  }

  @Test
  void aWriterThatTakesTheVersionAtTheLastMomentIsFollowedOrRefusesTheRun() {
    List<Run> rivals =
        new ArrayList<>(List.of(new Run("append", "a", 1), new Run("append", "b", 1)));
    JobFiles overtaken =
        watched(
            call -> {
              if (call.equals("merge") && !rivals.isEmpty()) {
                rivals.remove(0).commit();
              }
            });

    new Run("append", "c", 1).commit(overtaken);
    assertThat(names("@v2")).containsExactly("a", "b", "c");

    rivals.add(new Run("append", "d", 1));
    assertThatThrownBy(() -> new Run("replace-all", "x", 1).commit(overtaken))
        .hasMessageContaining("another writer");
    assertThat(names("")).containsExactly("a", "b", "c", "d");
  }

  @Test
  void aCommitThatCrashesAtAnyCallTakesEffectOnce() {
    entry(0, OLDEST, metadata("'day'", "'delta.checkpointInterval':'2'", "id long", "day integer"));
    int runs = 0;
    for (int left = -1; left < 0; runs++) {
      AtomicInteger calls = new AtomicInteger(runs);
      Run run = new Run("append", "own" + runs, 1);
      try {
        run.commit(
            watched(
                call -> {
                  if (calls.decrementAndGet() < 0) {
                    throw new JobFilesException(false, "crashed", null);
                  }
                }));
      } catch (RuntimeException e) {
        assertThat(e).hasMessageContaining("crashed");
      }
      left = calls.get();
      new Run("append", "other" + runs, 1).commit();
      run.commit();
      assertThat(names("@v" + (2 * runs + 2))).hasSize(2 * runs + 2);
    }
    assertThat(runs).isGreaterThan(10);
    assertThat(await(files.exists(table + "/" + LogSegment.entryPath(2L * runs + 1)))).isFalse();
  }

  @Test
  void aCheckpointKeepsFilesKeysAndTombstones() {
    entry(0, OLDEST, metadata("'day'", "'delta.checkpointInterval':'3'", "id long", "day integer"));
    Run twin = new Run("append", "x", 1, "job.key=monday");
    new Run("append", "a", 1, "job.key=monday").commit();
    new Run("append", "b", 2).commit();
    new Run("replace-folders", "c", 2).commit();
    for (int version = 0; version < 3; version++) {
      await(files.delete(table + "/" + LogSegment.entryPath(version)));
    }

    twin.commit();
    new Run("append", "y", 1, "job.key=monday").commit();

    assertThat(names("")).containsExactly("a", "c");
    LogFiles log = new LogFiles(LogSource.of(files), table);
    assertThat(await(log.list().thenCompose(log::newest)).tombstones)
        .containsOnlyKeys(table + "/day=2/b");
  }

  @Test
  void columnsMustFitUnlessTheyAreAddedOrAllIsReplaced() {
    new Run("fail", "a", 1).commit();
    List<Column> wider = List.of(ID, COLUMNS.get(1), Column.of("note", Column.Kind.STRING));
    Object[] row = {1L, 1, "new"};
    Run narrow = new Run("append", "x", 1);

    assertThatThrownBy(() -> new Run(wider, "append", "x", row))
        .hasMessageContaining("no column note");
    assertThatThrownBy(() -> new Run("append", "x", 1, "output.folders-by=id"))
        .hasMessageContaining("partitioned by [day]");
    new Run(wider, "append", "b", row, "output.add-columns=true").commit();
    assertThatThrownBy(narrow::commit).hasMessageContaining("lacks the column note");
    new Run("replace-all", "c", 1).commit();

    assertThat(read("@v1").tables().get(table).columns()).isEqualTo(wider);
    assertThat(ColumnNames.of(read("").tables().get(table).columns())).containsExactly("id", "day");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "append|'rowTracking'|``|long|rowTracking",
        "append|``|'delta.constraints.positive':'id > 0'|long|checkConstraints",
        "append|``|``|:'long','metadata':{'delta.invariants':'id > 0'}|invariants (column id)",
        "append|``|``|:'long','metadata':{'delta.generationExpression':'1'}|generatedColumns",
        "append|``|``|:'long','metadata':{'delta.identity.start':1}|identityColumns",
        "append|``|``|:'long','metadata':{'delta.ofTomorrow':1}|delta.ofTomorrow (column id)",
        "replace-all|``|'delta.enableChangeDataCapture':'true'|long|changeDataFeed",
        "append|``|``|string|column id is String",
        "replace-all|``|'delta.appendOnly':'true'|long|delta.appendOnly",
        "replace-folders|``|'delta.enableChangeDataFeed':'true'|long|changeDataFeed"
      })
  void whatWeDoNotHonourIsRefusedBeforeAnyTask(
      String mode, String features, String properties, String type, String name) {
    entry(
        0,
        Logs.protocol(1, 7, ",'writerFeatures':[" + features + "]"),
        metadata("'day'", properties, "id " + type, "day integer"));

    assertThatThrownBy(() -> new Run(mode, "a", 1)).hasMessageContaining(name);
  }

  @Test
  void aColumnThatIsNotNullTakesOnlyValues() {
    entry(0, OLDEST, metadata("'day'", "", "id :'long','nullable':false", "day integer"));

    new Run("append", "a", 1).commit();

    assertThatThrownBy(() -> new Run(COLUMNS, "append", "b", new Object[] {null, 1}).commit())
        .hasMessageContaining("id is NOT NULL");
  }

  @Test
  void aTableIsNotMadeOverFilesOrInAnotherAndMustStayTheSame() {
    new Run("fail", "a", 1).commit();
    Run late = new Run("append", "b", 1);
    String outer = table;

    table = outer + "/day=2";
    assertThatThrownBy(() -> new Run("append", "x", 1)).hasMessageContaining("lies in the table");
    table = outer;
    await(files.delete(table + "/_delta_log"));
    assertThatThrownBy(() -> new Run("append", "x", 1))
        .hasMessageContaining("has files, but no log");
    entry(0, OLDEST, metadata("'day'", "", "id long", "day integer"));
    assertThatThrownBy(late::commit).hasMessageContaining("made anew");
  }

  record Sale(long id, String day) {}

  static final class Sorted implements Pipeline {
    @Override
    public Output define(Inputs in) {
      return in.read(Sale.class).sort(Ordering.ascending(Sale::id)).write(OutputKind.DELTA, "day");
    }
  }

  private static void run(Chain chain, String input, String output, String... parameters) {
    MapReduceNode jobs = cluster.on("n1", MapReduceNode::get);
    assertThat(await(jobs.run(chain, List.of(input), output, Logs.parameters(parameters))).error())
        .isEmpty();
  }

  private String append(String rows) {
    String input = "/in-" + numbers.incrementAndGet();
    await(files.write(input, rows.getBytes(UTF_8)));
    Map<String, String> parameters = Logs.parameters("output.kind=delta", "output.mode=append");
    MapReduceNode jobs = cluster.on("n1", MapReduceNode::get);
    return await(jobs.run(new Convert(), List.of(input), table, parameters)).error();
  }

  @Test
  void aConversionKeepsDefaultsAndLengths() {
    String rules = "{'CURRENT_DEFAULT':'current_user()','__CHAR_VARCHAR_TYPE_STRING':'varchar(2)'}";
    entry(
        0, OLDEST, metadata("", "", "id long", "by :'string','nullable':true,'metadata':" + rules));

    assertThat(append(Logs.json("{'id':1,'by':'a'}\n{'id':2}\n"))).contains("column by", "DEFAULT");
    assertThat(append("id,by\n1,ann\n")).contains("column by", "2 characters");
    assertThat(append("id,by\n1,😀😀\n2,\n")).isEmpty();
    assertThat(names("")).hasSize(1);
  }

  @Test
  void aFileWhoseTaskHasNotCheckedLengthsIsRefused() {
    String limited =
        ":'string','nullable':true,'metadata':{'__CHAR_VARCHAR_TYPE_STRING':'char(2)'}";
    entry(0, OLDEST, metadata("'day'", "", "id " + limited, "day integer"));
    List<Column> columns = List.of(Column.of("id", Column.Kind.STRING), COLUMNS.get(1));

    assertThatThrownBy(new Run(columns, "append", "a", new Object[] {"long", 1})::commit)
        .hasMessageContaining("have not checked");
  }

  @Test
  void jobsAppendToATableAndRewriteIt() {
    await(files.write("/first.csv", "id,day\n2,mon\n1,007\n".getBytes(UTF_8)));
    await(files.write("/second.csv", "day,id\n5,3\n".getBytes(UTF_8)));

    run(new Sorted(), "/first.csv", table);
    run(new Convert(), "/second.csv", table, "output.kind=delta", "output.mode=append");
    run(new Sorted(), table, table, "output.mode=replace-all", "job.reducers=2");

    run(new Convert(), table, "/report", "output.kind=json-lines");
    StringBuilder rows = new StringBuilder();
    await(files.inputs(List.of("/report")))
        .forEach(part -> rows.append(new String(await(files.head(part.path(), 999)), UTF_8)));
    assertThat(rows.toString().replace('"', '\'').lines())
        .containsExactly("{'id':1,'day':'007'}", "{'id':3,'day':'5'}", "{'id':2,'day':'mon'}");
  }
}
