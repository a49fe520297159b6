package dev.troupe.net.users;

import dev.troupe.kryo.Growing;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The right to read one system, or to read and write it.
 *
 * @param system a role's name
 * @param folder the right holds there and below; {@code /} for the whole system
 */
@Growing
public record Right(String system, String folder, boolean write) {
  /** The folder of a right to a whole system. */
  public static final String ROOT = "/";

  /** Drops needless slashes. */
  public Right {
    if (!isPlain(folder)) {
      throw new IllegalArgumentException("a folder begins with / and has no . or ..: " + folder);
    }
    folder = ROOT + String.join("/", names(folder));
  }

  /** Reads {@code SYSTEM} or {@code SYSTEM:/FOLDER}. */
  public static Right parse(String text, boolean write) {
    String[] parts = text.split(":", 2);
    return new Right(parts[0], parts.length == 2 ? parts[1] : ROOT, write);
  }

  /** The text that {@link #parse} reads. */
  public String scope() {
    return folder.equals(ROOT) ? system : system + ":" + folder;
  }

  /** The part of this right that the other gives too, if any. */
  public Optional<Right> sharedWith(Right other) {
    return system.equals(other.system) && (covers(other.folder) || other.covers(folder))
        ? Optional.of(
            new Right(system, covers(other.folder) ? other.folder : folder, write && other.write))
        : Optional.empty();
  }

  boolean covers(String path) {
    return folder.equals(ROOT) || (isPlain(path) && startsWith(path, folder));
  }

  boolean liesBelow(String path) {
    return isPlain(path) && startsWith(folder, path);
  }

  private static boolean startsWith(String path, String ancestor) {
    List<String> all = names(path);
    List<String> first = names(ancestor);
    return all.size() >= first.size() && all.subList(0, first.size()).equals(first);
  }

  private static boolean isPlain(String path) {
    return path.startsWith(ROOT)
        && names(path).stream().noneMatch(name -> name.equals(".") || name.equals(".."));
  }

  private static List<String> names(String path) {
    return Arrays.stream(path.split("/")).filter(name -> !name.isEmpty()).toList();
  }
}
