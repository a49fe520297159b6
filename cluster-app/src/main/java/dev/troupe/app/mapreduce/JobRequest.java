package dev.troupe.app.mapreduce;

import java.nio.file.Path;
import java.util.List;

/**
 * What a command wants to run.
 *
 * @param job the class of a job or a chain
 * @param jars the one with that class, and then its libraries; none for what Troupe brings
 * @param paths the inputs, and last the output
 */
public record JobRequest(String job, List<Path> jars, List<String> paths) {

  /** Paths and patterns. */
  public List<String> inputs() {
    return paths.subList(0, paths.size() - 1);
  }

  /** The folder that is to be made. */
  public String output() {
    return paths.get(paths.size() - 1);
  }
}
