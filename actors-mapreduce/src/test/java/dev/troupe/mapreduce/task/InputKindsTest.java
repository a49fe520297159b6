package dev.troupe.mapreduce.task;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.example.Readings;
import dev.troupe.mapreduce.example.Revenue;
import dev.troupe.mapreduce.jobs.Grep;
import dev.troupe.mapreduce.jobs.InvertedIndex;
import dev.troupe.mapreduce.jobs.Sort;
import dev.troupe.mapreduce.jobs.Sum;
import dev.troupe.mapreduce.jobs.WordCount;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whole jobs over each kind of input. */
class InputKindsTest {

  private static final String ORDERS = "city,cents,note\r\nRome,5,\"two\nlines\"\r\nOslo,7,two\r\n";
  private static final String POSTS =
      """
      {"text": "two\\nlines", "user": {"name": "Zo\\u00eb"}}
      {"text": ["two", 2]}
      """;

  @TempDir Path folder;

  private int outputs;
  private Map<String, Long> counters;

  /** Emits each reading under its sensor. */
  public static final class Sensors implements Mapper<Integer, Long, String, Long> {
    @Override
    public void map(Integer sensor, Long reading, Context<String, Long> context) {
      context.emit("sensor " + sensor, reading);
    }
  }

  /** Takes any failure of its stream for the end. */
  public static final class Careless extends Readings {
    @Override
    public boolean next() {
      try {
        return super.next();
      } catch (IOException | RuntimeException e) {
        return false;
      }
    }
  }

  private final Job sensors =
      job -> job.reader(Readings.class).mapper(Sensors.class).reducer(Sum.class);

  private Path file(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text);
  }

  private JobSpec spec(Job job, List<Path> inputs, String... parameters) {
    Map<String, String> all = new HashMap<>(Map.of("job.reducers", "1"));
    for (String parameter : parameters) {
      all.put(parameter.split("=", 2)[0], parameter.split("=", 2)[1]);
    }
    String output = folder.resolve("out-" + outputs++).toString();
    return JobBuilder.describe(
        job, inputs.stream().map(Path::toString).toList(), output, all, Optional.empty());
  }

  private String run(Job job, Path input, String... parameters) throws Exception {
    return run(spec(job, List.of(input), parameters));
  }

  private String run(JobSpec job) throws Exception {
    counters = LocalRunner.run(job, getClass().getClassLoader());
    return Files.readString(Path.of(job.outputFolder(), "part-r-00000"));
  }

  private static byte[] readings(int count) {
    ByteBuffer bytes = ByteBuffer.allocate(12 * count);
    IntStream.range(0, count).forEach(i -> bytes.putInt(i % 2).putLong(i));
    return bytes.array();
  }

  private Path packed(byte[] content) throws IOException {
    Path file = folder.resolve("packed.gz");
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
      out.write(content);
    }
    return file;
  }

  @Test
  void aStrayByteIsReplacedAndCountedOnRequest() throws Exception {
    Path text = Files.writeString(folder.resolve("text"), "one\ntwo\u00ffone\n", ISO_8859_1);
    assertThatThrownBy(() -> run(new WordCount(), text))
        .hasMessageContainingAll("line 2", "-D input.malformed=replace");
    assertThat(run(new WordCount(), text, "input.malformed=replace")).isEqualTo("one\t2\ntwo\t1\n");
    assertThat(counters).containsEntry("lines with replaced bytes", 1L);
  }

  @Test
  void grepPrintsOnlyTheMatchingLineOfAFileWithCrAlone() throws Exception {
    Path text = file("mac", "one\rtwo\rthree\r");
    assertThat(run(new Grep(), text, "grep.pattern=^tw")).isEqualTo(text + "\ttwo\n");
  }

  @Test
  void builtInJobsLookAtTheFieldsOfCsv() throws Exception {
    Path csv = file("orders.csv", ORDERS);
    String kind = "input.kind=csv";
    assertThat(run(new WordCount(), csv, kind)).isEqualTo("lines\t1\noslo\t1\nrome\t1\ntwo\t2\n");
    assertThat(run(new InvertedIndex(), csv, kind, "input.field=city"))
        .isEqualTo("oslo\t1 %s\nrome\t1 %s\n".formatted(csv, csv));
    assertThat(run(new WordCount(), csv, kind, "csv.header=false", "input.field=2"))
        .isEqualTo("cents\t1\n");
    assertThat(run(new Grep(), csv, kind, "grep.pattern=lines$"))
        .isEqualTo(csv + "\tRome,5,\"two\nlines\"\n");
    assertThat(run(new Sort(), csv, kind)).isEqualTo("Oslo,7,two\nRome,5,\"two\nlines\"\n");
    assertThatThrownBy(() -> run(new Sort(), csv, kind, "input.field=city"))
        .isInstanceOf(InvalidJobException.class);
    assertThatThrownBy(() -> run(new WordCount(), csv, "input.field=city"))
        .hasMessageContaining("needs -D input.kind=");
  }

  @Test
  void builtInJobsLookAtTheValuesOfJson() throws Exception {
    Path json = file("posts.jsonl", POSTS);
    String kind = "input.kind=json-lines";
    assertThat(run(new WordCount(), json, kind)).isEqualTo("lines\t1\ntwo\t2\nzoë\t1\n");
    assertThat(run(new Grep(), json, kind, "grep.pattern=ë", "input.field=user.name"))
        .isEqualTo(json + "\t" + POSTS.lines().findFirst().orElseThrow() + "\n");
    assertThat(counters).containsEntry("records without the field", 1L);
    assertThatThrownBy(() -> run(new WordCount(), json, kind, "input.field=user.nam"))
        .hasMessageContaining("no record has a value in the field user.nam");
    assertThat(run(new WordCount(), json, kind, "input.field=x", "input.absent-columns=x"))
        .isEmpty();
  }

  @Test
  void aLargeFileOfCsvIsSampledFromItsBeginningAndSorted() throws Exception {
    List<String> rows =
        IntStream.range(0, 20_000).mapToObj(i -> i * 7_919 % 20_000 + ",\"a\n\nb\"\n").toList();
    Path csv = file("large.csv", "id,text\n" + String.join("", rows));
    JobSpec job = spec(new Sort(), List.of(csv), "input.kind=csv", "job.reducers=2");
    String first = run(job);
    String second = Files.readString(Path.of(job.outputFolder(), "part-r-00001"));
    assertThat(first + second).isEqualTo(rows.stream().sorted().collect(Collectors.joining()));
    assertThat(first.length()).isBetween(second.length() / 2, second.length() * 2);
  }

  @Test
  void pairsAreNotTakenForText() throws Exception {
    Job pairs = job -> job.mapper(WordCount.Ones.class).reducer(Sum.class).output(OutputKind.PAIRS);
    JobSpec first = spec(pairs, List.of(file("text", "some words")));
    LocalRunner.run(first, getClass().getClassLoader());
    assertThatThrownBy(
            () -> run(new WordCount(), Path.of(first.outputFolder()), "input.malformed=replace"))
        .hasMessageContainingAll("part-r-00000", "pairs (String, Long)", "InputKind.PAIRS");
  }

  @Test
  void manySmallFilesOfCsvHaveAHeaderEach() throws Exception {
    Path many = Files.createDirectory(folder.resolve("many"));
    for (int i = 0; i < 20; i++) {
      file("many/" + i, i % 2 == 0 ? "city,cents\nRome,1" : "cents;city\n2;Rome\n");
    }
    assertThat(run(new Revenue(), many)).isEqualTo("Rome\t30\n");
  }

  @Test
  void aJobsOwnReaderGetsTheUnpackedFile() throws Exception {
    assertThat(run(sensors, packed(readings(4)))).isEqualTo("sensor 0\t2\nsensor 1\t4\n");
    Job misfit = job -> job.reader(Readings.class).mapper(Revenue.class).reducer(Sum.class);
    assertThatThrownBy(() -> run(misfit, folder))
        .isInstanceOf(InvalidJobException.class)
        .hasMessageContainingAll("Readings", "java.lang.Integer");
  }

  @Test
  void aJobsOwnReaderGetsAFormatThatJobsDoNotUnpack() throws Exception {
    byte[] avro = {'O', 'b', 'j', 1, 0, 0, 0, 0, 0, 0, 0, 7};
    Path file = Files.write(folder.resolve("avro"), avro);
    assertThatThrownBy(() -> run(new WordCount(), file)).hasMessageContaining("Avro");
    assertThat(run(sensors, file)).endsWith("\t7\n");
    assertThat(run(sensors, packed(avro))).endsWith("\t7\n");
  }

  @Test
  void aReadersFailureNamesItsFileAndSkipsNoRecord() throws Exception {
    Path cut = Files.write(folder.resolve("cut"), new byte[30]);
    assertThatThrownBy(() -> run(sensors, cut, "job.skip-bad-records=true"))
        .hasMessageContaining("Readings fails in " + cut + " after 2 records");
  }

  @Test
  void aReaderCannotHideADamagedFile() throws Exception {
    Path file = packed(readings(10_000));
    byte[] whole = Files.readAllBytes(file);
    Files.write(file, Arrays.copyOf(whole, whole.length - 100));
    Job careless = job -> job.reader(Careless.class).mapper(Sensors.class).reducer(Sum.class);
    assertThatThrownBy(() -> run(careless, file)).hasMessageContaining(file.toString());
  }

  @Test
  void eachInputMayHaveItsOwnKind() throws Exception {
    Job join =
        job ->
            job.reader(Readings.class)
                .mapper(0, Sensors.class)
                .input(1, InputKind.CSV)
                .mapper(1, Revenue.class)
                .input(2, InputKind.TEXT)
                .mapper(2, WordCount.Ones.class)
                .reducer(Sum.class);
    List<Path> inputs = List.of(packed(readings(1)), file("csv", ORDERS), file("text", "word"));
    assertThat(run(spec(join, inputs))).isEqualTo("Oslo\t7\nRome\t5\nsensor 0\t0\nword\t1\n");
  }

  @Test
  void theDescriptionHasTheFormThatStoredHashesCover() {
    Stream.of(
            spec(new Revenue(), List.of(folder)),
            spec(sensors, List.of(folder)),
            spec(new Sort(), List.of(folder), "input.kind=json-lines"),
            spec(new Sort(), List.of(folder), "input.malformed=replace"))
        .forEach(
            job -> {
              assertThat(job.input()).isEqualTo(InputKind.TEXT);
              assertThat(job.parameters()).containsEntry("job.needs-format", "3");
            });
    assertThat(spec(new Sort(), List.of(folder)).parameters())
        .doesNotContainKey("job.needs-format");
  }
}
