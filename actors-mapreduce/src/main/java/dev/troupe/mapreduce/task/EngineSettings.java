package dev.troupe.mapreduce.task;

import org.apache.pekko.annotation.InternalApi;

/**
 * How tasks use memory and disk; {@code troupe.mapreduce.task} in {@code reference.conf} says more.
 *
 * @param sortBufferBytes how much of a map task's output is in memory at most
 * @param mergeFanIn how many files are merged at once
 * @param deflate whether what tasks write for others is made shorter
 */
@InternalApi
public record EngineSettings(int sortBufferBytes, int mergeFanIn, boolean deflate) {

  /** The sort buffer in this JVM, which leaves most of the heap to the job's own code. */
  public int bufferBytes() {
    return (int) Math.min(sortBufferBytes, Runtime.getRuntime().maxMemory() / 8 * 3);
  }
}
