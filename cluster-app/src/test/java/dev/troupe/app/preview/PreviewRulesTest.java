package dev.troupe.app.preview;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.FileStatus;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Shows which folders and bytes count as a table or a text. */
class PreviewRulesTest {

  /** A name that ends with a slash is a folder, and one that ends with 0 is an empty file. */
  private static List<FileStatus> entries(String names) {
    return Stream.of(names.split(" ", -1))
        .map(
            name ->
                new FileStatus(
                    "/in/" + name.replace("/", ""),
                    1,
                    name.endsWith("/") ? FileKind.FOLDER : FileKind.PLAIN,
                    name.endsWith("0") ? 0 : 9,
                    1,
                    64,
                    1,
                    0))
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "_SUCCESS .a.crc a.parquet, true",
    "day=1/ _day=2/, true",
    "a.CSV b.jsonl.gz, true",
    "_SUCCESS, false",
    "a.csv notes.txt, false",
    "habits/ unrated/, false",
    "part-r-00001, false"
  })
  void aFolderIsATableIfItHasNothingElse(String names, boolean isTable) {
    assertThat(PreviewRules.isTable(entries(names))).isEqualTo(isTable);
  }

  @Test
  void aJobsTextHasAllPartsThatHaveBytes() {
    assertThat(PreviewRules.parts(entries("_SUCCESS part-r-00000 part-r-00001 part-r-00002")))
        .map(FileStatus::path)
        .containsExactly("/in/part-r-00001", "/in/part-r-00002");
    assertThat(PreviewRules.parts(entries("notes part-r-00001"))).isEmpty();
  }

  @Test
  void onlyAWholeFileHasABrokenLastLetter() {
    byte[] cut = {'a', (byte) 0xC3};
    assertThat(PreviewRules.text(cut, false)).contains("a");
    assertThat(PreviewRules.text(cut, true)).contains("a\ufffd");
    assertThat(PreviewRules.text("\ufeffab".getBytes(UTF_16LE), true)).contains("ab");
    assertThat(PreviewRules.text(new byte[] {'a', 0}, true)).isEmpty();
  }
}
