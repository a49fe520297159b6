package dev.troupe.company.example;

import dev.troupe.mapreduce.api.Chain;
import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.api.Nothing;
import dev.troupe.mapreduce.api.Steps;
import dev.troupe.mapreduce.jobs.WordCount;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.Set;

/** The words of a text that a dictionary lacks, with their counts. */
public class RareWords implements Chain {
  @Override
  public Steps.Step run(Steps steps) throws InterruptedException {
    Steps.Step counts = steps.run(new WordCount(), steps.inputs(), Map.of());
    return steps.run(new Unknown(), counts);
  }

  /** Keeps the lines whose first field is not in the side file. */
  public static class Unknown implements Job, Mapper<Long, String, String, Nothing> {
    private Set<String> known;

    @Override
    public void define(JobBuilder job) {
      job.mapper(Unknown.class).mapOnly();
    }

    @Override
    public void begin(Context<String, Nothing> context) throws IOException {
      known = Set.copyOf(Files.readAllLines(context.sideFile("dictionary")));
    }

    @Override
    public void map(Long offset, String line, Context<String, Nothing> context) {
      if (!known.contains(line.split("\t", 2)[0])) {
        context.emit(line, Nothing.NOTHING);
      }
    }
  }
}
