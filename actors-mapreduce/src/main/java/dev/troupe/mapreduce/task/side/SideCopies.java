package dev.troupe.mapreduce.task.side;

import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.FaultException;
import dev.troupe.mapreduce.task.child.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.Stream;

/**
 * Gives user code a copy of a side file, so that no task sees what another has written. A mode
 * without the right to write would not stop root, nor a script that wants a scratch file there.
 */
public final class SideCopies {

  /** With {@code true}, a node's tasks get its one copy. */
  public static final String SHARE = "job.share-side-files";

  /** The time of each copied file, which any write changes. Zip archives know no earlier year. */
  private static final FileTime UNTOUCHED = FileTime.fromMillis(946_684_800_000L);

  private SideCopies() {}

  /** Whether the job asks to do without copies. */
  public static boolean areShared(Parameters parameters) {
    return parameters.choice(SHARE, "false", "true").equals("true");
  }

  /** The side file as it was given. A copy that is in the attempt's folder stays, if it is so. */
  public static Path fresh(Parameters parameters, String name, Path attempt) {
    Path given = SideFiles.find(parameters, name);
    if (areShared(parameters)) {
      return given;
    }
    try {
      Path copy = Files.createDirectories(attempt.toAbsolutePath().resolve("copies")).resolve(name);
      List<Path> content = content(given);
      if (!isUntouched(copy, content)) {
        Folders.delete(copy);
        for (Path inside : content) {
          Files.copy(given.resolve(inside), copy.resolve(inside));
          Files.setLastModifiedTime(copy.resolve(inside), UNTOUCHED);
        }
      }
      return copy;
    } catch (IOException e) {
      throw FaultException.disk(e);
    }
  }

  private static boolean isUntouched(Path copy, List<Path> content) throws IOException {
    if (!Files.exists(copy) || !content(copy).equals(content)) {
      return false;
    }
    for (Path inside : content) {
      Path file = copy.resolve(inside);
      if (!Files.isDirectory(file)
          && !Files.getLastModifiedTime(file, LinkOption.NOFOLLOW_LINKS).equals(UNTOUCHED)) {
        return false;
      }
    }
    return true;
  }

  /** The relative paths, each folder before what is in it. */
  private static List<Path> content(Path top) throws IOException {
    try (Stream<Path> all = Files.walk(top)) {
      return all.map(top::relativize).sorted().toList();
    }
  }
}
