package dev.troupe.mapreduce.queries;

import static dev.troupe.mapreduce.api.OutputKind.TEXT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.api.InvalidJobException;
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
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TimeZone;
import java.util.concurrent.ConcurrentHashMap;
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
    assertThat(InMemory.run(new Right(), WORDS)).containsExactly("x", "xx");
  }

  static final class Optionally implements Pipeline {
    static String prefix = "";

    @Override
    public Output define(Inputs in) {
      if (in.parameters().asMap().containsKey("prefix")) {
        prefix = in.parameters().get("prefix");
      }
      return in.lines().map(word -> prefix + word).write(TEXT);
    }
  }

  @Test
  void aStaticFieldIsRefusedOnceAnyCodeHasSetIt() {
    assertThat(InMemory.run(new Optionally(), WORDS)).isEqualTo(WORDS);
    Limit.least = 2;
    Pipeline limited = in -> in.lines().filter(word -> word.length() >= Limit.least).write(TEXT);
    assertRefused(limited, "Limit.least", "code outside the tasks has set the static field least");
    assertThat(InMemory.run(limited, Map.of("job.task-state", "true"), WORDS)).hasSize(2);
  }

  static final class Limit {
    static int least;
  }

  static final class Singleton implements Pipeline {
    static final class Config {
      static Config one;
      long least;

      static Config get() {
        if (one == null) {
          one = new Config();
        }
        return one;
      }
    }

    @Override
    public Output define(Inputs in) {
      Config.get().least = in.parameters().get("least", 0);
      return in.lines().filter(word -> word.length() >= Config.get().least).write(TEXT);
    }
  }

  static final class PerThread implements Pipeline {
    static final ThreadLocal<Integer> SHORTEST = ThreadLocal.withInitial(() -> 0);

    @Override
    public Output define(Inputs in) {
      SHORTEST.set(3);
      return in.lines().filter(word -> word.length() >= SHORTEST.get()).write(TEXT);
    }
  }

  static final class Property implements Pipeline {
    @Override
    public Output define(Inputs in) {
      System.setProperty("words.least", "3");
      return in.lines().filter(word -> word.length() >= Long.getLong("words.least", 0)).write(TEXT);
    }
  }

  @Test
  void otherStateOfTheJvmIsRefusedEachTime() {
    for (int run = 0; run < 2; run++) {
      assertRefused(new Singleton(), "get().least = in.", "static field one");
      assertRefused(new PerThread(), "SHORTEST.set", "static field SHORTEST");
      assertRefused(new Property(), "System.setProperty", "system property words.least");
    }
  }

  @Test
  void soIsAPropertyOfThisProcess() {
    System.setProperty("words.most", "3");
    try {
      assertRefused(
          in -> in.lines().map(word -> word + System.getProperty("words.most")).write(TEXT),
          "getProperty",
          "this process has the system property words.most");
    } finally {
      System.clearProperty("words.most");
    }
    Pipeline right = in -> in.lines().map(word -> System.getProperty("user.dir")).write(TEXT);
    assertThat(InMemory.run(right, WORDS)).hasSize(3);
  }

  private static Pipeline withDefaults(String zone, Locale locale) {
    return in -> {
      TimeZone.setDefault(TimeZone.getTimeZone(zone));
      Locale.setDefault(locale);
      return in.lines().write(TEXT);
    };
  }

  @Test
  void soIsADefaultThatTasksDoNotHave() {
    TimeZone zone = TimeZone.getDefault();
    Locale locale = Locale.getDefault();
    try {
      assertRefused(withDefaults("Asia/Tokyo", Locale.US), "TimeZone.set", "default time zone");
      assertRefused(withDefaults("UTC", Locale.GERMANY), "Locale.set", "default locale");
      assertThat(InMemory.run(withDefaults("UTC", Locale.ROOT), WORDS)).isEqualTo(WORDS);
    } finally {
      TimeZone.setDefault(zone);
      Locale.setDefault(locale);
    }
  }

  @Test
  void soIsASingletonThatDefineFills() {
    for (int run = 0; run < 2; run++) {
      assertRefused(
          in -> {
            Lazy.get().wanted.add("a");
            return in.lines().filter(word -> Lazy.get().wanted.contains(word)).write(TEXT);
          },
          "wanted.add",
          "static field only");
    }
  }

  static final class Lazy {
    static Lazy only;
    final Set<String> wanted = new HashSet<>();

    static Lazy get() {
      if (only == null) {
        only = new Lazy();
      }
      return only;
    }
  }

  private static void assertRefused(Pipeline pipeline, String code, String cause) {
    assertThatThrownBy(() -> InMemory.run(pipeline, LEAST, WORDS))
        .isInstanceOf(InvalidJobException.class)
        .hasMessageContaining(cause)
        .satisfies(thrown -> assertThat(SourceLines.named(thrown.getMessage())).contains(code));
  }
}
