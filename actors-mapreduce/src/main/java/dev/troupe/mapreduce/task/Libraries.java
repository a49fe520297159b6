package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.api.JobSpec;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.annotation.InternalApi;

/** The jars that a job brings besides its own. */
@InternalApi
public final class Libraries {

  private Libraries() {}

  /** The parameter that has the path in GFS of a library; they are counted from 1. */
  public static String parameter(int number) {
    return "job.library." + number;
  }

  /** Their paths, in the order in which classes are looked for. */
  public static List<String> of(JobSpec job) {
    List<String> paths = new ArrayList<>();
    while (job.parameters().containsKey(parameter(paths.size() + 1))) {
      paths.add(job.parameters().get(parameter(paths.size() + 1)));
    }
    return paths;
  }
}
