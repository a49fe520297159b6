import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.api.Reducer;

/** A word count for Troupe that uses none of the built-in parts. */
public final class UserWordCount implements Job {

  @Override
  public void define(JobBuilder job) {
    job.mapper(Ones.class).combiner(Add.class).reducer(Add.class);
  }

  public static final class Ones implements Mapper<Long, String, String, Long> {
    @Override
    public void map(Long offset, String line, Context<String, Long> context) {
      for (String word : Tokens.of(line)) {
        context.emit(word, 1L);
      }
    }
  }

  public static final class Add implements Reducer<String, Long, String, Long> {
    @Override
    public void reduce(String word, Iterable<Long> counts, Context<String, Long> context) {
      long sum = 0;
      for (long count : counts) {
        sum += count;
      }
      context.emit(word, sum);
    }
  }
}
