package dev.troupe.mapreduce;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.api.Reducer;
import java.util.StringJoiner;
import org.apache.pekko.annotation.InternalApi;

/**
 * Where each word stands, in the order in which the reducer gets the places: a job whose output
 * shows whether values come in the order of the input. The word {@link #DEADLY} ends its mapper.
 */
@InternalApi
public final class Places implements Job {

  /** In an input it lets the job fail. */
  static final String DEADLY = "deadly";

  @Override
  public void define(JobBuilder job) {
    job.name("places").mapper(Find.class).reducer(Join.class).reducers(3);
  }

  /** Emits each word with the offset of its line. */
  public static final class Find implements Mapper<Long, String, String, Long> {
    @Override
    public void map(Long offset, String line, Context<String, Long> context) {
      for (String word : line.split(" ", -1)) {
        if (word.equals(DEADLY)) {
          throw new IllegalStateException("a deadly word at " + offset);
        }
        context.emit(word, offset);
      }
    }
  }

  /** Lists the places as they come. */
  public static final class Join implements Reducer<String, Long, String, String> {
    @Override
    public void reduce(String word, Iterable<Long> places, Context<String, String> context) {
      StringJoiner all = new StringJoiner(" ");
      places.forEach(place -> all.add(place.toString()));
      context.emit(word, all.toString());
    }
  }
}
