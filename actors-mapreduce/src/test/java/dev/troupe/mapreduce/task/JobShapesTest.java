package dev.troupe.mapreduce.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.api.Partitioner;
import dev.troupe.mapreduce.api.Reducer;
import dev.troupe.mapreduce.jobs.RangePartitioner;
import dev.troupe.mapreduce.jobs.Same;
import dev.troupe.mapreduce.jobs.UrlCount;
import dev.troupe.mapreduce.jobs.WordCount;
import dev.troupe.mapreduce.task.TestJobs.FirstWords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Jobs without a reducer, with several mappers, with groups and with side files. */
class JobShapesTest {

  record Reading(String station, long time) {}

  static final class Readings implements Mapper<Long, String, Reading, Long> {
    @Override
    public void map(Long offset, String line, Context<Reading, Long> context) {
      String[] fields = line.split(",", -1);
      long time = Long.parseLong(fields[1]);
      context.emit(new Reading(fields[0], time), time);
    }
  }

  /** Takes only as many values as the parameter says. */
  static final class Earliest implements Reducer<Reading, Long, String, String> {
    @Override
    public void reduce(Reading first, Iterable<Long> times, Context<String, String> context) {
      List<Long> taken = new ArrayList<>();
      var all = times.iterator();
      while (taken.size() < context.parameters().get("most", 1_000) && all.hasNext()) {
        taken.add(all.next());
      }
      context.emit(first.station(), first.time() + " " + taken);
    }
  }

  static final class Last implements Partitioner<Reading> {
    @Override
    public int partition(Reading key, int partitions) {
      return partitions - 1;
    }
  }

  static final class Sizes implements Mapper<String, byte[], String, Long> {
    @Override
    public void map(String path, byte[] bytes, Context<String, Long> context) {
      context.emit("size", (long) bytes.length);
    }
  }

  static final class NotListed implements Mapper<Long, String, String, Long> {
    private List<String> listed;

    @Override
    public void begin(Context<String, Long> context) throws IOException {
      listed = Files.readAllLines(context.sideFile("stop"));
    }

    @Override
    public void map(Long offset, String line, Context<String, Long> context) {
      if (!listed.contains(line)) {
        context.emit(line, offset);
      }
    }
  }

  @TempDir Path folder;
  private int runs;

  private String file(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text).toString();
  }

  private JobSpec describe(Job job, Map<String, String> parameters, String... inputs) {
    String output = folder.resolve("output-" + runs++).toString();
    return JobBuilder.describe(job, List.of(inputs), output, parameters, Optional.empty());
  }

  /** The output's files, by name. */
  private SortedMap<String, String> run(Job job, Map<String, String> parameters, String... inputs)
      throws Exception {
    JobSpec spec = describe(job, parameters, inputs);
    LocalRunner.run(spec, getClass().getClassLoader());
    SortedMap<String, String> parts = new TreeMap<>();
    try (Stream<Path> files = Files.list(Path.of(spec.outputFolder()))) {
      for (Path part : files.toList()) {
        parts.put(part.getFileName().toString(), Files.readString(part));
      }
    }
    return parts;
  }

  private String text(Job job, String... inputs) throws Exception {
    return String.join("", run(job, Map.of(), inputs).values());
  }

  private void refused(Job job, String message, String... inputs) {
    assertThatThrownBy(() -> text(job, inputs))
        .isInstanceOf(InvalidJobException.class)
        .hasMessageContaining(message);
  }

  @Test
  void aMapOnlyJobKeepsTheOrderOfItsInput() throws Exception {
    Job job = builder -> builder.mapper(FirstWords.class).mapOnly();
    var parts = run(job, Map.of("job.reducers", "3"), file("1", "z\na\n"), file("2", "m\nb\n"));
    assertThat(parts.keySet()).allMatch(name -> name.matches("part-m-\\d{5}"));
    assertThat(String.join("", parts.values())).isEqualTo("z\t0\na\t2\nm\t0\nb\t2\n");
  }

  @Test
  void noReduceTasksMeansNoCombinerEither() throws Exception {
    assertThat(run(new WordCount(), Map.of("job.reducers", "0"), file("in", "b a b")))
        .isEqualTo(Map.of("part-m-00000", "b\t1\na\t1\nb\t1\n"));
  }

  @Test
  void aFailedJobLeavesNothing() throws Exception {
    String input = file("in", "good\nbad\n");
    Job job = builder -> builder.mapper(TestJobs.Picky.class).mapOnly();
    assertThatThrownBy(() -> text(job, input)).isInstanceOf(TaskFailure.class);
    assertThat(folder.toFile().list()).containsExactly("in");
  }

  @Test
  void aForgottenReducerIsNoMapOnlyJob() {
    refused(builder -> builder.mapper(FirstWords.class), "mapOnly()", "/in");
  }

  @Test
  void oneFileCanBeTwoInputsWithAMapperAndAKindEach() throws Exception {
    String input = file("in", "a\nb\n");
    Job job =
        builder ->
            builder
                .mapper(FirstWords.class)
                .mapper(1, Sizes.class)
                .input(1, InputKind.WHOLE_FILE)
                .reducer(Same.class)
                .partitioner(RangePartitioner.class);
    assertThat(text(job, input, input)).isEqualTo("a\t0\nb\t2\nsize\t4\n");
  }

  @Test
  void aTasksNumberTellsItsMapper() {
    Job job = builder -> builder.mapper(FirstWords.class).mapper(2, NotListed.class).mapOnly();
    JobSpec described = describe(job, Map.of(), "/a", "/empty", "/c");
    JobSpec planned = MapperInputs.planned(described, List.of(2, 0, 1));

    assertThat(MapperInputs.ofTask(planned, 1).inputs()).containsExactly("/a");
    assertThat(MapperInputs.ofTask(planned, 2).mapper()).isEqualTo(NotListed.class.getName());
    assertThatThrownBy(() -> MapperInputs.ofTask(described, 0))
        .hasMessageContaining("has the map task 0");
  }

  @Test
  void mappersMustFitTheInputsAndEachOther() {
    Job two = job -> job.mapper(0, FirstWords.class).mapper(1, Readings.class).reducer(Same.class);
    refused(two, "is started with 1 input", "/a");
    refused(two, "no mapper for input 2", "/a", "/b", "/c");
    refused(two, "FirstWords emits keys of type java.lang.String", "/a", "/b");
  }

  @Test
  void aGroupComesInOneCallInTheOrderOfItsKeys() throws Exception {
    // Names that begin with each other, and one with the byte that ends a component.
    List<String> stations = List.of("", "a", "a\0", "aa", "ab", "b", "ba");
    Random random = new Random(1);
    SortedMap<String, List<Long>> times = new TreeMap<>();
    StringBuilder lines = new StringBuilder();
    for (int i = 0; i < 300; i++) {
      String station = stations.get(random.nextInt(stations.size()));
      long time = random.nextInt(60) - 30L;
      times.computeIfAbsent(station, name -> new ArrayList<>()).add(time);
      lines.append(station).append(',').append(time).append('\n');
    }
    String input = file("in", lines.toString());
    Job job = builder -> builder.mapper(Readings.class).groupByFirst(1).reducer(Earliest.class);

    for (int max : List.of(0, 2, 1_000)) {
      List<String> expected = new ArrayList<>();
      times.forEach(
          (station, all) -> {
            List<Long> sorted = all.stream().sorted().toList();
            expected.add(
                station + "\t" + sorted.get(0) + " " + sorted.stream().limit(max).toList());
          });
      var parts = run(job, Map.of("most", String.valueOf(max)), input);
      assertThat(String.join("", parts.values()).lines())
          .containsExactlyInAnyOrderElementsOf(expected);
    }
  }

  @Test
  void aJobThatGroupsKeepsItsOwnPartitioner() throws Exception {
    Job job =
        builder ->
            builder
                .mapper(Readings.class)
                .groupByFirst(1)
                .partitioner(Last.class)
                .reducer(Earliest.class);
    assertThat(run(job, Map.of(), file("in", "b,2\na,1\nb,1\n")))
        .containsEntry("part-r-00003", "a\t1 [1]\nb\t1 [1, 2]\n");
  }

  @Test
  void groupsNeedRecordsThatStayTogether() {
    refused(
        job -> job.mapper(FirstWords.class).groupByFirst(1).reducer(Same.class), "records", "/");
    refused(job -> job.mapper(Readings.class).groupByFirst(3).reducer(Same.class), "records", "/");
    refused(
        job ->
            job.mapper(Readings.class)
                .groupByFirst(1)
                .partitioner(RangePartitioner.class)
                .reducer(Same.class),
        "cut the groups",
        "/");
  }

  @Test
  void tasksAndTheKeySampleReadSideFiles() throws Exception {
    String stop = file("words", "b\n");
    Job job =
        builder ->
            builder
                .mapper(NotListed.class)
                .reducer(Same.class)
                .partitioner(RangePartitioner.class)
                .sideFile("stop", stop);
    assertThat(text(job, file("in", "c\nb\na\n"))).isEqualTo("a\t4\nc\t0\n");
  }

  @Test
  void aSampledPieceOfPairsMayLieInTheLastPage() throws Exception {
    String pairs = file("pairs", "x".repeat(100));
    Job job = builder -> builder.input(InputKind.PAIRS).mapper(TestJobs.Swap.class).mapOnly();
    Path copy = folder.resolve("copy");

    LocalFiles.copy(
        describe(job, Map.of(), pairs), new Split(pairs, 10, 100, 100), new byte[0], copy);

    assertThat(copy).isEmptyFile();
  }

  @Test
  void aWrongSideFileIsNamed() throws Exception {
    String input = file("in", "a\n");
    refused(job -> job.mapper(NotListed.class).mapOnly().sideFile("../x", input), "'../x'", input);
    refused(job -> job.mapper(NotListed.class).mapOnly().sideFile("x", "/none"), "/none", input);
    assertThatThrownBy(
            () -> text(job -> job.mapper(NotListed.class).mapOnly().sideFile("x", input), input))
        .hasMessageContaining("no side file stop, only [x]");
  }

  @Test
  void onlyJobsThatUseSomethingNewNeedNewWorkers() {
    assertThat(describe(new WordCount(), Map.of(), "/in").parameters())
        .doesNotContainKey("job.needs-format");
    List<Job> jobs =
        List.of(
            job -> job.mapper(FirstWords.class).mapOnly(),
            job -> job.mapper(0, FirstWords.class).reducer(Same.class),
            job -> job.mapper(Readings.class).groupByFirst(1).reducer(Same.class),
            job -> job.mapper(FirstWords.class).sideFile("x", "/x").reducer(Same.class));
    for (Job job : jobs) {
      assertThat(describe(job, Map.of(), "/in").parameters()).containsKey("job.needs-format");
    }
  }

  @Test
  void urlsAreCountedWithoutTheirQueries() throws Exception {
    String log =
        """
        ::1 - - [01/Dec/2026:10:00:00 +0000] "GET /a?x=1 HTTP/1.1" 200 5
        ::1 - - [01/Dec/2026:10:00:01 +0000] "POST /a HTTP/2.0" 200 5 "http://b/" "curl"
        ::1 - - [01/Dec/2026:10:00:02 +0000] "-" 408 0 "GET /referrer" "-"
        ::1 - ann [01/Dec/2026:10:00:03 +0000] "GET /b" 200 5
        """;
    assertThat(text(new UrlCount(), file("log", log)).lines())
        .containsExactlyInAnyOrder("/a\t2", "/b\t1");
  }
}
