package com.example.words;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.jobs.Sum;
import dev.troupe.mapreduce.jobs.Words;

/** The job. Every node has it on its class path, so no jar is sent. */
public final class CountWords implements Job, Mapper<Long, String, String, Long> {
  @Override
  public void define(JobBuilder job) {
    job.mapper(CountWords.class).combiner(Sum.class).reducer(Sum.class).reducers(1);
  }

  @Override
  public void map(Long offset, String line, Context<String, Long> context) {
    Words.of(line, word -> context.emit(word, 1L));
  }
}
