package dev.troupe.mapreduce.jobs;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.api.Parameters;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * The lines in which a regular expression of Java is found, each with its file before it (§2.3);
 * the lines of a file are in their order.
 */
public final class Grep implements Job {

  /** The parameter that has the regular expression. */
  public static final String PATTERN = "grep.pattern";

  @Override
  public void define(JobBuilder job) {
    pattern(job.parameters());
    job.name("grep")
        .mapper(Fields.areInput(job) ? MatchesOfFields.class : Matches.class)
        .reducer(Same.class);
  }

  private static Pattern pattern(Parameters parameters) {
    try {
      return Pattern.compile(parameters.get(PATTERN));
    } catch (PatternSyntaxException e) {
      throw new IllegalArgumentException(
          PATTERN + " is no regular expression: " + e.getMessage(), e);
    }
  }

  /** Emits each line that matches, under its file. */
  public static final class Matches implements Mapper<Long, String, String, String> {
    private Pattern pattern;

    @Override
    public void begin(Context<String, String> context) {
      pattern = pattern(context.parameters());
    }

    @Override
    public void map(Long offset, String line, Context<String, String> context) {
      if (pattern.matcher(line).find()) {
        context.emit(context.file(), line);
      }
    }
  }

  /** Emits each record of CSV or JSON in which a value matches, as it is in its file. */
  static final class MatchesOfFields<V> implements Mapper<Long, V, String, String> {
    private Pattern pattern;

    @Override
    public void begin(Context<String, String> context) {
      pattern = pattern(context.parameters());
    }

    @Override
    public void map(Long offset, V record, Context<String, String> context) {
      if (Fields.of(record, context).stream().anyMatch(pattern.asPredicate())) {
        context.emit(context.file(), record.toString());
      }
    }
  }
}
