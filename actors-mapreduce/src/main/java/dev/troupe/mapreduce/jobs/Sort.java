package dev.troupe.mapreduce.jobs;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.api.Nothing;
import dev.troupe.mapreduce.task.check.AbsentField;

/**
 * All lines in the order of their code points. Each output file has a range of them, so that the
 * files one after the other are sorted, too (§5.3).
 */
public final class Sort implements Job {

  @Override
  public void define(JobBuilder job) {
    if (job.parameters().asMap().containsKey(AbsentField.FIELD)) {
      throw new IllegalArgumentException(
          "sort orders whole records, and takes no " + AbsentField.FIELD);
    }
    job.name("sort")
        .mapper(Fields.areInput(job) ? Records.class : Lines.class)
        .reducer(Same.class)
        .partitioner(RangePartitioner.class);
  }

  /** Emits each line as a key. */
  public static final class Lines implements Mapper<Long, String, String, Nothing> {
    @Override
    public void map(Long offset, String line, Context<String, Nothing> context) {
      context.emit(line, Nothing.NOTHING);
    }
  }

  /** Emits each record of CSV or JSON as a key, as it is in its file. */
  static final class Records<V> implements Mapper<Long, V, String, Nothing> {
    @Override
    public void map(Long offset, V record, Context<String, Nothing> context) {
      context.emit(record.toString(), Nothing.NOTHING);
    }
  }
}
