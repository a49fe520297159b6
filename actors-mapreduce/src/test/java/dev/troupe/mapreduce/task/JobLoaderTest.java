package dev.troupe.mapreduce.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.api.Reducer;
import dev.troupe.mapreduce.jobs.Grep;
import dev.troupe.mapreduce.jobs.Same;
import dev.troupe.mapreduce.jobs.Sum;
import dev.troupe.mapreduce.jobs.WordCount;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What is wrong with a job is said before it starts. */
class JobLoaderTest {

  /** Its reducer wants numbers where words come. */
  public static final class Mismatched implements Job {
    @Override
    public void define(JobBuilder job) {
      job.mapper(TestJobs.OneKey.class).reducer(Sum.class);
    }
  }

  /** Its mapper emits what cannot be written. */
  public static final class Dated implements Job {
    @Override
    public void define(JobBuilder job) {
      job.mapper(Dates.class).reducer(Same.class);
    }

    static final class Dates implements Mapper<Long, String, Locale, Long> {
      @Override
      public void map(Long offset, String line, Context<Locale, Long> context) {
        context.emit(Locale.ROOT, offset);
      }
    }
  }

  /** Its mapper takes other records than lines. */
  public static final class Misread implements Job {
    @Override
    public void define(JobBuilder job) {
      job.mapper(Bytes.class).reducer(Same.class);
    }

    static final class Bytes implements Mapper<Long, byte[], Long, Long> {
      @Override
      public void map(Long offset, byte[] record, Context<Long, Long> context) {
        context.emit(offset, 1L);
      }
    }
  }

  /** Its combiner makes something else of the values. */
  public static final class Miscombined implements Job {
    @Override
    public void define(JobBuilder job) {
      job.mapper(TestJobs.FirstWords.class).combiner(Counts.class).reducer(Counts.class);
    }

    static final class Counts implements Reducer<String, Long, String, String> {
      @Override
      public void reduce(String key, Iterable<Long> values, Context<String, String> context) {
        context.emit(key, "many");
      }
    }
  }

  /** Without a constructor that anybody could call. */
  public static final class Closed implements Job {
    private Closed() {}

    @Override
    public void define(JobBuilder job) {
      job.mapper(TestJobs.OneKey.class).reducer(Same.class);
    }
  }

  private static JobSpec describe(Class<?> job, String... parameter) throws Exception {
    return describe(
        job.getName(), parameter.length == 0 ? Map.of() : Map.of(parameter[0], parameter[1]));
  }

  private static JobSpec describe(String job, Map<String, String> parameters) throws Exception {
    try (JobLoader loader = new JobLoader(Optional.empty())) {
      return loader.describe(job, List.of("/in"), "/out", parameters, Optional.empty());
    }
  }

  private static void refused(Class<?> job, String... expected) {
    assertThatThrownBy(() -> describe(job))
        .isInstanceOf(InvalidJobException.class)
        .hasMessageContainingAll(expected);
  }

  @Test
  void aJobIsDescribedByItsClass() throws Exception {
    JobSpec job = describe(WordCount.class, "job.reducers", "7");
    assertThat(job.reducers()).isEqualTo(7);
    assertThat(job.combiner()).contains(Sum.class.getName());
    assertThat(job.parameters()).containsEntry("job.reducers", "7");
  }

  @Test
  void typesThatDoNotFitAreNamed() {
    refused(Mismatched.class, "OneKey emits values of type java.lang.String", "Sum", "Long");
    refused(Dated.class, "java.util.Locale cannot be a key or value", "String, Long");
    refused(Misread.class, "TEXT", "java.lang.String", "byte[]");
    refused(Miscombined.class, "Counts");
    refused(Closed.class, "public constructor");
    refused(String.class, "does not implement");
  }

  @Test
  void parametersAreChecked() {
    refused(Grep.class, "-D grep.pattern=");
    assertThatThrownBy(() -> describe(Grep.class, "grep.pattern", "(")).hasMessageContaining("(");
    assertThatThrownBy(() -> describe(WordCount.class, "job.reducers", "-1"))
        .hasMessageContaining("job.reducers must be from 0 to 10000");
    assertThatThrownBy(() -> describe(WordCount.class, "job.reducers", "many"))
        .hasMessageContaining("'many'");
    assertThatThrownBy(() -> describe(WordCount.class, "job.skip-bad-records", "perhaps"))
        .hasMessageContaining("true or false");
  }

  @Test
  void parametersOfTheInputAreChecked() {
    assertThatThrownBy(() -> describe(WordCount.class, "input.encoding", "klingon"))
        .isInstanceOf(InvalidJobException.class)
        .hasMessageContaining("no character set 'klingon'");
    assertThatThrownBy(() -> describe(WordCount.class, "record.max-bytes", "0"))
        .isInstanceOf(InvalidJobException.class)
        .hasMessageContaining("record.max-bytes must be from 1");
  }

  @Test
  void missingClassesAndJarsAreNamed() {
    assertThatThrownBy(() -> describe("com.example.Nobody", Map.of()))
        .hasMessageContaining("there is no class com.example.Nobody");
    assertThatThrownBy(() -> new JobLoader(Optional.of(Path.of("/no/such.jar"))))
        .hasMessageContaining("/no/such.jar");
  }
}
