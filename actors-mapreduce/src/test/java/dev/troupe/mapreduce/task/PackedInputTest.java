package dev.troupe.mapreduce.task;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.jobs.Same;
import dev.troupe.mapreduce.jobs.WordCount;
import dev.troupe.mapreduce.task.input.MapInput;
import dev.troupe.mapreduce.task.input.Packing;
import dev.troupe.mapreduce.task.packing.PackedFormat;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a reader gets of the files that the real tools write; see {@code packed/make.sh}. */
@Tag("slow")
class PackedInputTest {

  private static final Path PACKED = Path.of("src/test/resources/packed");

  private static final String TEXT =
      IntStream.range(0, 12_000)
          .mapToObj(
              i ->
                  String.format(
                      Locale.ROOT, "line %02d of a text that is longer than one block\n", i % 97))
          .collect(Collectors.joining());

  @TempDir Path folder;

  private static List<Path> filesIn(String name) throws IOException {
    try (Stream<Path> files = Files.list(PACKED.resolve(name))) {
      return files.sorted().toList();
    }
  }

  static List<Path> readable() throws IOException {
    return filesIn("read");
  }

  static List<Path> empty() throws IOException {
    return filesIn("empty");
  }

  static List<Path> refused() throws IOException {
    return filesIn("refused");
  }

  private static byte[] sample(String name) throws IOException {
    return Files.readAllBytes(PACKED.resolve(name));
  }

  private JobSpec spec(Job job, Map<String, String> parameters) {
    return TestJobs.spec(job, folder, folder.resolve("out"), parameters);
  }

  private byte[] content(JobSpec job, byte[] bytes) throws IOException {
    Path file = Files.write(folder.resolve("some-file"), bytes);
    Split split = new Split(file.toString(), 0, bytes.length, bytes.length);
    AttemptId id = new AttemptId("job", TaskId.map(0), 0);
    MapTask task =
        new MapTask(
            id, job, split, file, LocalFiles.head(split), List.of(), folder, Optional.empty());
    try (MapInput input = MapInput.open(task)) {
      assertThat(input.next()).isTrue();
      return input.piece().in().readAllBytes();
    }
  }

  private String text(byte[] bytes) throws IOException {
    return new String(content(spec(new WordCount(), Map.of()), bytes), UTF_8);
  }

  private String refusal(byte[] bytes) {
    FaultException refusal = catchThrowableOfType(FaultException.class, () -> text(bytes));
    assertThat(refusal).as("the refusal of %s bytes", bytes.length).isNotNull();
    assertThat(refusal.fault().kind()).isEqualTo(Fault.Kind.BAD_INPUT);
    assertThat(refusal.fault().text()).contains("some-file");
    return refusal.fault().text();
  }

  @ParameterizedTest
  @MethodSource("readable")
  void everyFormIsReadWholeWhateverItsName(Path file) throws IOException {
    byte[] once = Files.readAllBytes(file);
    assertThat(text(once).equals(TEXT)).isTrue();
    if (!file.endsWith("gzip-padded")) {
      assertThat(text(joined(once, once)).equals(TEXT + TEXT)).as("after cat").isTrue();
    }
  }

  @ParameterizedTest
  @CsvSource({"gzip, 1", "gzip, 10240", "bzip2, 1", "bzip2, 10240"})
  void zerosBehindTheLastMemberArePadding(String name, int zeros) throws IOException {
    byte[] padded = joined(sample("read/" + name), new byte[zeros]);
    assertThat(text(padded).equals(TEXT)).isTrue();
    assertThat(refusal(joined(padded, new byte[] {1}))).contains("other bytes follow");
  }

  @ParameterizedTest
  @MethodSource("empty")
  void aPackedFileMayHaveNoContent(Path file) throws IOException {
    assertThat(text(Files.readAllBytes(file))).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("refused")
  void anyOtherFormatIsNamed(Path file) throws IOException {
    assertThat(refusal(Files.readAllBytes(file)))
        .contains("format " + file.getFileName().toString().replace(".gz", ""));
  }

  @ParameterizedTest
  @CsvSource({"'PAR1\u0015\u0004.', Parquet", "'Obj\u0001.', Avro", "'SEQ\u0006.', SequenceFile"})
  void soAreTheContainersOfOtherEngines(String beginning, String name) {
    assertThat(refusal(beginning.getBytes(UTF_8))).contains(name);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"gzip", "pigz", "bzip2", "zstd", "lz4", "lz4-dependent", "lz4-java", "lz4-legacy"})
  void aFileThatIsCutOffInItsSecondMemberFails(String name) throws IOException {
    byte[] once = sample("read/" + name);
    Random random = new Random(name.hashCode());
    for (int i = 0; i < 8; i++) {
      int kept = i == 0 ? once.length - 1 : random.nextInt(5, once.length);
      assertThat(refusal(joined(once, Arrays.copyOf(once, kept)))).contains("damaged or cut off");
    }
  }

  @ParameterizedTest
  @MethodSource("readable")
  void bytesBehindTheLastMemberAreNotLostInSilence(Path file) throws IOException {
    refusal(joined(Files.readAllBytes(file), "an appended line\n".getBytes(UTF_8)));
  }

  @ParameterizedTest
  @MethodSource("readable")
  void damageIsBadInputAndNeverAnotherError(Path file) throws IOException {
    Random random = new Random(file.getFileName().toString().hashCode());
    for (int i = 0; i < 10; i++) {
      byte[] bytes = Files.readAllBytes(file);
      bytes[random.nextInt(i < 5 ? 32 : bytes.length)] ^= (byte) (1 << random.nextInt(8));
      try {
        text(bytes);
      } catch (FaultException e) {
        assertThat(e.fault().kind()).isEqualTo(Fault.Kind.BAD_INPUT);
      }
    }
  }

  @Test
  void textIsNeverTakenForAPackedFile() {
    JobSpec job = spec(new WordCount(), Map.of());
    List<String> beginnings = List.of("", "BZh9", "PAR1", "ORC", "SEQ", "x", "]", "PK", "LZ4Block");
    int[] letters = "ab z\n\t]01éÚ語一（\uD83D\uDE00".codePoints().toArray();
    Random random = new Random(1);
    for (int i = 0; i < 6_000; i++) {
      StringBuilder text = new StringBuilder(beginnings.get(random.nextInt(beginnings.size())));
      for (int left = random.nextInt(1, i % 2 == 0 ? 8 : 300); left > 0; left--) {
        text.appendCodePoint(letters[random.nextInt(letters.length)]);
      }
      for (String charset : List.of("UTF-8", "UTF-16BE", "UTF-16LE", "UTF-32BE", "UTF-32LE")) {
        byte[] bytes = text.toString().getBytes(Charset.forName(charset));
        byte[] head = Arrays.copyOf(bytes, Math.min(bytes.length, PackedFormat.HEAD));
        assertThat(Packing.isPacked(job, head)).as("%s in %s", text, charset).isFalse();
      }
    }
  }

  @Test
  void aFileThatUnpacksWithoutEndHitsALimit() throws IOException {
    byte[] once = sample("read/zstd");
    ByteArrayOutputStream bomb = new ByteArrayOutputStream();
    IntStream.range(0, 600).forEach(i -> bomb.writeBytes(once));
    Path file = Files.write(folder.resolve("bomb"), bomb.toByteArray());
    Split split = new Split("bomb", 0, bomb.size(), bomb.size());
    JobSpec job = spec(new WordCount(), Map.of());
    try (var packed = Files.newInputStream(file);
        var content = Packing.unpack(job, split, once, packed)) {
      assertThatThrownBy(() -> content.transferTo(OutputStream.nullOutputStream()))
          .hasMessageContaining("bomb: it unpacks to more than 268,435,456 bytes")
          .hasMessageContaining("-D input.max-unpacked-bytes=N");
    }
    JobSpec exact = spec(new WordCount(), Map.of("input.max-unpacked-bytes", "" + TEXT.length()));
    assertThat(content(exact, once)).hasSize(TEXT.length());
    assertThatThrownBy(() -> content(exact, joined(once, once))).hasMessageContaining("more than");
  }

  @Test
  void aMapperOfWholeFilesGetsTheirOwnBytesUnlessItAsks() throws IOException {
    Job whole =
        job -> job.mapper(TestJobs.Silent.class).reducer(Same.class).input(InputKind.WHOLE_FILE);
    byte[] gzip = gzip("inside");
    assertThat(content(spec(whole, Map.of()), gzip)).isEqualTo(gzip);
    assertThat(content(spec(whole, Map.of()), sample("refused/zip"))).startsWith('P', 'K');
    assertThat(content(spec(whole, Map.of("input.unpack", "true")), gzip))
        .asString()
        .isEqualTo("inside");
    assertThat(content(spec(new WordCount(), Map.of("input.unpack", "false")), gzip))
        .isEqualTo(gzip);
  }

  static byte[] gzip(String text) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(bytes)) {
      out.write(text.getBytes(UTF_8));
    }
    return bytes.toByteArray();
  }

  private static byte[] joined(byte[] first, byte[] second) {
    byte[] both = Arrays.copyOf(first, first.length + second.length);
    System.arraycopy(second, 0, both, first.length, second.length);
    return both;
  }
}
