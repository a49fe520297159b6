package dev.troupe.mapreduce.worker;

import dev.troupe.mapreduce.JobFiles;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.storage.LocalDisk;
import dev.troupe.mapreduce.storage.PinnedFiles;
import dev.troupe.mapreduce.task.Libraries;
import dev.troupe.mapreduce.task.NativeText;
import dev.troupe.mapreduce.task.SideFiles;
import dev.troupe.mapreduce.task.SideFolders;
import dev.troupe.mapreduce.task.Split;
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
  private final Map<String, CompletionStage<Path>> jars = new ConcurrentHashMap<>();

  JobJars(JobFiles files, LocalDisk disk, Folder folder) {
    this.files = files;
    this.disk = disk;
    this.folder = folder;
  }

  CompletionStage<Local> of(String job, JobSpec spec) {
    if (spec.jar().isEmpty()
        && spec.parameters().keySet().stream().noneMatch(p -> p.startsWith(SideFiles.PREFIX))) {
      return CompletableFuture.completedFuture(new Local(spec, Optional.empty()));
    }
    CompletionStage<Path> fetched = jars.computeIfAbsent(job, id -> fetch(id, spec));
    return fetched
        .whenComplete(
            (jar, failure) -> {
              if (failure != null) {
                jars.remove(job, fetched); // the next attempt tries again
              }
            })
        .thenApply(
            jar ->
                new Local(
                    SideFiles.in(jar.resolveSibling(SIDE_FILES), spec),
                    spec.jar().map(path -> jar)));
  }

  private CompletionStage<Path> fetch(String job, JobSpec spec) {
    return disk.get(() -> folder.jar(job))
        .thenCompose(jar -> sideFiles(spec, jar).thenCompose(done -> classes(spec, jar)));
  }

  private CompletionStage<Path> sideFiles(JobSpec spec, Path jar) {
    CompletionStage<Path> all = CompletableFuture.completedFuture(jar);
    for (var file : SideFiles.of(spec.parameters()).entrySet()) {
      Path to = jar.resolveSibling(SIDE_FILES).resolve(NativeText.fileName(file.getKey()));
      Split from = PinnedFiles.file(spec, file.getValue());
      boolean isFolder = SideFolders.isFolder(spec, file.getKey());
      all = all.thenCompose(before -> isFolder ? fetchFolder(from, to, jar) : fetch(from, to, jar));
    }
    return all;
  }

  private CompletionStage<Path> classes(JobSpec spec, Path jar) {
    if (spec.jar().isEmpty()) {
      return CompletableFuture.completedFuture(jar);
    }
    CompletionStage<Path> all = fetch(PinnedFiles.file(spec, spec.jar().get()), jar, jar);
    List<String> names = new ArrayList<>(List.of(jar.getFileName().toString()));
    for (String library : Libraries.of(spec)) {
      Path to = jar.resolveSibling("library-" + names.size() + ".jar");
      names.add(to.getFileName().toString());
      all = all.thenCompose(before -> fetch(PinnedFiles.file(spec, library), to, jar));
    }
    return names.size() == 1
        ? all
        : all.thenCompose(last -> disk.get(() -> naming(names, jar.resolveSibling(ALL_JARS))));
  }

  /** One file of a job comes at a time, so all pass through one name beside its jar. */
  private CompletionStage<Path> fetch(Split file, Path to, Path jar) {
    Path part = jar.resolveSibling("job.jar.part");
    return files
        .fetch(file, part)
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

  private CompletionStage<Path> fetchFolder(Split archive, Path to, Path jar) {
    return fetch(archive, jar.resolveSibling("folder.zip"), jar)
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

  void forget(String job) {
    jars.remove(job);
  }
}
