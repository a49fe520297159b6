package dev.troupe.mapreduce.worker;

import dev.troupe.mapreduce.task.AttemptId;
import java.nio.file.Path;

/** Finds a map task's output on its worker's disk, for tests that damage it. */
public final class OutputFiles {

  private OutputFiles() {}

  public static Path of(Path disk, AttemptId attempt) {
    return new Folder(disk).output(attempt);
  }
}
