package dev.troupe.mapreduce.worker;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.owner.JobOwner;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.storage.LocalDisk;
import dev.troupe.mapreduce.storage.PinnedFiles;
import dev.troupe.mapreduce.task.Libraries;
import dev.troupe.mapreduce.task.NativeText;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.side.SideFiles;
import dev.troupe.mapreduce.task.side.SideFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/** Brings each job's jars and side files to this node once. Safe for all threads. */
final class JobJars {

  /**
   * What a task on this node needs of its job.
   *
   * @param spec tells where the side files are
   * @param jar has the job's classes, or names the jars that do; none for a job of the class path
   */
  record Local(JobSpec spec, Optional<Path> jar) {}

  private static final String SIDE_FILES = "files";
  private static final String ALL_JARS = "all.jar";

  private final JobFiles files;
  private final LocalDisk disk;
  private final Folder folder;
  private final Map<String, CompletionStage<Path>> sideFiles = new ConcurrentHashMap<>();
  private final Map<String, CompletionStage<Path>> jars = new ConcurrentHashMap<>();
  private final Map<String, String> jarFolders = new ConcurrentHashMap<>();

  JobJars(JobFiles files, LocalDisk disk, Folder folder) {
    this.files = files;
    this.disk = disk;
    this.folder = folder;
  }

  CompletionStage<Local> of(String job, JobSpec spec) {
    // A user's job must not choose the folder that is handed into its sandbox.
    if (JobOwner.of(job).isEmpty()
        && spec.jar().isEmpty()
        && spec.parameters().keySet().stream().noneMatch(p -> p.startsWith(SideFiles.PREFIX))) {
      return CompletableFuture.completedFuture(new Local(spec, Optional.empty()));
    }
    JobFiles own = files.forJob(job);
    String home = jarFolders.getOrDefault(job, job);
    return once(sideFiles, job, jar -> sideFiles(own, spec, jar))
        .thenCompose(
            beside -> {
              JobSpec local = SideFiles.in(beside.resolveSibling(SIDE_FILES), spec);
              return spec.jar().isEmpty()
                  ? CompletableFuture.completedFuture(new Local(local, Optional.empty()))
                  : once(jars, home, jar -> classes(own, spec, jar))
                      .thenApply(jar -> new Local(local, Optional.of(jar)));
            });
  }

  /** The job's jars are those in this folder, which outlives it. Its side files stay its own. */
  void keepIn(String folderName, String job) {
    jarFolders.put(job, folderName);
  }

  /** Fetches into a folder unless that has been begun; {@code fetch} gets the jar's path there. */
  private CompletionStage<Path> once(
      Map<String, CompletionStage<Path>> begun,
      String name,
      Function<Path, CompletionStage<Path>> fetch) {
    CompletionStage<Path> fetched =
        begun.computeIfAbsent(name, any -> disk.get(() -> folder.jar(name)).thenCompose(fetch));
    return fetched.whenComplete(
        (jar, failure) -> {
          if (failure != null) {
            begun.remove(name, fetched); // the next attempt tries again
          }
        });
  }

  private CompletionStage<Path> sideFiles(JobFiles own, JobSpec spec, Path jar) {
    CompletionStage<Path> all = CompletableFuture.completedFuture(jar);
    for (var file : SideFiles.of(spec.parameters()).entrySet()) {
      Path to = jar.resolveSibling(SIDE_FILES).resolve(NativeText.fileName(file.getKey()));
      Split from = PinnedFiles.file(spec, file.getValue());
      boolean isFolder = SideFolders.isFolder(spec, file.getKey());
      all =
          all.thenCompose(
              before -> isFolder ? fetchFolder(own, from, to, jar) : fetch(own, from, to, jar));
    }
    return all.thenApply(last -> jar);
  }

  private CompletionStage<Path> classes(JobFiles own, JobSpec spec, Path jar) {
    CompletionStage<Path> all = fetch(own, PinnedFiles.file(spec, spec.jar().get()), jar, jar);
    List<String> names = new ArrayList<>(List.of(jar.getFileName().toString()));
    for (String library : Libraries.of(spec)) {
      Path to = jar.resolveSibling("library-" + names.size() + ".jar");
      names.add(to.getFileName().toString());
      all = all.thenCompose(before -> fetch(own, PinnedFiles.file(spec, library), to, jar));
    }
    return names.size() == 1
        ? all
        : all.thenCompose(last -> disk.get(() -> naming(names, jar.resolveSibling(ALL_JARS))));
  }

  /** One file of a job comes at a time, so all pass through one name beside its jar. */
  private CompletionStage<Path> fetch(JobFiles own, Split file, Path to, Path jar) {
    Path part = jar.resolveSibling("job.jar.part");
    return own.fetch(file, part)
        .thenCompose(
            done ->
                disk.get(
                    () -> {
                      // GFS has no modes, and a side file may be a streaming job's script.
                      part.toFile().setExecutable(true);
                      Files.createDirectories(to.getParent());
                      return Files.move(part, to, StandardCopyOption.REPLACE_EXISTING);
                    }));
  }

  private CompletionStage<Path> fetchFolder(JobFiles own, Split archive, Path to, Path jar) {
    return fetch(own, archive, jar.resolveSibling("folder.zip"), jar)
        .thenCompose(zip -> disk.get(() -> SideFolders.unpack(zip, to)));
  }

  /** Writes a jar that only names others. Merging them would break signatures and services. */
  private static Path naming(List<String> others, Path jar) throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, String.join(" ", others));
    new JarOutputStream(Files.newOutputStream(jar), manifest).close();
    return jar;
  }

  /** Takes a job, or a folder of {@link #keepIn}. */
  void forget(String name) {
    sideFiles.remove(name);
    jars.remove(name);
    jarFolders.remove(name);
  }
}
