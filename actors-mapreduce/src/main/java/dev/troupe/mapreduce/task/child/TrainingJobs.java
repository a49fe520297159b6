package dev.troupe.mapreduce.task.child;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.api.Reducer;
import dev.troupe.mapreduce.jobs.Sort;
import dev.troupe.mapreduce.jobs.Sum;
import dev.troupe.mapreduce.jobs.WordCount;
import java.util.List;
import java.util.SplittableRandom;

/**
 * The jobs of a {@link JitTraining}, and their input. There are three mappers and three combiners:
 * where the JIT compiler has seen only one or two classes, it bets on those, and the code is thrown
 * away when a user's class comes.
 */
final class TrainingJobs {

  static final Job SORT = new Sort();

  static final List<Job> COUNTS =
      List.of(
          new WordCount(),
          job -> job.mapper(Words.class).combiner(Most.class).reducer(Sum.class),
          job -> job.mapper(Initials.class).combiner(Count.class).reducer(Count.class));

  private static final int WORDS_IN_LINE = 12;
  private static final int VOCABULARY_BITS = 18;

  private TrainingJobs() {}

  /**
   * Lines of about so many bytes, whose words are the longer the rarer they are. It is ASCII, or
   * {@code String}'s methods would be compiled for two encodings in a job that has one.
   */
  static String text(int bytes, long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    StringBuilder text = new StringBuilder();
    while (text.length() < bytes) {
      int bits = Math.min(random.nextInt(VOCABULARY_BITS), random.nextInt(2 * VOCABULARY_BITS));
      long letters = (random.nextInt(1 << bits) + 1) * 0x9e3779b97f4a7c15L;
      for (int left = 1 + (int) ((letters >>> 60) * bits / 16); left > 0; left--) {
        text.append((char) ('a' + (letters & 15)));
        letters >>>= 3;
      }
      text.append(random.nextInt(WORDS_IN_LINE) == 0 ? '\n' : ' ');
    }
    return text.toString();
  }

  static final class Words implements Mapper<Long, String, String, Long> {
    @Override
    public void map(Long offset, String line, Context<String, Long> context) {
      for (String word : line.split(" ", -1)) {
        context.emit(word, 1L);
      }
    }
  }

  /** Its values differ, so the sorter cannot just count them. */
  static final class Initials implements Mapper<Long, String, String, Long> {
    @Override
    public void map(Long offset, String line, Context<String, Long> context) {
      context.emit(line.substring(0, Math.min(3, line.length())), offset);
    }
  }

  static final class Most implements Reducer<String, Long, String, Long> {
    @Override
    public void reduce(String key, Iterable<Long> values, Context<String, Long> context) {
      long most = 0;
      for (long value : values) {
        most = Math.max(most, value);
      }
      context.emit(key, most);
    }
  }

  static final class Count implements Reducer<String, Long, String, Long> {
    @Override
    public void reduce(String key, Iterable<Long> values, Context<String, Long> context) {
      long count = 0;
      for (long unused : values) {
        count++;
      }
      context.emit(key, count);
    }
  }
}
