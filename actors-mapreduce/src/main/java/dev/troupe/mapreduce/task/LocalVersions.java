package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.task.files.FileTree;
import dev.troupe.mapreduce.task.files.InputListing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Notices that a file of a local run has changed. A local disk keeps no earlier content, and does
 * not tell an append from other writes, so each change fails the job.
 */
final class LocalVersions {

  private record Version(Object inode, long length, FileTime modified) {}

  private final Map<String, Optional<Version>> versions = new HashMap<>();

  /** Remembers the files as they are now, which must be as they were listed. */
  void add(InputListing listing) throws IOException, TaskFailure {
    for (FileTree.Entry file : listing.files()) {
      add(file.path());
      if (versions.get(file.path()).filter(now -> now.length() == file.length()).isEmpty()) {
        throw changed(file.path());
      }
    }
  }

  void add(String path) throws IOException {
    versions.putIfAbsent(path, version(path));
  }

  /** Fails unless these files are as they were added. */
  void check(List<String> paths) throws IOException, TaskFailure {
    for (String path : paths) {
      if (!version(path).equals(versions.get(path))) {
        throw changed(path);
      }
    }
  }

  private static Optional<Version> version(String path) throws IOException {
    try {
      BasicFileAttributes file = Files.readAttributes(Path.of(path), BasicFileAttributes.class);
      return Optional.of(new Version(file.fileKey(), file.size(), file.lastModifiedTime()));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  private static TaskFailure changed(String path) {
    return new TaskFailure(
        Fault.of(
            Fault.Kind.BAD_INPUT,
            path + " was changed or removed while the job ran; run the job again, or on a copy"));
  }
}
