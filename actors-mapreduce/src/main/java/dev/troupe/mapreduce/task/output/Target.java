package dev.troupe.mapreduce.task.output;

import java.io.IOException;
import java.io.OutputStream;

/** Where the bytes of a task's output go. */
@FunctionalInterface
public interface Target {
  OutputStream open() throws IOException;
}
