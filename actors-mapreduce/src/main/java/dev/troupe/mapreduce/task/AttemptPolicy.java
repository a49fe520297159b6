package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Parameters;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.pekko.annotation.InternalApi;

/**
 * Decides how often a job's tasks may run. Troupe's parameter wins over Hadoop's for one phase.
 * Only {@link #check} throws, because a coordinator must survive a job that was described without
 * that check.
 */
@InternalApi
public final class AttemptPolicy {
  private static final String COUNT = "[1-9][0-9]?|100";

  private AttemptPolicy() {}

  private static List<String> backupNames(TaskId.Kind kind) {
    return kind == TaskId.Kind.MAP
        ? List.of(
            "job.backup-tasks",
            "mapreduce.map.speculative",
            "mapred.map.tasks.speculative.execution")
        : List.of(
            "job.backup-tasks",
            "mapreduce.reduce.speculative",
            "mapred.reduce.tasks.speculative.execution");
  }

  private static List<String> attemptNames(TaskId.Kind kind) {
    return kind == TaskId.Kind.MAP
        ? List.of("mapreduce.map.maxattempts", "mapred.map.max.attempts")
        : List.of("mapreduce.reduce.maxattempts", "mapred.reduce.max.attempts");
  }

  public static Stream<String> names() {
    return Stream.of(TaskId.Kind.values())
        .flatMap(kind -> Stream.concat(backupNames(kind).stream(), attemptNames(kind).stream()));
  }

  /** Whether a slow task may run a second time while its attempt goes on (§3.6). */
  public static boolean allowsBackups(JobSpec job, TaskId.Kind kind) {
    return !first(job, backupNames(kind)).equalsIgnoreCase("false");
  }

  /** How often a task may fail before the job does. */
  public static int attempts(JobSpec job, TaskId.Kind kind) {
    String count = first(job, attemptNames(kind));
    return count.matches(COUNT) && !job.parameters().containsKey("job.attempts")
        ? Integer.parseInt(count)
        : job.attempts();
  }

  private static String first(JobSpec job, List<String> names) {
    return names.stream()
        .map(job.parameters()::get)
        .filter(Objects::nonNull)
        .findFirst()
        .orElse("")
        .strip();
  }

  /** Throws an {@link IllegalArgumentException} for a wrong value. */
  public static void check(Parameters parameters) {
    for (TaskId.Kind kind : TaskId.Kind.values()) {
      check(parameters, backupNames(kind), "(?i)true|false", "true or false");
      check(parameters, attemptNames(kind), COUNT, "from 1 to 100");
    }
  }

  private static void check(
      Parameters parameters, List<String> names, String pattern, String allowed) {
    for (String name : names) {
      String value = parameters.asMap().get(name);
      if (value != null && !value.strip().matches(pattern)) {
        throw new IllegalArgumentException(
            "%s must be %s, not '%s'".formatted(name, allowed, value));
      }
    }
  }
}
