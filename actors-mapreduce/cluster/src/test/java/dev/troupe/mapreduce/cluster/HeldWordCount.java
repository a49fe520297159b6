package dev.troupe.mapreduce.cluster;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.api.Reducer;
import dev.troupe.mapreduce.jobs.Sum;
import dev.troupe.mapreduce.jobs.Words;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** A word count that waits at the line {@link #HOLD}, and before it reduces, for the test. */
final class HeldWordCount implements Job {
  /** It has no word. */
  static final String HOLD = "---";

  private static volatile HeldWordCount current;

  final Gate mapping = new Gate();
  final Gate reducing = new Gate();

  static final class Gate {
    private final CountDownLatch reached = new CountDownLatch(1);
    private final CountDownLatch open = new CountDownLatch(1);

    void awaitTask() throws InterruptedException {
      reached.await();
    }

    void open() {
      open.countDown();
    }

    private void pass(Context<?, ?> context) throws InterruptedException {
      reached.countDown();
      while (!open.await(100, TimeUnit.MILLISECONDS)) {
        context.alive();
      }
    }
  }

  @Override
  public void define(JobBuilder job) {
    current = this;
    job.mapper(Ones.class).combiner(Sum.class).reducer(Total.class);
  }

  static final class Ones implements Mapper<Long, String, String, Long> {
    @Override
    public void map(Long offset, String line, Context<String, Long> context)
        throws InterruptedException {
      if (line.equals(HOLD)) {
        current.mapping.pass(context);
      }
      Words.of(line, word -> context.emit(word, 1L));
    }
  }

  static final class Total implements Reducer<String, Long, String, Long> {
    @Override
    public void begin(Context<String, Long> context) throws InterruptedException {
      current.reducing.pass(context);
    }

    @Override
    public void reduce(String word, Iterable<Long> counts, Context<String, Long> context) {
      new Sum<String>().reduce(word, counts, context);
    }
  }
}
