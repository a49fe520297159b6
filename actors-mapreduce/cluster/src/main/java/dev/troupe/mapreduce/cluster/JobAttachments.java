package dev.troupe.mapreduce.cluster;

import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.task.Libraries;
import dev.troupe.mapreduce.task.TemporaryFolder;
import dev.troupe.mapreduce.task.side.SideFiles;
import dev.troupe.mapreduce.task.side.SideFolders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.pekko.annotation.InternalApi;

/**
 * Local files that go into a folder of GFS before a job starts.
 *
 * @param jars the job's own, and then its libraries
 * @param sideFiles files and folders, by their names
 */
@InternalApi
public record JobAttachments(List<Path> jars, Map<String, Path> sideFiles) {

  public static final JobAttachments NONE = new JobAttachments(List.of(), Map.of());

  Optional<String> jar(String folder) {
    return jars.isEmpty() ? Optional.empty() : Optional.of(jar(folder, 0));
  }

  private static String jar(String folder, int number) {
    return folder + (number == 0 ? "/job.jar" : "/library-" + number + ".jar");
  }

  private static String sideFile(String folder, String name) {
    return folder + "/side-files/" + name;
  }

  /** These parameters, and those that tell the workers where the files are. */
  Map<String, String> parameters(String folder, Map<String, String> given) {
    Map<String, String> all = new TreeMap<>(given);
    for (int i = 1; i < jars.size(); i++) {
      all.put(Libraries.parameter(i), jar(folder, i));
    }
    sideFiles.keySet().forEach(name -> all.put(SideFiles.PREFIX + name, sideFile(folder, name)));
    sideFiles.keySet().stream()
        .filter(name -> Files.isDirectory(sideFiles.get(name)))
        .forEach(name -> all.put(SideFolders.PREFIX + name, "true"));
    return all;
  }

  /** Blocks until all are there. */
  void upload(JobFiles files, String folder) {
    for (int i = 0; i < jars.size(); i++) {
      save(files, jars.get(i), jar(folder, i));
    }
    sideFiles.forEach((name, file) -> saveSideFile(files, file, sideFile(folder, name)));
  }

  private static void saveSideFile(JobFiles files, Path file, String path) {
    if (!Files.isDirectory(file)) {
      save(files, file, path);
      return;
    }
    try (TemporaryFolder folder = TemporaryFolder.named("troupe-folder-")) {
      save(files, SideFolders.pack(file, folder.path().resolve("folder.zip")), path);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void save(JobFiles files, Path file, String path) {
    files.save(file, path, bytes -> {}).toCompletableFuture().join();
  }
}
