package dev.troupe.mapreduce.task.side;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.scratch.DeletionCheck;
import dev.troupe.mapreduce.task.NativeText;
import dev.troupe.mapreduce.task.child.Folders;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/** Ships a local folder as one side file: a zip archive, which each worker unpacks. */
public final class SideFolders {
  /** A parameter of this prefix and a side file's name says that it is such an archive. */
  public static final String PREFIX = "job.folder.";

  private SideFolders() {}

  public static boolean isFolder(JobSpec job, String sideFile) {
    return job.parameters().containsKey(PREFIX + sideFile);
  }

  /** Writes the archive. It follows links, because what they lead to is not on the workers. */
  public static Path pack(Path folder, Path archive) throws IOException {
    // Listed first, as the archive may come to lie within the folder.
    List<Path> content = content(folder);
    try (ZipOutputStream out =
        new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(archive)))) {
      out.setLevel(Deflater.NO_COMPRESSION); // so a worker needs no more space than it has fetched
      for (Path file : content) {
        String name = folder.relativize(file).toString().replace(File.separatorChar, '/');
        if (Files.isDirectory(file)) {
          out.putNextEntry(new ZipEntry(name + "/"));
        } else if (Files.isRegularFile(file) && Files.isReadable(file)) {
          out.putNextEntry(new ZipEntry(name));
          Files.copy(file, out);
        } else {
          throw new InvalidJobException(
              file + " cannot be shipped: it is no file that can be read");
        }
      }
    }
    return archive;
  }

  private static List<Path> content(Path folder) throws IOException {
    try (Stream<Path> all = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
      return all.skip(1).map(NativeText::checked).toList();
    } catch (UncheckedIOException e) {
      throw new InvalidJobException(folder + " cannot be shipped: " + e.getCause(), e);
    }
  }

  /**
   * Makes the folder anew, and deletes the archive. Its files are executable, as all side files
   * are.
   */
  public static Path unpack(Path archive, Path folder) throws IOException {
    Folders.delete(folder);
    Path top = Files.createDirectories(folder).toRealPath();
    try (ZipInputStream in =
        new ZipInputStream(new BufferedInputStream(Files.newInputStream(archive)))) {
      for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        Path file = top.resolve(NativeText.fileName(entry.getName())).normalize();
        if (!file.startsWith(top)) {
          throw new InvalidJobException(entry.getName() + " lies outside its shipped folder");
        }
        if (entry.isDirectory()) {
          Files.createDirectories(file);
        } else {
          try (OutputStream out = DeletionCheck.newOutputStream(file)) {
            in.transferTo(out);
          }
          file.toFile().setExecutable(true);
        }
      }
    }
    Files.delete(archive);
    return folder;
  }
}
