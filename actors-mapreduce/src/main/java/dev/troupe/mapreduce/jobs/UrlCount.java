package dev.troupe.mapreduce.jobs;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.Mapper;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How often each URL was asked for (§2.3), without its query, in a web server's log of the Common
 * or the Combined Log Format.
 */
public final class UrlCount implements Job {

  @Override
  public void define(JobBuilder job) {
    job.name("urls").mapper(Requests.class).combiner(Sum.class).reducer(Sum.class);
  }

  static final class Requests implements Mapper<Long, String, String, Long> {

    /** The first quoted field; the referrer and the user agent come after it. */
    private final Matcher request = Pattern.compile("[^\"]*+\"[A-Z-]++ ([^\\s\"?]++)").matcher("");

    @Override
    public void map(Long offset, String line, Context<String, Long> context) {
      if (request.reset(line).lookingAt()) {
        context.emit(request.group(1), 1L);
      } else {
        context.count("lines without a request", 1);
      }
    }
  }
}
