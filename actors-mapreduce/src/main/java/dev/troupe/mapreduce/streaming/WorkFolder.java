package dev.troupe.mapreduce.streaming;

import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.scratch.ShortPath;
import dev.troupe.mapreduce.task.AttemptScoped.Scope;
import dev.troupe.mapreduce.task.FaultException;
import dev.troupe.mapreduce.task.side.SideCopies;
import dev.troupe.mapreduce.task.side.SideFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Where a task's programs run: a new folder with a link to a copy of each side file. It lies in the
 * attempt's folder, and is deleted with that.
 */
final class WorkFolder {
  private final StreamSettings settings;
  private final Set<String> sideFiles;
  private final Map<String, String> environment;
  private final Path folder;
  private final Path temporary;

  WorkFolder(Scope scope) {
    Parameters parameters = new Parameters(scope.job().parameters());
    settings = new StreamSettings(parameters);
    sideFiles = SideFiles.of(parameters.asMap()).keySet();
    environment = TaskEnvironment.of(scope, settings);
    try {
      Path parent = Files.createTempDirectory(scope.folder().toAbsolutePath(), "program-");
      folder = Files.createDirectory(parent.resolve("work"));
      for (String name : sideFiles) {
        Files.createSymbolicLink(
            folder.resolve(name), SideCopies.fresh(parameters, name, scope.folder()));
      }
    } catch (IOException e) {
      throw FaultException.disk(e);
    }
    temporary = ShortPath.to(folder);
  }

  /** A link that stayed among the JVM's temporary files would end that JVM. */
  void close() {
    ShortPath.unlink(folder.getParent());
  }

  StreamSettings settings() {
    return settings;
  }

  /** A side file of the program's name comes first, even if the command has its original path. */
  Process start(List<String> words) throws IOException {
    List<String> command = new ArrayList<>(words);
    String name = words.get(0).substring(words.get(0).lastIndexOf('/') + 1);
    if (sideFiles.contains(name) && !Files.isDirectory(folder.resolve(name))) {
      command.set(0, folder.resolve(name).toString());
    }
    ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
    builder.environment().put("TMPDIR", temporary.toString());
    builder.environment().put("PWD", folder.toString());
    builder.environment().putAll(environment);
    return builder.start();
  }
}
