package dev.troupe.app.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.app.CommandFailure;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WordTextTest {

  @TempDir Path folder;

  @Test
  void countsWordsOverFilesAndRounds() throws Exception {
    Path one = Files.writeString(folder.resolve("one"), "The cat, the-dog; 12 CATS");
    Path two = Files.writeString(folder.resolve("two"), "the\ncat");
    WordText text = WordText.ofFiles(List.of(one, two));
    assertThat(text.words()).hasSize(7);
    assertThat(text.count(3))
        .isEqualTo(new TreeMap<>(Map.of("the", 9L, "cat", 6L, "dog", 3L, "cats", 3L)));
  }

  @Test
  void everyKindOfDifferenceIsFound() {
    Map<String, Long> expected = Map.of("same", 1L, "fewer", 5L, "lost", 2L);
    Map<String, Long> found = Map.of("same", 1L, "fewer", 4L, "alien", 7L);
    assertThat(WordText.differences(expected, expected)).isEmpty();
    assertThat(WordText.differences(expected, found))
        .isEqualTo(
            Map.of(
                "fewer", "expected 5, found 4",
                "lost", "expected 2, found 0",
                "alien", "expected 0, found 7"));
  }

  @Test
  void aTextWithoutWordsIsRefused() throws Exception {
    Path numbers = Files.writeString(folder.resolve("numbers"), "1 2 3");
    assertThatThrownBy(() -> WordText.ofFiles(List.of(numbers)))
        .isInstanceOf(CommandFailure.class)
        .hasMessageContaining("numbers");
  }

  @Test
  void eachFileIsReadInItsOwnEncoding() throws Exception {
    String line = "Stra\u00dfe two";
    List<Path> files = new ArrayList<>();
    for (String charset : List.of("UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE")) {
      files.add(
          Files.write(folder.resolve("marked " + charset), ("\ufeff" + line).getBytes(charset)));
    }
    for (String charset : List.of("UTF-8", "UTF-16LE", "UTF-16BE", "ISO-8859-1")) {
      files.add(Files.write(folder.resolve(charset), line.getBytes(charset)));
    }
    WordText text = WordText.ofFiles(files);
    assertThat(text.count(1)).isEqualTo(Map.of("stra\u00dfe", 9L, "two", 9L));
    assertThat(text.bytes()).asString(StandardCharsets.UTF_8).isEqualTo((line + "\n").repeat(9));
  }
}
