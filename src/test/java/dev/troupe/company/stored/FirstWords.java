package dev.troupe.company.stored;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.api.Reducer;

/** Finds the first word of each length in alphabetical order, by a secondary sort. */
public final class FirstWords implements Job, Mapper<Long, String, FirstWords.Key, String> {
  public record Key(int length, String word) {}

  @Override
  public void define(JobBuilder job) {
    job.mapper(FirstWords.class).groupByFirst(1).reducer(First.class);
  }

  @Override
  public void map(Long offset, String line, Context<Key, String> context) {
    for (String word : line.split(" ", -1)) {
      context.emit(new Key(word.length(), word), word);
    }
  }

  /** Keeps one word of a group. */
  public static final class First implements Reducer<Key, String, Integer, String> {
    @Override
    public void reduce(Key key, Iterable<String> words, Context<Integer, String> context) {
      context.emit(key.length(), words.iterator().next());
    }
  }
}
