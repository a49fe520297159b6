package dev.troupe.mapreduce.task;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.api.Reducer;
import dev.troupe.mapreduce.jobs.Sum;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A combiner runs within a mapper's emit, so the mapper can catch what it throws. */
class CombinerFailureTest {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({"exception,stop", "exception,go on", "error,stop", "error,go on"})
  void theTaskFailsWithTheCombinersReason(String thrown, String then) throws IOException {
    Path input = Files.writeString(folder.resolve("in"), thrown + "\n");
    Job job =
        builder ->
            builder
                .mapper(then.equals("stop") ? Stops.class : GoesOn.class)
                .combiner(FailsOnce.class)
                .reducer(Sum.class);
    JobSpec spec =
        JobBuilder.describe(
            job,
            List.of(input.toString()),
            folder.resolve("out").toString(),
            Map.of(),
            Optional.empty());

    assertThatThrownBy(() -> LocalRunner.run(spec, getClass().getClassLoader()))
        .isInstanceOf(TaskFailure.class)
        .hasMessageContaining("the combiner's " + thrown);
  }

  private static void emitUntilFailure(String line, Context<String, Long> context) {
    try {
      for (int i = 0; i < 20_000; i++) {
        context.emit(line.substring(0, 5), 1L);
      }
    } catch (Throwable ignored) {
      context.count("caught", 1);
    }
  }

  static final class Stops implements Mapper<Long, String, String, Long> {
    @Override
    public void map(Long offset, String line, Context<String, Long> context) {
      emitUntilFailure(line, context);
    }
  }

  static final class GoesOn implements Mapper<Long, String, String, Long> {
    @Override
    public void map(Long offset, String line, Context<String, Long> context) {
      emitUntilFailure(line, context);
      emitUntilFailure(line, context);
    }
  }

  static final class FailsOnce implements Reducer<String, Long, String, Long> {
    private boolean failed;

    @Override
    public void reduce(String key, Iterable<Long> values, Context<String, Long> context) {
      if (!failed) {
        failed = true;
        if (key.equals("error")) {
          throw new AssertionError("the combiner's error");
        }
        throw new IllegalStateException("the combiner's exception");
      }
      values.forEach(value -> context.emit(key, value));
    }
  }
}
