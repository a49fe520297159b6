package dev.troupe.mapreduce.jobs;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.Mapper;

/** How often each word is in the input (§2.1); {@link Words} says what a word is. */
public final class WordCount implements Job {

  @Override
  public void define(JobBuilder job) {
    job.name("word count")
        .mapper(Fields.areInput(job) ? OnesOfFields.class : Ones.class)
        .combiner(Sum.class)
        .reducer(Sum.class);
  }

  /** Emits each word with a 1. */
  public static final class Ones implements Mapper<Long, String, String, Long> {
    @Override
    public void map(Long offset, String line, Context<String, Long> context) {
      Words.of(line, word -> context.emit(word, 1L));
    }
  }

  /** The same for the values in CSV or JSON. */
  static final class OnesOfFields<V> implements Mapper<Long, V, String, Long> {
    @Override
    public void map(Long offset, V record, Context<String, Long> context) {
      Fields.of(record, context).forEach(text -> Words.of(text, word -> context.emit(word, 1L)));
    }
  }
}
