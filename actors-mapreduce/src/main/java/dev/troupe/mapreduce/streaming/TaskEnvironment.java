package dev.troupe.mapreduce.streaming;

import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.AttemptScoped.Scope;
import dev.troupe.mapreduce.task.NativeText;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The variables that Hadoop Streaming gives a program: each property, with _ in place of dots. */
final class TaskEnvironment {
  private TaskEnvironment() {}

  static Map<String, String> of(Scope scope, StreamSettings settings) {
    Map<String, String> properties = new TreeMap<>(settings.all());
    properties.putAll(ofAttempt(scope));
    StreamSettings.OLD_NAMES.forEach(
        (name, old) -> properties.compute(old, (key, given) -> properties.get(name)));
    Map<String, String> variables = new TreeMap<>();
    Map<String, String> explicit = new TreeMap<>();
    properties.forEach(
        (name, value) -> {
          if (name.startsWith(StreamingJob.VARIABLE)) {
            explicit.put(name.substring(StreamingJob.VARIABLE.length()), value);
          } else {
            variables.put(name.replaceAll("[^0-9A-Za-z]", "_"), value);
          }
        });
    if (NativeText.isAscii()) {
      variables.put("LC_ALL", NativeText.UTF8_LOCALE);
    }
    variables.putAll(explicit);
    variables.values().forEach(NativeText::argument); // the commands are among them
    return variables;
  }

  /** The ids have as many parts as Hadoop's, because scripts split them at the underscores. */
  private static Map<String, String> ofAttempt(Scope scope) {
    AttemptId id = scope.id();
    boolean map = scope.split().isPresent();
    String job = id.job().replace('_', '-') + "_0001";
    String task =
        String.format(Locale.ROOT, "%s_%s_%06d", job, map ? "m" : "r", id.task().number());
    Map<String, String> properties = new TreeMap<>();
    properties.put("mapreduce.job.id", "job_" + job);
    properties.put("mapreduce.task.id", "task_" + task);
    properties.put("mapreduce.task.attempt.id", "attempt_" + task + "_" + id.attempt());
    properties.put("mapreduce.task.ismap", String.valueOf(map));
    properties.put("mapreduce.task.partition", String.valueOf(id.task().number()));
    properties.put("mapreduce.output.fileoutputformat.outputdir", scope.job().outputFolder());
    properties.put(StreamSettings.NAME, scope.job().name());
    properties.put(StreamingJob.REDUCES, String.valueOf(scope.job().reducers()));
    scope
        .split()
        .ifPresent(
            split -> {
              properties.put("mapreduce.map.input.file", split.path());
              properties.put("mapreduce.map.input.start", String.valueOf(split.start()));
              properties.put("mapreduce.map.input.length", String.valueOf(split.length()));
            });
    return properties;
  }
}
