package dev.troupe.company.stored;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.Reducer;
import dev.troupe.mapreduce.jobs.Sum;
import dev.troupe.mapreduce.jobs.WordCount;
import java.nio.file.Files;
import java.nio.file.Path;

/** A word count whose reducer waits as long as the file in the parameter "hold" exists. */
public final class HeldCount implements Job, Reducer<String, Long, String, Long> {
  @Override
  public void define(JobBuilder job) {
    job.mapper(WordCount.Ones.class).reducer(HeldCount.class);
  }

  @Override
  public void begin(Context<String, Long> context) throws Exception {
    Path hold = Path.of(context.parameters().get("hold"));
    if (Files.exists(hold)) {
      Files.writeString(hold, "waiting");
    }
    while (Files.exists(hold)) {
      context.alive();
      Thread.sleep(100);
    }
  }

  @Override
  public void reduce(String word, Iterable<Long> counts, Context<String, Long> context) {
    new Sum<String>().reduce(word, counts, context);
  }
}
