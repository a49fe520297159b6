package dev.troupe.mapreduce.example;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.CsvRow;
import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.jobs.Sum;

/** Adds up a column of CSV for each city. */
public class Revenue implements Job, Mapper<Long, CsvRow, String, Long> {
  @Override
  public void define(JobBuilder job) {
    job.input(InputKind.CSV).mapper(Revenue.class).reducer(Sum.class);
  }

  @Override
  public void map(Long offset, CsvRow row, Context<String, Long> context) {
    context.emit(row.get("city"), Long.parseLong(row.get("cents")));
  }
}
