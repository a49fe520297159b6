package dev.troupe.mapreduce.task.output;

import java.io.IOException;
import java.io.OutputStream;
import org.apache.pekko.annotation.InternalApi;

/** Where the bytes of a task's output go. */
@InternalApi
@FunctionalInterface
public interface Target {
  OutputStream open() throws IOException;
}
