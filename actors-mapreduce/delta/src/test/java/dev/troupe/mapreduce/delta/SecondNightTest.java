package dev.troupe.mapreduce.delta;

import static dev.troupe.mapreduce.delta.Logs.OLDEST;
import static dev.troupe.testing.Await.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.api.Chain;
import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.cluster.MapReduceNode;
import dev.troupe.mapreduce.commit.CommitNotes;
import dev.troupe.mapreduce.commit.TableCommit;
import dev.troupe.mapreduce.commit.Unconfirmed;
import dev.troupe.mapreduce.pipeline.Pipeline;
import dev.troupe.mapreduce.storage.GfsJobFiles;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.task.logged.LogSource;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.Convert;
import dev.troupe.mapreduce.task.table.FolderColumns;
import dev.troupe.mapreduce.task.table.PlainText;
import dev.troupe.testing.LoneNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A table keeps its meaning through nightly loads, be it plain or of Delta Lake. */
@Tag("slow")
@Tag("cluster")
class SecondNightTest {
  private static final String APPEND = "output.mode=append";
  private static final String FOLDERS = "output.mode=replace-folders";
  private static final String ALL = "output.mode=replace-all";
  private static final String ADD = "output.add-columns=true";
  private static final String CHANGE = "output.change-columns=true";
  private static final String BY_APP = "output.folders-by=app";
  private static final AtomicInteger numbers = new AtomicInteger();

  private static TroupeCluster cluster;
  private static MapReduceNode jobs;
  private static Gfs gfs;
  private static JobFiles files;

  private final String table = "/t" + numbers.incrementAndGet();
  private String kind = "delta";

  @BeforeAll
  static void start() {
    cluster =
        TroupeCluster.ofVoters(1)
            .config(LoneNode.SETTINGS)
            .config("troupe.mapreduce.history = 6")
            .with(MapReduceNode::get)
            .start();
    jobs = cluster.on("n1", MapReduceNode::get);
    gfs = cluster.on("n1", GfsNode::get).client();
    files = cluster.on("n1", system -> new GfsJobFiles(gfs, system));
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  /** Lines end with a semicolon. */
  private static String csv(String path, String rows) {
    await(files.write(path, rows.replace(';', '\n').getBytes(UTF_8)));
    return path;
  }

  private static String csv(String rows) {
    return csv("/in/" + numbers.incrementAndGet(), rows);
  }

  private static JobStatus run(
      Chain chain, String input, String output, Map<String, String> parameters) {
    JobStatus ended = await(jobs.run(chain, List.of(input), output, parameters));
    if (!ended.error().isEmpty()) {
      throw new IllegalStateException(ended.error());
    }
    return ended;
  }

  private JobStatus load(String input, String... more) {
    Map<String, String> parameters = Logs.parameters(more);
    parameters.put("output.kind", kind);
    return run(new Convert(), input, table, parameters);
  }

  private static String read(String path) {
    return new String(await(files.head(path, 99_999)), UTF_8).replace("\\", "").replace('"', '\'');
  }

  private static List<String> rows(String path) {
    String copy = "/copies/" + numbers.incrementAndGet();
    run(new Convert(), path, copy, Map.of("output.kind", "json-lines"));
    return await(files.inputs(List.of(copy))).stream()
        .flatMap(part -> read(part.path()).lines())
        .sorted()
        .toList();
  }

  private String entry(long version) {
    return read(table + "/" + LogSegment.entryPath(version));
  }

  private void create(String partitions, String... fields) {
    await(
        files.write(
            table + "/" + LogSegment.entryPath(0),
            (OLDEST + "\n" + Logs.metadata(partitions, "'owner':'sales'", fields))
                .getBytes(UTF_8)));
  }

  private static List<String> changes(JobStatus run) {
    return run.counters().keySet().stream()
        .filter(name -> name.startsWith("the table has changed: "))
        .map(name -> name.split(": ", 2)[1])
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"parquet", "delta"})
  void aFoldersStringsStayStrings(String format) {
    kind = format;
    load(csv("users,app;1,1.1"), BY_APP, "output.type.app=string");
    for (String app : List.of("1.10", "TRUE", "2026-1-2")) {
      load(csv("users,app;2," + app), FOLDERS);
    }
    load(csv("users,app;3,007;3,7;3,1e3;3,true"), FOLDERS);
    load(table + "/app=1.10", FOLDERS);
    assertThat(changes(load(table, ALL))).isEmpty();
    load(csv("users,app;4,1.100"), APPEND);

    assertThat(rows(table))
        .map(row -> row.replaceAll(".*'app':(.*)}", "$1"))
        .containsExactlyInAnyOrder(
            "'1.1'",
            "'1.10'",
            "'1.100'",
            "'TRUE'",
            "'2026-1-2'",
            "'007'",
            "'7'",
            "'1e3'",
            "'true'");
  }

  @ParameterizedTest
  @ValueSource(strings = {"parquet", "csv"})
  void aTableThatNotesNoTypesGetsNoneByAGuess(String format) {
    kind = format;
    run(new Convert(), csv("users;1"), table + "/app=1.1", Map.of("output.kind", kind));
    load(csv("users,app;2,1.2"), FOLDERS);
    load(table, ALL);
    String doubtful = csv("users,app;3,1.10");

    assertThatThrownBy(() -> load(doubtful, FOLDERS))
        .hasMessageContainingAll("app=1.1,", "--type app=string");
    assertThatThrownBy(
            () -> load(doubtful, FOLDERS, "input.decimal=point", "input.date-format=d/M/yyyy"))
        .hasMessageContaining("--type app=string");
    for (String text : List.of("TRUE", "2026/01/02")) {
      assertThatThrownBy(() -> load(csv("users,app;3," + text), APPEND))
          .hasMessageContaining("--type app=string");
    }
    load(doubtful, FOLDERS, "output.type.app=string");
    load(table, ALL);

    assertThat(rows(table))
        .containsExactly(
            "{'users':1,'app':'1.1'}", "{'users':2,'app':'1.2'}", "{'users':3,'app':'1.10'}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"parquet", "delta"})
  void aNewColumnGetsItsTypeFromItsFirstValues(String format) {
    kind = format;
    load(csv("n,app;1,b"), BY_APP);
    load(csv("n,tip,app;2,,c"), APPEND, ADD);
    load(table, ALL);
    load(csv("n,tip,app;3,,c"), APPEND);
    load(csv("n,tip,app;4,9.5,a"), APPEND);
    load(csv("n,tip,app;5,10,a"), APPEND);

    assertThat(rows(table))
        .map(row -> row.replaceAll(".*'tip':([^,}]*).*", "$1"))
        .containsExactlyInAnyOrder("null", "null", "null", "9.5", "10");
  }

  @Test
  void numbersDoNotJoinTheStringsOfAColumnThatWasEmpty() {
    kind = "parquet";
    load(csv("n,tip;1,"));
    load(csv("n,tip;2,"), APPEND);
    load(table, ALL);
    String numbered = csv("n,tip;3,9.5");

    assertThatThrownBy(() -> load(numbered, APPEND))
        .hasMessageContaining("--type 'tip=decimal(38,18)'");
    load(table, ALL, "output.type.tip=decimal");
    load(numbered, APPEND);

    assertThat(rows(table)).contains("{'n':3,'tip':9.5}");
  }

  private static String json(String rows) {
    return csv(rows.replace('\'', '"'));
  }

  @ParameterizedTest
  @ValueSource(strings = {"parquet", "delta"})
  void emptyFieldsTakeOnlyTextUntilTheTableIsRewritten(String format) {
    kind = format;
    load(json("{'bill':{'tip':null,'note':null},'codes':[],'more':{}}"));
    load(json("{'bill':{'note':'x'},'codes':[],'more':{}}"), APPEND);
    String tip = json("{'bill':{'tip':9,'note':7}}");
    String rest = json("{'codes':[true],'more':{'n':1}}");
    assertThatThrownBy(() -> load(tip, APPEND)).hasMessageContaining("--type 'bill.tip=long'");
    load(table, ALL, "output.type.bill.tip=long");
    load(tip, APPEND);
    assertThatThrownBy(() -> load(rest, APPEND)).hasMessageContaining("--type 'codes=boolean'");
    Map<String, String> rewrite =
        Logs.parameters(ALL, "output.kind=" + kind, Convert.LIKE + "=" + table);
    assertThat(await(jobs.run(new Convert(), List.of(table, rest), table, rewrite)).error())
        .isEmpty();
    assertThat(rows(table))
        .containsExactlyInAnyOrder(
            "{'bill':{'tip':null,'note':null},'codes':[],'more':{'n':null}}",
            "{'bill':{'tip':null,'note':'x'},'codes':[],'more':{'n':null}}",
            "{'bill':{'tip':9,'note':'7'},'codes':null,'more':null}",
            "{'bill':null,'codes':[true],'more':{'n':1}}");
  }

  @Test
  void aRollbackOfCsvKeepsEachSpelling() {
    kind = "csv";
    load(csv("v,w;1,TRUE;1.10,true"), "output.type.v=string", "output.type.w=string");
    await(gfs.snapshot(table, table + "-v0"));
    load(table + "-v0", ALL);
    assertThat(read(await(files.inputs(List.of(table))).get(0).path()))
        .isEqualTo("v,w\n1,TRUE\n1.10,true\n");
  }

  @Test
  void aMergeOfJsonKeepsEachValue() {
    kind = "json-lines";
    String[] all = {
      "{'v':7,'w':{},'app':'a'}",
      "{'v':'7','w':[1,'x',2.50],'app':'a'}",
      "{'v':true,'w':{'n':1},'app':'b'}"
    };
    load(json(String.join(";", all)), BY_APP);
    load(table, ALL);
    assertThat(rows(table)).containsExactlyInAnyOrder(all);
  }

  @Test
  void theRowNumbersOfPandasAreNoColumnOfATable() throws IOException {
    kind = "parquet";
    byte[] theirs =
        Files.readAllBytes(
            Path.of("../formats/src/test/resources/written/index-default-stale.parquet"));
    await(files.write(table + "/app=a/part.0.parquet", theirs));
    await(files.write(table + "-in/app=c/part.0.parquet", theirs));
    load(csv("n,app;1,b"), APPEND);
    load(table + "-in", APPEND);
    assertThat(rows(table)).hasSize(5).contains("{'n':1,'app':'b'}", "{'n':9,'app':'c'}");
  }

  @Test
  void anotherWritersFileMakesAnEmptyColumnAskForItsType() {
    load(csv("n,tip;1,"));
    byte[] theirs = Logs.parquet(List.of(Column.of("tip", Column.Kind.STRING)), "much");
    await(files.write(table + "/theirs.parquet", theirs));
    String add = Logs.add("theirs.parquet", theirs.length, "").replace("Time\":0", "Time\":1");
    await(files.write(table + "/" + LogSegment.entryPath(1), add.getBytes(UTF_8)));
    assertThatThrownBy(() -> load(csv("n,tip;2,9"), APPEND))
        .hasMessageContaining("--type 'tip=long'");
    load(table, ALL);
    assertThat(entry(2)).contains("OPTIMIZE");
    load(csv("n,tip;3,8"), APPEND, "output.type.tip=string");
    load(csv("n,tip;2,9"), APPEND);

    assertThat(rows(table)).contains("{'n':2,'tip':'9'}", "{'n':null,'tip':'much'}");
  }

  @Test
  void aCopyOfATableHasItsColumns() {
    kind = "parquet";
    load(csv("n,app;1,z"), BY_APP);
    load(csv("n,zip,app;2,01067,a"), APPEND, ADD);
    await(gfs.snapshot(table, table + "-snapshot"));
    for (JobFiles.InputFile part : await(files.inputs(List.of(table)))) {
      await(
          files.write(
              table + "-upload" + part.path().substring(table.length()),
              await(files.head(part.path(), 99_999))));
    }

    for (String copy : List.of(table + "-snapshot", table + "-upload")) {
      run(
          new Convert(),
          csv("n,zip,app;3,10115,b"),
          copy,
          Logs.parameters("output.kind=parquet", APPEND));
      assertThat(rows(copy)).contains("{'n':3,'zip':'10115','app':'b'}");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"parquet", "delta"})
  void aRefreshKeepsWhatFitsAndTellsTheRest(String format) {
    kind = format;
    load(
        csv("zip,total,n,app;01067,1.5,1,1.1"),
        BY_APP,
        "output.type.total=decimal(9,2)",
        "output.type.app=string");

    assertThat(changes(load(csv("app,n,total,zip;1.10,2,3,10115"), ALL))).isEmpty();
    assertThat(changes(load(csv("ZIP,Total,n,App;10115,3,2,1.10"), ALL))).isEmpty();
    assertThatThrownBy(() -> load(csv(""), ALL)).hasMessageContaining("no header and no row");
    assertThat(rows(table)).containsExactly("{'zip':'10115','total':3.00,'n':2,'app':'1.10'}");
    assertThatThrownBy(() -> load(csv("zip,total,n;7,1,2"), ALL))
        .hasMessageContainingAll("lacks the column app", CHANGE);
    assertThatThrownBy(() -> load(csv("zip,total,n,app;7,1,n/a,1"), ALL))
        .hasMessageContainingAll("n is Long", "String", CHANGE);
    assertThat(changes(load(csv("zip,n,note;7,2.5,x"), ALL, CHANGE)))
        .containsExactlyInAnyOrder(
            "the column app is gone",
            "it had folders by app, and has no folders by a column",
            "the column total is gone",
            "the column note is new",
            "the column n was Long, and is decimal(38,18)");
    assertThat(rows(table)).containsExactly("{'zip':'7','n':2.5,'note':'x'}");
  }

  @Test
  void aRefreshTakesADecimalWithMoreDigitsBeforeItsPoint() {
    load(csv("id,total;1,1.5"), "output.type.total=decimal(9,2)");
    String wider = table + "-wider";
    Map<String, String> typed =
        Map.of("output.kind", "parquet", "output.type.total", "decimal(9,1)");
    run(new Convert(), csv("id,total;2,12345678.5"), wider, typed);

    assertThat(changes(load(wider, ALL)))
        .containsExactly("the column total was decimal(9,2), and is decimal(9,1)");
    assertThat(rows(table)).containsExactly("{'id':2,'total':12345678.5}");
  }

  private static List<String> replaced(JobStatus run) {
    return run.counters().entrySet().stream()
        .filter(one -> one.getKey().contains(" replaced in "))
        .map(one -> one.getValue() + " " + one.getKey())
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"parquet", "delta", "csv", "json-lines"})
  void aRunReplacesItsRangeAndNothingElse(String format) {
    kind = format;
    load(csv("n,day;1,8;2,9;3,10;4,10"), "output.folders-by=day");
    String[] fromNine = {FOLDERS, "output.where=day>=9", "output.where.2=day<11"};

    assertThatThrownBy(() -> load(csv("n,day;5,9;6,8"), fromNine))
        .hasMessageContaining("rows for day=8, outside its range day>=9, day<11");
    String[] skipping = {FOLDERS, "output.where=day>=9", "job.skip-bad-records=true"};
    assertThatThrownBy(() -> load(csv("n,day;5,9;6,10,torn"), skipping))
        .hasMessageContaining("has no row left for day=10");
    JobStatus night = load(csv("n,day;5,9"), fromNine);

    assertThat(rows(table)).map(row -> row.substring(0, 6)).containsExactly("{'n':1", "{'n':5");
    assertThat(replaced(night)).hasSize(4).contains("2 folders replaced in the table");
    if (kind.equals("parquet") || kind.equals("delta")) {
      assertThat(replaced(night))
          .contains(
              "2 rows replaced in day=10",
              "1 rows replaced in day=9",
              "3 rows replaced in the table");
    }
    load(csv(""), FOLDERS, "output.where=day<=9");
    load(csv("n,day;7,11"), APPEND);
    assertThat(await(files.inputs(List.of(table + "/day=11")))).hasSize(1);
    assertThat(rows(table)).singleElement().asString().startsWith("{'n':7");
  }

  @ParameterizedTest
  @ValueSource(strings = {"parquet", "delta"})
  void onlyAnInputWithRowsEmptiesATable(String format) {
    kind = format;
    OutputKind output = kind.equals("delta") ? OutputKind.DELTA : OutputKind.PARQUET;
    String rows = csv("id,count,day;1,1,mon");
    String header = csv("id,count,day;");
    load(rows, "output.folders-by=day");
    Pipeline joined =
        in ->
            in.read(0, Order.class)
                .join(in.read(1, Order.class), Order::id, Order::id, (left, right) -> left)
                .write(output);

    assertThatThrownBy(() -> load(header, ALL)).hasMessageContaining(header + " has no rows");
    assertThatThrownBy(
            () -> await(jobs.run(joined, List.of(rows, header), table, Logs.parameters(ALL))))
        .hasMessageContaining(header + " has no rows");
    assertThatThrownBy(
            () ->
                load(
                    csv("id,count,day;1,1"),
                    FOLDERS,
                    "output.where=day=mon",
                    "job.skip-bad-records=true"))
        .hasMessageContaining("skipped bad records");
    assertThat(
            await(
                    jobs.run(
                        joined,
                        List.of(rows, csv("id,count,day;2,1,mon")),
                        table,
                        Logs.parameters(ALL)))
                .counters())
        .containsEntry("rows replaced in the table", 1L);
    load(rows, APPEND);
    assertThat(replaced(load(header, ALL, "output.allow-empty=true")))
        .contains("1 rows replaced in day=mon");
    assertThat(rows(table)).isEmpty();
  }

  record Order(long id, int count, String day) {}

  @Test
  void anotherProgramsSchemaOutlivesEveryMode() {
    create(
        "'day'",
        "id :'long','nullable':false,'metadata':{'comment':'the key'}",
        "count short",
        "day string");
    Pipeline copy = in -> in.read(Order.class).write(OutputKind.DELTA);
    load(csv("id,count,day;1,-32768,mon"), APPEND);
    load(table, ALL);
    load(csv("id,count,day;2,32767,7"), ALL);
    JobStatus last = run(copy, table, table, Logs.parameters(ALL));

    assertThat(last.counters()).containsEntry(CommitNotes.VERSION, 4L);
    assertThat(IntStream.rangeClosed(1, 4).mapToObj(this::entry))
        .noneMatch(entry -> entry.contains("metaData"));
    assertThatThrownBy(() -> load(csv("id,count,day;3,32768,mon"), APPEND))
        .hasMessageContainingAll("32768", "short");
    assertThatThrownBy(() -> load(csv("id,count,day;,1,mon"), ALL))
        .hasMessageContaining("id is NOT NULL");
    load(csv("id,count,day,note;3,32768,mon,x"), ALL, "output.type.count=int");
    assertThat(entry(5))
        .contains(
            "'nullable':false,'metadata':{'comment':'the key'}",
            "'count','type':'integer'",
            "'owner':'sales'",
            "'partitionColumns':['day']");
  }

  @Test
  void nestedLimitsAreHonoured() {
    create(
        "", "codes :{'type':'array','elementType':'byte','containsNull':false},'nullable':false");
    load(csv("{\"codes\":[1,127]}"), APPEND);
    load(table, ALL);

    assertThatThrownBy(() -> load(csv("{\"codes\":[128]}"), APPEND)).hasMessageContaining("byte");
    assertThatThrownBy(() -> load(csv("{\"codes\":[null]}"), ALL)).hasMessageContaining("NOT NULL");
    assertThat(rows(table)).containsExactly("{'codes':[1,127]}");
  }

  @Test
  void aFileHasBoundsForAllColumnsOrForNone() {
    load(
        csv(
            "d,f,t,s;-1.5,0,2026-12-01 10:00:00.0005,%s;2.25,-2,2026-12-01 09:00:00,a"
                .formatted("z".repeat(300))),
        "output.type.f=double");
    load(csv("d,f,t,s;1,NaN,2026-12-01 10:00:00,a"), APPEND);
    load(table, ALL);

    assertThat(entry(0))
        .contains(
            "'minValues':{'d':-1.500000000000000000,'f':-2.0,'t':'2026-12-01T09:00:00.000','s':'a'}",
            "'maxValues':{'d':2.250000000000000000,'f':0.0,'t':'2026-12-01T10:00:00.001','s':'%s{'}"
                .formatted("z".repeat(31)));
    assertThat(entry(1)).contains("'dataChange':true").doesNotContain("minValues");
    assertThat(entry(2))
        .contains("OPTIMIZE", "'dataChange':false")
        .doesNotContain("'dataChange':true");
  }

  @Test
  void foldersOfTimesAreSpelledAsTheTablesOthers() {
    load(csv("n,at;1,2026-12-01T10:00:00Z"), "output.folders-by=at");
    assertThat(await(files.names(table))).contains("at=2026-12-01%2010%3A00%3A00.000000");
    load(table, ALL, FolderColumns.ISO_TIMES + "=true");
    load(csv("n,at;2,2026-12-02T10:00:00Z"), APPEND);

    assertThat(await(files.names(table))).contains("at=2026-12-02T10%3A00%3A00Z");
    assertThat(rows(table + "/at=2026-12-0*")).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"parquet", "delta"})
  void aKeyStandsForRowsThatAreStillThere(String format) {
    kind = format;
    String key = "job.key=night" + table;
    String night = csv("n,app;20,b");
    load(csv("n,app;1,a"), APPEND, BY_APP, key + "-before");
    await(gfs.snapshot(table, table + "-v0"));
    load(night, APPEND, key);
    load(table, ALL);
    load(csv("n,app;3,a"), FOLDERS);

    load(csv(night, "n,app;20,b"), APPEND, key);
    assertThat(rows(table)).containsExactly("{'n':20,'app':'b'}", "{'n':3,'app':'a'}");
    assertThatThrownBy(() -> load(csv(night, "n,app;22,b"), APPEND, key))
        .hasMessageContaining("input has changed");

    load(table + (kind.equals("delta") ? "@v0" : "-v0"), ALL);
    load(night, APPEND, key);
    await(files.delete(night));
    load(night, APPEND, key);
    assertThat(load("/gone", APPEND, key + "-before").counters()).containsKey(TableCommit.REPEATED);
    assertThat(rows(table)).containsExactly("{'n':1,'app':'a'}", "{'n':22,'app':'b'}");

    load(csv(night, "n,app;2,b"), FOLDERS);
    assertThatThrownBy(() -> load(night, APPEND, key))
        .hasMessageContainingAll("replaced", "new key");
    await(files.delete(table));
    load(night, APPEND, key);
    assertThat(rows(table)).containsExactly("{'n':2,'app':'b'}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"parquet", "delta"})
  void aRollbackBringsBackTypesAndFolders(String format) {
    kind = format;
    if (kind.equals("delta")) {
      create("'app'", "id :'long','nullable':false", "app string");
    }
    load(csv("id,app;9007199254740993,a"), APPEND, BY_APP);
    await(gfs.snapshot(table, table + "-v1"));
    load(csv("x,id;1,0.5"), ALL, CHANGE, "output.type.id=double");

    JobStatus back = load(table + (kind.equals("delta") ? "@v1" : "-v1"), ALL);

    assertThat(changes(back)).contains("it had no folders by a column, and has folders by app");
    assertThat(rows(table)).containsExactly("{'id':9007199254740993,'app':'a'}");
  }

  @Test
  void aRollbackBringsBackConstraintsAndUntypedColumns() {
    create("", "id :'short','nullable':false,'metadata':{'comment':'the key'}");
    load(csv("id,tip;1,"), APPEND, ADD);
    load(csv("tip;much"), ALL, CHANGE);
    load(table + "@v1", ALL);
    load(csv("id,tip;2,9.5"), APPEND);

    assertThat(entry(3))
        .contains("'type':'short','nullable':false,'metadata':{'comment':'the key'}");
    assertThat(rows(table)).contains("{'id':2,'tip':9.5}");
  }

  @Test
  void aKeySeesEachInputAndItsFolders() {
    Map<String, String> keyed = Logs.parameters("output.kind=parquet", APPEND, "job.key=two");
    List<String> inputs = List.of(csv("n;1"), table + "-in");
    csv(table + "-in/day=1/a", "n;2");
    await(files.write(table + "/_metadata", new byte[1]));
    assertThat(await(jobs.run(new Convert(), inputs, table, keyed)).error()).isEmpty();
    assertThat(await(files.exists(table + "/_metadata"))).isFalse();

    await(files.delete(inputs.get(0)));
    assertThat(await(jobs.run(new Convert(), inputs, table, keyed)).error()).isEmpty();
    await(files.move(table + "-in/day=1", table + "-in/day=2", false));
    assertThatThrownBy(() -> await(jobs.run(new Convert(), inputs, table, keyed)))
        .hasMessageContaining("input has changed");
  }

  @Test
  void aKeyOfANewFolderLastsAsLongAsThat() {
    kind = "parquet";
    String input = csv("n;1");
    String first = load(input, "job.key=report").job();

    assertThat(load(input, "job.key=report").job()).isEqualTo(first);
    assertThatThrownBy(() -> load(csv(input, "n;2"), "job.key=report"))
        .hasMessageContaining("input has changed");
    await(files.delete(table));
    String second = load(input, "job.key=report").job();
    assertThat(load(input, "job.key=report").job()).isEqualTo(second).isNotEqualTo(first);
    assertThat(rows(table)).containsExactly("{'n':2}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"parquet", "delta"})
  void aCommandThatDiedIsNotSkippedOnceItsRowsAreGone(String format) {
    kind = format;
    String night = csv("n,app;1,a");
    String mark = Unconfirmed.PARAMETER + "=x";
    load(night, APPEND, BY_APP, mark);
    load(table, ALL);
    assertThat(load(night, APPEND, mark).counters()).containsKey(TableCommit.REPEATED);
    load(csv("n,app;2,a"), FOLDERS);

    assertThatThrownBy(() -> load(night, APPEND, mark)).hasMessageContaining("with a --key");
    await(Unconfirmed.confirm(files, table, Logs.parameters(mark)));
    assertThat(await(files.names(table))).noneMatch(name -> name.startsWith("."));
  }

  @Test
  void aTableWithAMappingAndVectorsTakesAppendsAndReplacements() {
    String features = "['columnMapping','deletionVectors']";
    String properties = "'delta.columnMapping.mode':'id','delta.checkpointInterval':'3'";
    String protocol =
        Logs.protocol(3, 7, ",'readerFeatures':%s,'writerFeatures':%<s".formatted(features));
    BiConsumer<Integer, String> commit =
        (version, lines) ->
            await(files.write(table + "/" + LogSegment.entryPath(version), lines.getBytes(UTF_8)));
    String app = Logs.mapped("app", "string", "c1", 1);
    commit.accept(
        0,
        protocol
            + "\n"
            + Logs.metadata("'app'", properties, app, Logs.mapped("id", "long", "c2", 2)));
    load(csv("app,id;a,1;a,2;b,3;b,4"), APPEND);
    assertThat(entry(1)).contains("'partitionValues':{'c1':'a'}", "'minValues':{'c2':1}");
    StringBuilder deletion =
        new StringBuilder(
            Logs.metadata("'app'", properties, app, Logs.mapped("n", "long", "c2", 2)));
    LogFiles log = new LogFiles(LogSource.of(files), table);
    for (Action file : await(log.list().thenCompose(log::newest)).files()) {
      deletion.append("\n").append(Logs.remove(file.text("path")));
      deletion.append("\n").append(Logs.without(PlainText.json(Map.of("add", file.fields())), 0));
    }
    commit.accept(2, deletion.toString());

    load(csv("app,n;b,5"), FOLDERS);
    for (int version = 0; version <= 3; version++) {
      await(files.delete(table + "/" + LogSegment.entryPath(version)));
    }

    assertThat(rows(table)).containsExactly("{'app':'a','n':2}", "{'app':'b','n':5}");
    assertThat(await(log.list().thenCompose(log::newest)).tombstones.values())
        .singleElement()
        .matches(DeletionVectors::isIn);
    assertThatThrownBy(() -> load(csv("app,n,more;b,6,7"), APPEND, ADD))
        .hasMessageContaining("column mapping and no column more");
  }
}
