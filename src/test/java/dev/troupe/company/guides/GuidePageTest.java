package dev.troupe.company.guides;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.company.guides.GuidePage.Step;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The guides' tests miss no block of a page, and no wrong line of an output. */
@Tag("structure")
class GuidePageTest {

  @Test
  void filesAreSavedCommandsPastedAndQuotationsLeftToTheSnippets() {
    GuidePage page =
        new GuidePage(
            """
            Save this as `A.java`:

            ```java
            saved
            ```

            ```java
            quoted
            ```

            ```sh
            run
            ```

            ```text
            done
            ```
            """);

    assertThat(page.steps())
        .containsExactly(
            new Step("cat > 'A.java' << 'END OF FILE'\nsaved\nEND OF FILE\n", Optional.empty()),
            new Step("run\n", Optional.of("done\n")));
    assertThat(page.withoutFiles()).contains("```java\nquoted\n```").doesNotContain("saved");
    assertThatThrownBy(new GuidePage("```bash\nrun\n```\n")::steps).hasMessageContaining("run");
  }

  @Test
  void onlySpacingMarkedGapsAndVaryingPartsMayDiffer() {
    Step step = new Step("", Optional.of("took 3 s\n...\nsum  1.5\n"));
    Pattern time = Pattern.compile("\\d+ s");

    assertThat(step.fits("took 12 s\nsum 1.5\n", time)).isTrue();
    assertThat(step.fits("took 3 s\na\nb\n  sum 1.5\n", time)).isTrue();
    assertThat(step.fits("took 3 s\nsum 125\n", time)).isFalse();
    assertThat(step.fits("took 3 s\nno sum 1.5\n", time)).isFalse();
    assertThat(step.fits("took 3 s\nsum 1.5\nmore\n", time)).isFalse();
    assertThat(step.fits("sum 1.5\n", time)).isFalse();
  }
}
