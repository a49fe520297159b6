package dev.troupe.mapreduce.task.child;

import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.limits.Containers;
import dev.troupe.mapreduce.task.limits.LimitSettings;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Makes runners without a node, and so without sandboxes and limits. */
public final class TestRunners {
  private TestRunners() {}

  /** Each job has its own JVMs, and each attempt has its log in its folder. */
  public static ProcessTaskRunner of(Path folder, ChildSettings settings) throws IOException {
    return of(folder, settings, List.of(), Duration.ZERO, TestRunners::logInFolder);
  }

  static ProcessTaskRunner of(
      Path folder,
      ChildSettings settings,
      List<Path> classPath,
      Duration keepWarm,
      ProcessTaskRunner.Logs logs)
      throws IOException {
    Containers containers = new Containers(LimitSettings.WITHOUT_NODE, folder);
    return new ProcessTaskRunner(
        folder, settings, classPath, keepWarm, logs, Optional.empty(), containers);
  }

  private static OutputStream logInFolder(AttemptId attempt, Path folder) throws IOException {
    return Files.newOutputStream(folder.resolve("log"));
  }
}
