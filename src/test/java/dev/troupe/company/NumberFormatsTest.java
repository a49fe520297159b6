package dev.troupe.company;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Digits and decimal marks follow the machine's language unless a format names a locale. */
@Tag("structure")
class NumberFormatsTest {
  private static final Pattern STATEMENT_END = Pattern.compile("[;{}]\n(?=\\s*+(?:[}/@]|\\w))");
  private static final Pattern NUMBER = Pattern.compile("(?<!%)%(?:\\d+\\$)?[-+,0-9.]*[dfeg]");
  private static final Pattern FORMATS = Pattern.compile("\\.(formatted|format|printf)\\(");

  private static Stream<String> withoutLocale(String source) {
    return STATEMENT_END
        .splitAsStream(source)
        .filter(code -> FORMATS.matcher(code).find() && NUMBER.matcher(code).find())
        .filter(code -> !code.contains("Locale.ROOT"));
  }

  @Test
  void theRuleSeesAFormatWithoutALocale() {
    assertThat(withoutLocale("return \"part-%05d\"\n.formatted(n);\n}")).hasSize(1);
    assertThat(withoutLocale("return String.format(Locale.ROOT, \"%05d\", n);\n}")).isEmpty();
  }

  @Test
  void noNumberIsFormattedInTheMachinesLanguage() throws IOException {
    List<Path> sources =
        ProjectFiles.all().stream()
            .filter(file -> file.toUri().getPath().contains("/src/main/java/dev/troupe/"))
            .toList();
    List<String> found = new ArrayList<>();
    for (Path source : sources) {
      withoutLocale(Files.readString(source))
          .forEach(code -> found.add(source.getFileName() + code));
    }
    assertThat(sources).hasSizeGreaterThan(500);
    assertThat(found).isEmpty();
  }
}
