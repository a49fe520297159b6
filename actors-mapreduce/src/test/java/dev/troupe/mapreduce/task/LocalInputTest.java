package dev.troupe.mapreduce.task;

import static dev.troupe.mapreduce.task.PackedInputTest.gzip;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.jobs.Same;
import dev.troupe.mapreduce.jobs.Sort;
import dev.troupe.mapreduce.jobs.WordCount;
import dev.troupe.mapreduce.task.files.InputListing;
import dev.troupe.mapreduce.task.files.InputNotes;
import dev.troupe.mapreduce.task.input.Inputs;
import dev.troupe.mapreduce.task.packing.OutputPacking;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Jobs over folders, patterns, packed files and many small files of the local disk. */
class LocalInputTest {

  @TempDir Path folder;
  private SortedMap<String, Long> counters;
  private int jobs;

  /** Keeps what it knows of its file from the beginning to the end. */
  public static final class LinesOfFile implements Mapper<Long, String, String, Long> {
    private String file;
    private long lines;

    @Override
    public void begin(Context<String, Long> context) {
      file = Path.of(context.file()).getFileName().toString();
    }

    @Override
    public void map(Long offset, String line, Context<String, Long> context) {
      lines++;
    }

    @Override
    public void end(Context<String, Long> context) {
      context.emit(file, lines);
    }
  }

  /** Emits each file's length. */
  public static final class Lengths implements Mapper<String, byte[], Integer, String> {
    @Override
    public void map(String path, byte[] bytes, Context<Integer, String> context) {
      context.emit(bytes.length, Path.of(path).getFileName().toString());
    }
  }

  private void put(String path, byte[] bytes) throws IOException {
    Files.createDirectories(folder.resolve(path).getParent());
    Files.write(folder.resolve(path), bytes);
  }

  private void put(String path, String text) throws IOException {
    put(path, text.getBytes(UTF_8));
  }

  private JobSpec spec(Job job, String input, Map<String, String> parameters) {
    return TestJobs.spec(job, folder.resolve(input), folder.resolve("out" + ++jobs), parameters);
  }

  /** The lines of each output file. */
  private List<List<String>> parts(Job job, String input, Map<String, String> parameters)
      throws IOException, TaskFailure {
    JobSpec spec = spec(job, input, parameters);
    counters = LocalRunner.run(spec, getClass().getClassLoader());
    List<List<String>> parts = new ArrayList<>();
    try (Stream<Path> files = Files.list(Path.of(spec.outputFolder()))) {
      for (Path part : files.sorted().toList()) {
        byte[] content = OutputPacking.content(part.toString(), Files.readAllBytes(part));
        parts.add(new String(content, UTF_8).lines().toList());
      }
    }
    return parts;
  }

  private List<String> lines(Job job, String input, Map<String, String> parameters)
      throws IOException, TaskFailure {
    return parts(job, input, parameters).stream().flatMap(List::stream).toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          in                  | a/1.gz a/b/2.gz a/b/3 a-b/4 top {x}/5 | 4
          in/*                | a/1.gz a/b/2.gz a/b/3 a-b/4 top {x}/5 | 4
          in/**               | a/1.gz a/b/2.gz a/b/3 a-b/4 top {x}/5 | 4
          in/**/*             | a/1.gz a/b/2.gz a/b/3 a-b/4 top {x}/5 | 4
          in/**/*.gz          | a/1.gz a/b/2.gz                       | 1
          in/**/b/**/3        | a/b/3                                 | 1
          in/{top,a/b,gone}   | a/b/2.gz a/b/3 top                    | 1
          in/a{,-b}/{[14]*,b/3} | a/1.gz a/b/3 a-b/4                  | 0
          in/{a/{1.gz,b},a/b/3} | a/1.gz a/b/2.gz a/b/3               | 1
          in/{x}/?            | {x}/5                                 | 0
          in/_SUCCESS         | _SUCCESS                              | 0
          in/_*               | _SUCCESS _temporary/6.gz              | 0
          """)
  void anInputStandsForTheseFiles(String input, String files, long hidden) throws IOException {
    for (String file :
        "top a/1.gz a/b/2.gz a/b/3 a-b/4 {x}/5 _SUCCESS .top.crc a/b/.3.crc _temporary/6.gz"
            .split(" ", -1)) {
      put("in/" + file, "text");
    }
    InputListing listing = LocalFiles.input(spec(new WordCount(), input, Map.of())).listing();
    assertThat(listing.files())
        .extracting(file -> folder.resolve("in").relativize(Path.of(file.path())).toString())
        .containsExactly(files.split(" ", -1));
    assertThat(listing.hidden()).isEqualTo(hidden);
  }

  @ParameterizedTest
  @CsvSource({
    "gone, there is no file or folder",
    "in/*.txt, nothing matches",
    "in/*CESS, names that begin with _",
    "in/[z-a], is no pattern",
    "'in/{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}', at most 10000"
  })
  void anInputThatStandsForNothingIsRefused(String input, String why) throws IOException {
    put("in/a", "text");
    put("in/_SUCCESS", "");
    assertThatThrownBy(() -> lines(new WordCount(), input, Map.of()))
        .isInstanceOf(InvalidJobException.class)
        .hasMessageContaining(why);
  }

  @Test
  void anInputWithoutFilesIsNamed() throws Exception {
    put("in/day/_SUCCESS", "done");
    assertThat(lines(new WordCount(), "in", Map.of())).isEmpty();
    assertThat(InputNotes.lines(counters))
        .containsExactly(
            "skipped 1 file or folder whose name begins with _ or .",
            "the input " + folder.resolve("in") + " has no file to read");
  }

  @Test
  void eachSplitOfALocalFileReadsItsOwnLines() throws Exception {
    put("in/f", "one\ntwo\nsix\nten\n");
    assertThat(lines(new Sort(), "in", Map.of("job.split-bytes", "4")))
        .containsExactly("one", "six", "ten", "two");
  }

  @Test
  void aLinkBackToAFolderAboveIsNotFollowed() throws Exception {
    put("in/a/file", "word");
    Files.createSymbolicLink(folder.resolve("in/a/up"), folder.resolve("in"));
    assertThat(lines(new WordCount(), "in", Map.of())).containsExactly("word\t1");
  }

  @Test
  void aLinkToNothingIsAnErrorOnlyWhereItWouldBeRead() throws Exception {
    put("in/file.txt", "word");
    Files.createSymbolicLink(folder.resolve("in/.#lock"), Path.of("user@host"));
    assertThat(lines(new WordCount(), "in", Map.of())).containsExactly("word\t1");

    Files.createSymbolicLink(folder.resolve("in/latest"), Path.of("gone"));
    assertThat(lines(new WordCount(), "in/*.txt", Map.of())).containsExactly("word\t1");
    for (String input : List.of("in", "in/*", "in/latest")) {
      assertThatThrownBy(() -> lines(new WordCount(), input, Map.of()))
          .hasMessageContaining("in/latest is a link to gone, which does not exist");
    }
  }

  @Test
  void eachOfManySmallFilesHasItsOwnMapperAndEncoding() throws Exception {
    List<String> expected = new ArrayList<>();
    for (int i = 1; i <= 60; i++) {
      String text = "line\n".repeat(i);
      put(
          "in/" + i % 7 + "/f" + i,
          i % 3 == 0 ? gzip(text) : text.getBytes(i % 3 == 1 ? "UTF-16" : "UTF-8"));
      expected.add("f" + i + "\t" + i);
    }
    Job job = TestJobs.of(LinesOfFile.class);
    JobSpec spec = spec(job, "in", Map.of());
    assertThat(LocalFiles.tasks(spec, LocalFiles.input(spec).listing(), folder).splits())
        .hasSize(1);
    JobSpec alone = spec.withParameters(Map.of("input.share-tasks", "false"));
    assertThat(LocalFiles.tasks(alone, LocalFiles.input(alone).listing(), folder).splits())
        .hasSize(60);
    assertThat(lines(job, "in", Map.of())).containsExactlyInAnyOrderElementsOf(expected);
  }

  @Test
  void aBadRecordInASharedTaskNamesItsFileOrIsSkippedAlone() throws Exception {
    for (int i = 10; i < 40; i++) {
      put("in/f" + i, i == 20 ? "bad\n" : "good\n");
    }
    Job picky = TestJobs.of(TestJobs.Picky.class);
    assertThatThrownBy(() -> lines(picky, "in", Map.of())).hasMessageContaining("in/f20");
    put("in/f30", new byte[] {'a', (byte) 0xff, '\n'});
    assertThatThrownBy(() -> lines(new WordCount(), "in", Map.of())).hasMessageContaining("in/f30");
    assertThat(lines(picky, "in", Map.of("job.skip-bad-records", "true"))).hasSize(28);
    assertThat(counters).containsEntry(Counters.SKIPPED_RECORDS, 2L);
  }

  @Test
  void wholeFilesShareATaskAlsoWhenTheyAreEmptyOrTooLong() throws Exception {
    for (int i = 0; i < 20; i++) {
      put("in/f" + i, "x".repeat(i == 1 ? 5_000 : i));
    }
    Job job = it -> it.mapper(Lengths.class).reducer(Same.class).input(InputKind.WHOLE_FILE);
    assertThat(lines(job, "in", Map.of("record.max-bytes", "99", "job.skip-bad-records", "true")))
        .hasSize(19)
        .contains("0\tf0", "2\tf2", "10\tf10", "19\tf19");
  }

  @Test
  void aPackedFileThatThePlannerHasSplitIsReadOnce() throws Exception {
    put("in/f", gzip(String.join("\n", randomLines(500))));
    SplitRun run =
        new SplitRun(
            new InProcessRunner(Runnable::run, new EngineSettings(1 << 20, 8, false)), folder, 999);
    List<String> parts = run.run(spec(new Sort(), "in", Map.of()));
    assertThat(String.join("", parts).lines())
        .isEqualTo(randomLines(500).stream().sorted().toList());
  }

  @ParameterizedTest
  @CsvSource({"1, 100000, true", "400, 5, false", "400, 5, true"})
  void theSampleOfASortSeesIntoPackedAndSmallFiles(int files, int each, boolean packed)
      throws Exception {
    List<String> all = randomLines(files * each);
    for (int i = 0; i < files; i++) {
      String text = String.join("\n", all.subList(i * each, (i + 1) * each));
      put("in/f" + i, packed ? gzip(text) : text.getBytes(UTF_8));
    }
    List<List<String>> parts = parts(new Sort(), "in", Map.of());
    assertThat(parts.stream().flatMap(List::stream).toList())
        .isEqualTo(all.stream().sorted().toList());
    assertThat(parts.stream().map(List::size)).allMatch(size -> size > all.size() / 6);
  }

  private static List<String> randomLines(int count) {
    return new Random(1).longs(count).mapToObj(n -> Long.toHexString(n) + n).toList();
  }

  @ParameterizedTest
  @CsvSource({"gzip, .gz", "zstd, .zst", "bzip2, .bz2", "lz4, .lz4"})
  void packedOutputIsTheInputOfTheNextJob(String compression, String suffix) throws Exception {
    put("in/f", "to be or not to be");
    Map<String, String> packed = Map.of("output.compression", compression, "job.reducers", "8");
    assertThat(lines(new WordCount(), "in", packed))
        .containsExactlyInAnyOrder("be\t2", "not\t1", "or\t1", "to\t2");
    assertThat(folder.resolve("out1/part-r-00007" + suffix)).isNotEmptyFile();
    assertThat(lines(new Sort(), "out1", Map.of()))
        .containsExactly("be\t2", "not\t1", "or\t1", "to\t2");

    Job pairs =
        job -> {
          new WordCount().define(job);
          job.output(OutputKind.PAIRS);
        };
    parts(pairs, "in", packed);
    Job swap = job -> job.mapper(TestJobs.Swap.class).reducer(Same.class).input(InputKind.PAIRS);
    assertThat(lines(swap, "out3", Map.of()))
        .containsExactlyInAnyOrder("2\tbe", "1\tnot", "1\tor", "2\tto");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "output.compression",
        "input.share-tasks",
        "input.unpack",
        "input.max-unpacked-bytes"
      })
  void aWrongParameterIsRefusedBeforeTheJobStarts(String name) {
    assertThatThrownBy(() -> Inputs.check(spec(new WordCount(), "in", Map.of(name, "0"))))
        .isInstanceOf(InvalidJobException.class)
        .hasMessageContaining(name);
  }
}
