package dev.troupe.mapreduce.queries;

import static dev.troupe.mapreduce.api.OutputKind.TEXT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.pipeline.Filter;
import dev.troupe.mapreduce.pipeline.InMemory;
import dev.troupe.mapreduce.pipeline.Inputs;
import dev.troupe.mapreduce.pipeline.Output;
import dev.troupe.mapreduce.pipeline.Pipeline;
import dev.troupe.mapreduce.pipeline.Table;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Shows that a pipeline's fields reach its tasks, and that no static field does so unnoticed. */
class FieldsTest {

  private static final List<String> WORDS = List.of("a", "bb", "ccc");
  private static final Map<String, String> LEAST = Map.of("least", "3");

  abstract static class Base {
    long least;
  }

  static final class WithFields extends Base implements Pipeline {
    private final String suffix;

    @SuppressWarnings("UnnecessaryLambda") // It makes a cycle with the pipeline.
    private final Filter<String> isLong = word -> word.length() >= least;

    private Table<String> words;

    WithFields(String suffix) {
      this.suffix = suffix;
    }

    @Override
    public Output define(Inputs in) {
      words = in.lines().filter(isLong).filter(word -> isLong.test(word));
      least = in.parameters().get("least", 0);
      return words.distinct().map(this::marked).write(TEXT);
    }

    private String marked(String word) {
      return word + suffix;
    }
  }

  @Test
  void fieldsHaveTheValuesThatDefineLeaves() {
    assertThat(InMemory.run(new WithFields("!"), LEAST, WORDS)).containsExactly("ccc!");
  }

  static final class WithFormat implements Pipeline {
    private final DateTimeFormatter format = DateTimeFormatter.BASIC_ISO_DATE;

    @Override
    public Output define(Inputs in) {
      return in.lines().map(line -> LocalDate.parse(line, format)).write(TEXT);
    }
  }

  static final class Numbering implements Pipeline {
    private long next;

    @Override
    public Output define(Inputs in) {
      return in.lines().map(line -> next++).write(TEXT);
    }
  }

  @Test
  void aFieldThatTasksCannotShareIsRefused() {
    assertRefused(new WithFormat(), "parse(line, format)", "field format, whose value cannot");
    assertRefused(new Numbering(), "next++", "changes the field next");
  }

  static final class Assigns implements Pipeline {
    static long least;

    @Override
    public Output define(Inputs in) {
      least = in.parameters().get("least", 0);
      return in.lines().filter(Assigns::isLong).write(TEXT);
    }

    private static boolean isLong(String word) {
      return word.length() >= least;
    }
  }

  static final class Fills implements Pipeline {
    static final Set<String> WANTED = new HashSet<>();

    @Override
    public Output define(Inputs in) {
      WANTED.add(in.parameters().get("least"));
      return in.lines().filter(word -> WANTED.contains(word)).write(TEXT);
    }
  }

  static final class Limits {
    static final Limits ALL = new Limits();
    long least;
  }

  record Checked(String word) {
    Checked {
      word = word.length() < Limits.ALL.least ? "" : word;
    }
  }

  static final class Configures implements Pipeline {
    @Override
    public Output define(Inputs in) {
      Limits.ALL.least = in.parameters().get("least", 0);
      return in.lines().map(Checked::new).write(TEXT);
    }
  }

  static final class Constructed implements Pipeline {
    static int most = 100;

    @SuppressWarnings("StaticAssignmentInConstructor") // That is the slip.
    Constructed(int given) {
      most = given;
    }

    @Override
    public Output define(Inputs in) {
      return in.lines().filter(word -> word.length() <= most).write(TEXT);
    }
  }

  @Test
  void aStaticFieldThatThePipelineSetsIsRefusedEachTime() {
    for (int run = 0; run < 2; run++) {
      assertRefused(new Assigns(), "least = in.", "static field least");
      assertRefused(new Fills(), "WANTED.add", "static field WANTED");
      assertRefused(new Configures(), "ALL.least = in.", "static field ALL");
      assertRefused(new Constructed(2), "most = given", "static field most");
    }
  }

  static final class Right implements Pipeline {
    static final Map<String, Pattern> CACHE = new ConcurrentHashMap<>();
    static long runs;
    static int most = 2;
    static Pattern lazy;

    static Pattern letters() {
      if (lazy == null) {
        lazy = CACHE.computeIfAbsent("[a-z]+", Pattern::compile);
      }
      return lazy;
    }

    @Override
    public Output define(Inputs in) {
      runs++;
      String pattern = letters().pattern().substring(0, most + 3);
      return in.lines()
          .filter(word -> letters().matcher(word).matches() && word.length() <= most)
          .map(word -> word.replaceAll(pattern, "x"))
          .write(TEXT);
    }
  }

  @Test
  void constantsCachesAndFieldsOfDefineAloneAreLeftInPeace() {
    assertThat(warningsOf(new Right())).isEmpty();
    assertThat(InMemory.run(new Right(), WORDS)).containsExactly("x", "xx");
  }

  static final class Optionally implements Pipeline {
    static String prefix = "";
    static final Set<String> SEEN = new HashSet<>();

    @Override
    public Output define(Inputs in) {
      if (in.parameters().asMap().containsKey("prefix")) {
        prefix = in.parameters().get("prefix");
      }
      return in.lines().filter(word -> SEEN.add(word)).map(word -> prefix + word).write(TEXT);
    }
  }

  @Test
  void whatARightProgramMayDoGivesAWarning() {
    assertThat(warningsOf(new Optionally()))
        .satisfiesExactlyInAnyOrder(
            text -> assertThat(SourceLines.named(text)).contains("prefix = in."),
            text -> assertThat(text).contains("changes the static field SEEN"));
  }

  @Test
  void soDoesALocalVariableThatFunctionsChange() {
    AtomicLong id = new AtomicLong();
    long[] last = {0};
    Set<String> seen = new HashSet<>();
    assertThat(warningsOf(in -> in.lines().map(word -> id.incrementAndGet()).write(TEXT)))
        .singleElement()
        .asString()
        .contains("own copy of the function's AtomicLong");
    assertThat(warningsOf(in -> in.lines().map(word -> last[0]++).write(TEXT))).hasSize(1);
    assertThat(warningsOf(in -> in.lines().filter(word -> seen.add(word)).write(TEXT))).hasSize(1);
    assertThat(warningsOf(in -> in.lines().map(word -> last[0] + seen.size()).write(TEXT)))
        .isEmpty();
  }

  private static List<String> warningsOf(Pipeline pipeline) {
    return Inputs.plan(pipeline, 1, new Parameters(LEAST)).warnings();
  }

  private static void assertRefused(Pipeline pipeline, String code, String cause) {
    assertThatThrownBy(() -> InMemory.run(pipeline, LEAST, WORDS))
        .isInstanceOf(InvalidJobException.class)
        .hasMessageContaining(cause)
        .satisfies(thrown -> assertThat(SourceLines.named(thrown.getMessage())).contains(code));
  }
}
