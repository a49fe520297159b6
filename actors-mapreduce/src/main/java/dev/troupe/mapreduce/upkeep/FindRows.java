package dev.troupe.mapreduce.upkeep;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.jobs.Sum;
import dev.troupe.mapreduce.task.table.AnyRow;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.Map;
import java.util.stream.Collectors;

/** Counts the rows of each file that a {@link RowMatch} takes out. Journals hold this name. */
final class FindRows implements Job, Mapper<Long, AnyRow, String, Long> {
  private RowMatch match;
  private long found;

  @Override
  public void define(JobBuilder job) {
    job.name("find rows")
        .input(InputKind.TABLE)
        .mapper(FindRows.class)
        .reducer(Sum.class)
        .reducers(1);
  }

  @Override
  public void begin(Context<String, Long> context) {
    match = RowMatch.of(context.parameters()).orElseThrow();
  }

  @Override
  public void map(Long position, AnyRow row, Context<String, Long> context) {
    if (match.test(row, context.file())) {
      found++;
    }
  }

  @Override
  public void end(Context<String, Long> context) {
    if (found > 0) {
      context.emit(URLEncoder.encode(context.file(), UTF_8), found);
    }
  }

  /** The counts in the job's output, by path. */
  static Map<String, Long> parse(byte[] output) {
    return new String(output, UTF_8)
        .lines()
        .map(line -> line.split("\t", 2))
        .collect(
            Collectors.toMap(
                pair -> URLDecoder.decode(pair[0], UTF_8), pair -> Long.valueOf(pair[1])));
  }
}
