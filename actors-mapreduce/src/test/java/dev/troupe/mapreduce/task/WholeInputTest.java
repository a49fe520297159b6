package dev.troupe.mapreduce.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.api.Chain;
import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.jobs.Grep;
import dev.troupe.mapreduce.jobs.Sort;
import dev.troupe.mapreduce.jobs.WordCount;
import dev.troupe.mapreduce.pipeline.Output;
import dev.troupe.mapreduce.pipeline.Pipeline;
import dev.troupe.mapreduce.streaming.StreamingJob;
import dev.troupe.mapreduce.task.input.Inputs;
import dev.troupe.mapreduce.task.table.Convert;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A run reads each row of its input once and as it was written, or it is refused. */
class WholeInputTest {

  private static final String TO_JSON = "output.kind=json-lines";

  @TempDir Path folder;
  private int runs;

  /** Appends to its side file, and emits what that then has. */
  public static final class Appends implements Mapper<Long, String, String, Long> {
    @Override
    public void map(Long offset, String line, Context<String, Long> context) throws IOException {
      Files.writeString(context.sideFile("side"), "more\n", StandardOpenOption.APPEND);
      context.emit("lines", (long) Files.readAllLines(context.sideFile("side")).size());
    }
  }

  /** Emits a key and a value, in which T, N and R stand for a tab and the line ends. */
  public static final class Unescapes implements Mapper<Long, String, String, String> {
    @Override
    public void map(Long offset, String line, Context<String, String> context) {
      String[] pair = line.replace('T', '\t').replace('N', '\n').replace('R', '\r').split(" ", 2);
      context.emit(pair[0], pair[1]);
    }
  }

  private void put(String path, String text) throws IOException {
    Files.createDirectories(folder.resolve(path).getParent());
    Files.writeString(folder.resolve(path), text);
  }

  /** The lines that a job or chain writes to the folder out1, out2 and so on. */
  private List<String> run(Object work, String inputs, String... given) throws Exception {
    Map<String, String> parameters = new TreeMap<>();
    Stream.of(given).map(it -> it.split("=", 2)).forEach(it -> parameters.put(it[0], it[1]));
    List<String> paths = Stream.of(inputs.split(" ")).map(it -> folder + "/" + it).toList();
    Path out = folder.resolve("out" + ++runs);
    if (work instanceof Chain chain) {
      LocalRunner.run(chain, paths, out.toString(), parameters);
    } else {
      LocalRunner.run(
          JobBuilder.describe((Job) work, paths, out.toString(), parameters, Optional.empty()),
          getClass().getClassLoader());
    }
    List<String> lines = new ArrayList<>();
    try (Stream<Path> files = Files.walk(out)) {
      for (Path part : files.filter(Files::isRegularFile).sorted().toList()) {
        lines.addAll(Files.readAllLines(part));
      }
    }
    return lines;
  }

  @ParameterizedTest
  @CsvSource({
    "in/a.csv._COPYING_, in, still being written",
    "in/a.csv in/b.csv._COPYING_, in, still being written",
    "in/a.csv in/b.csv._COPYING_, in/*.csv, still being written",
    "in/d=1/a.csv in/d=2/b.csv._COPYING_, in/**/*.csv, still being written",
    "in/a.csv in/_temporary/0/b.csv, in, still being written",
    "in/_a.csv in/_SUCCESS, in, nothing but names that jobs skip",
    "in/d=1/.a.csv, in, nothing but names that jobs skip"
  })
  void anInputThatMayLackFilesIsRefused(String files, String input, String why) throws Exception {
    for (String file : files.split(" ", -1)) {
      put(file, "word");
    }
    assertThatThrownBy(() -> run(new Sort(), input)).hasMessageContaining(why);
    assertThatThrownBy(() -> run(new Convert(), input, TO_JSON)).hasMessageContaining(why);
    assertThat(run(new Sort(), input, "input.ignore-skipped=true"))
        .hasSize(files.contains("/a.csv ") ? 1 : 0);
  }

  @ParameterizedTest
  @CsvSource({
    "in/b.txt._COPYING_, in/*.csv",
    "in/b.csv._COPYING_, in/a.csv",
    "in/_SUCCESS in/_temporary/0/b.csv, in",
    "in/_notes.txt in/.a.csv.crc, in"
  })
  void whatLiesBesideTheInputDoesNoHarm(String files, String input) throws Exception {
    for (String file : (files + " in/a.csv").split(" ", -1)) {
      put(file, "word");
    }
    assertThat(run(new Sort(), input)).containsExactly("word");
  }

  @ParameterizedTest
  @ValueSource(strings = {"in in", "in in/d/a", "in/* in/./d", "in link"})
  void aFileIsReadTwiceOnlyOnRequest(String inputs) throws Exception {
    put("in/d/a", "word");
    Files.createSymbolicLink(folder.resolve("link"), folder.resolve("in/d"));
    assertThatThrownBy(() -> run(new WordCount(), inputs)).hasMessageContaining("/a twice");
    assertThat(run(new WordCount(), inputs, "input.repeat-files=true")).containsExactly("word\t2");
  }

  @Test
  void aPipelineReadsAFileTwiceOnlyByItsPositions() throws Exception {
    put("in/a", "word");
    Pipeline all = in -> in.lines().write(OutputKind.TEXT);
    assertThatThrownBy(() -> run(all, "in in/./a")).hasMessageContaining("/a twice");
    Pipeline each = in -> in.lines(0).union(in.lines(1)).write(OutputKind.TEXT);
    assertThat(run(each, "in in")).containsExactly("word", "word");
  }

  @Test
  void twoOutputsAreNotOneInput() throws Exception {
    put("in", "word");
    Pipeline both =
        in ->
            Output.all(
                Map.of(
                    "a", in.lines().write(OutputKind.TEXT),
                    "b", in.lines().write(OutputKind.TEXT)));
    run(both, "in");
    assertThatThrownBy(() -> run(new WordCount(), "out1")).hasMessageContaining("several outputs");
    assertThat(run(new WordCount(), "out1/a")).containsExactly("word\t1");
    assertThat(run(new WordCount(), "out1/*")).containsExactly("word\t2");
  }

  @ParameterizedTest
  @ValueSource(ints = {6, 20})
  void eachMapperSeesItsSideFilesAsTheyWereGiven(int files) throws Exception {
    for (int i = 0; i < files; i++) {
      put("in/" + i, "line");
    }
    put("tools/side", "first\n");
    String side = "job.file.side=" + folder.resolve("tools/side");
    assertThat(run(TestJobs.of(Appends.class), "in", side)).hasSize(files).containsOnly("lines\t2");
    String script =
        "sh -c 'echo >> side; echo >> t/side; echo >> t/new; cat side t/* | wc -l; rm t/side'";
    String tools = "job.file.t=" + folder.resolve("tools");
    assertThat(run(new StreamingJob(), "in", side, tools, "stream.mapper=" + script))
        .hasSize(files)
        .containsOnly("5\t");
  }

  @Test
  void aScriptGetsTheHeaderOfCsvOnce() {
    var job = TestJobs.spec(new StreamingJob(), folder, folder, Map.of("stream.mapper", "cat"));
    assertThat(Inputs.splits(job, "/a.csv", 1_000, 100)).hasSize(1);
    assertThat(Inputs.splits(job, "/a.log", 1_000, 100)).hasSize(10);
  }

  @Test
  void aJobsTextHasNoHeaderAndNoQuotes() throws Exception {
    put("in", "a,b;c\n\"d\te\n");
    run(new Grep(), "in", "grep.pattern=.");
    String row = "{\"key\":\"" + folder + "/in\",\"value\":\"%s\"}";
    assertThat(run(new Convert(), "out1", TO_JSON))
        .containsExactly(row.formatted("a,b;c"), row.formatted("\\\"d\\te"));
  }

  @Test
  void theHeaderOfAJobsCsvIsNotDoubted() throws Exception {
    put("in", "{\"1\":1,\"2\":2}\n{\"1\":3,\"2\":4}\n");
    run(new Convert(), "in", "output.kind=csv");
    assertThat(run(new Convert(), "out1", TO_JSON))
        .isEqualTo(Files.readAllLines(folder.resolve("in")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ' ',
      value = {"; comma", ", comma", "; point", "tab point", ": comma", "| point", ". point"})
  void theFormOfAJobsCsvIsRemembered(String separator, String mark) throws Exception {
    put("in", "{\"a b\":\"x,y;z\",\"total\":1.125}\n{\"a b\":\"v\",\"total\":2.375}\n");
    run(
        new Convert(),
        "in",
        "output.kind=csv",
        "output.separator=" + separator,
        "output.decimal=" + mark);
    assertThat(run(new Convert(), "out1", TO_JSON))
        .isEqualTo(Files.readAllLines(folder.resolve("in")));
  }

  @ParameterizedTest
  @CsvSource({"aTb c, a tab in a key", "aNb c, a line end", "a bRc, a line end"})
  void textOutputHoldsOnlyWhatCanBeReadBack(String pair, String what) throws Exception {
    put("in", pair);
    Job job = TestJobs.of(Unescapes.class);
    assertThatThrownBy(() -> run(job, "in")).hasMessageContaining("cannot hold " + what);
    assertThat(run(job, "in", "output.raw-text=true")).isNotEmpty();
    put("in", "a bTc");
    assertThat(run(job, "in")).containsExactly("a\tb\tc");
  }

  @ParameterizedTest
  @ValueSource(strings = {"{\"a\":1,\"a\":2}", "[{\"a\":null,\"a\":2}]"})
  void aFieldWithTwoValuesIsRefused(String json) throws Exception {
    put("in", json);
    assertThatThrownBy(() -> run(new Convert(), "in", TO_JSON))
        .hasMessageContaining("'a' has two values");
    assertThat(run(new Convert(), "in", TO_JSON, "input.duplicate-fields=last"))
        .containsExactly("{\"a\":2}");
  }

  @Test
  void aChainIsRefusedAParameterThatNoStepTakes() throws IOException {
    put("in", "word");
    Chain chain = steps -> steps.run(new WordCount(), steps.inputs(), Map.of());
    assertThatThrownBy(() -> run(chain, "in", "input.decimals=comma"))
        .hasMessageContaining("did you mean input.decimal?");
    assertThatThrownBy(() -> run(chain, "in", "input.decimal=comma"))
        .hasMessageContaining("has no effect");
    assertThat(folder.resolve("out2")).doesNotExist();
  }
}
