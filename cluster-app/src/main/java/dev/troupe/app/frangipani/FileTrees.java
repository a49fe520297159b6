package dev.troupe.app.frangipani;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.gfs.GfsGlob;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Looks at files of this machine or of Frangipani. Unlike {@link Files#exists}, it takes no failure
 * for a no.
 */
public final class FileTrees {
  private static final Pattern SPECIAL = Pattern.compile("[*?\\[]");

  private FileTrees() {}

  /** Empty if nothing has the path. */
  public static Optional<BasicFileAttributes> find(Path path, LinkOption... links)
      throws IOException {
    try {
      return Optional.of(Files.readAttributes(path, BasicFileAttributes.class, links));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  public static boolean isFolder(Path path, LinkOption... links) throws IOException {
    return find(path, links).filter(BasicFileAttributes::isDirectory).isPresent();
  }

  /** Makes a folder and its missing parents; a link to a folder counts as one. */
  public static void makeFolder(Path path) throws IOException {
    if (!isFolder(path)) {
      Files.createDirectories(path);
    }
  }

  /** Sorted by name. */
  public static List<Path> children(Path folder) throws IOException {
    try (Stream<Path> all = Files.list(folder)) {
      return all.sorted().toList();
    }
  }

  /** The target is never missing in between, as it may be with {@code REPLACE_EXISTING}. */
  public static void rename(Path from, Path to, boolean replace) throws IOException {
    try {
      if (replace) {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
      } else {
        Files.move(from, to);
      }
    } catch (FileAlreadyExistsException e) {
      throw exists(to);
    }
  }

  static CommandFailure exists(Path path) {
    return CommandFailure.failed(path + " exists: -f replaces it");
  }

  /**
   * What an absolute pattern stands for, as in a shell, sorted. The name of something stands for
   * that alone.
   */
  public static List<Path> matching(Path pattern) throws IOException {
    if (find(pattern, NOFOLLOW_LINKS).isPresent()) {
      return List.of(pattern);
    }
    List<Path> found = new ArrayList<>();
    if (isPattern(pattern.toString())) {
      for (Path parent : matching(pattern.getParent())) {
        if (isFolder(parent)) {
          found.addAll(matching(parent, pattern.getFileName().toString()));
        }
      }
    }
    return found;
  }

  /** Whether it may stand for more than itself. */
  public static boolean isPattern(String path) {
    return SPECIAL.matcher(path).find();
  }

  private static List<Path> matching(Path folder, String glob) throws IOException {
    Pattern names = GfsGlob.pattern(glob);
    return children(folder).stream()
        .map(child -> child.getFileName().toString())
        .filter(
            name ->
                names.matcher(name).matches() && (glob.startsWith(".") || !name.startsWith(".")))
        .map(folder::resolve)
        .toList();
  }
}
