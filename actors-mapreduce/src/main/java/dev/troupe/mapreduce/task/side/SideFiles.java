package dev.troupe.mapreduce.task.side;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Parameters;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Files that every task of a job finds on its local disk, as the job's parameters name them. */
public final class SideFiles {

  /** A parameter of this prefix and a name has the path of a side file. */
  public static final String PREFIX = "job.file.";

  /** Set by whoever has copied the files, for the tasks on that disk. */
  private static final String FOLDER = "job.files-folder";

  private static final int LONGEST_NAME = 255;

  private SideFiles() {}

  /**
   * The paths of the side files, by their names.
   *
   * @throws InvalidJobException if a name is not that of a file in a folder
   */
  public static SortedMap<String, String> of(Map<String, String> parameters) {
    SortedMap<String, String> files = new TreeMap<>();
    parameters.forEach(
        (parameter, path) -> {
          if (parameter.startsWith(PREFIX)) {
            files.put(checked(parameter.substring(PREFIX.length())), path);
          }
        });
    return files;
  }

  /** The name, if a side file can have it. */
  public static String checked(String name) {
    if (name.matches("(?s)\\.{0,2}|.*[/\\\\\\x00].*")
        || name.getBytes(StandardCharsets.UTF_8).length > LONGEST_NAME) {
      throw new InvalidJobException(
          "a side file needs the name of a file, without a folder, not '" + name + "'");
    }
    return name;
  }

  /** The job for tasks that have its side files in this folder. */
  public static JobSpec in(Path folder, JobSpec job) {
    return job.withParameter(FOLDER, folder.toAbsolutePath().toString());
  }

  /** Has each side file under its name, executable; the job's tasks on a node share it. */
  public static Optional<Path> folder(Parameters parameters) {
    return Optional.ofNullable(parameters.asMap().get(FOLDER)).map(Path::of);
  }

  /** Where a task finds a side file. */
  public static Path find(Parameters parameters, String name) {
    return folder(parameters)
        .filter(folder -> parameters.asMap().containsKey(PREFIX + name))
        .orElseThrow(
            () ->
                new InvalidJobException(
                    "the job has no side file %s, only %s: add it with --file or sideFile()"
                        .formatted(name, of(parameters.asMap()).keySet())))
        .resolve(name);
  }
}
