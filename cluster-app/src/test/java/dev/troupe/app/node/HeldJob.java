package dev.troupe.app.node;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.jobs.Sum;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;

/** Its input names a local file, which its mapper waits for. Any other line makes it throw. */
public final class HeldJob implements Job {

  /** Its name, its counter, its log and its exception all have this text. */
  public static final String MARKUP =
      "<img src=x onerror=alert(1)><script>alert(2)</script>&amp;\"'";

  private static final long POLL_NANOS = 50_000_000;

  @Override
  public void define(JobBuilder job) {
    job.name(MARKUP).mapper(Waiting.class).reducer(Sum.class);
  }

  /** Shows no progress while it waits, so its task gets a backup. */
  public static final class Waiting implements Mapper<Long, String, String, Long> {
    @Override
    public void map(Long offset, String line, Context<String, Long> context) {
      System.out.println("printed " + MARKUP + "x".repeat(500));
      if (!line.startsWith("/")) {
        throw new IllegalStateException("thrown " + MARKUP);
      }
      while (!Files.exists(Path.of(line))) {
        LockSupport.parkNanos(POLL_NANOS);
      }
      context.count("counted " + MARKUP, Long.MAX_VALUE);
      context.emit(line, 1L);
    }
  }
}
