package dev.troupe.app.backup;

import dev.troupe.app.CommandFailure;
import java.util.List;
import java.util.stream.Stream;

/** The file, folder or znode that a restore takes with all below it, and the path that it gets. */
public record Selection(String path, String to) {
  public static final Selection ALL = new Selection("/", "/");

  public Selection {
    path = normal("--path", path);
    to = normal("--to", to);
    if (path.equals("/") != to.equals("/")) {
      throw CommandFailure.usage(
          "--to needs a --path, and neither may be /: write, for example, --path /logs --to /logs-old");
    }
  }

  private static String normal(String option, String text) {
    List<String> names = Stream.of(text.split("/", -1)).filter(name -> !name.isEmpty()).toList();
    if (!text.startsWith("/") || names.contains(".") || names.contains("..")) {
      throw CommandFailure.usage(
          option + " must begin with / and have no . or .., not '" + text + "'");
    }
    return "/" + String.join("/", names);
  }

  boolean isAll() {
    return path.equals("/");
  }

  public boolean takes(String saved) {
    return isWithin(saved, path);
  }

  /** The new path of one that it {@link #takes}. */
  public String moved(String saved) {
    return to + saved.substring(path.length());
  }

  /** Whether the target lies below this folder, which the restore makes if it is missing. */
  public boolean leadsToTarget(String saved) {
    return !saved.equals(to) && isWithin(to, saved);
  }

  /** Whether the restore fails if this path is taken. */
  boolean isTop(String restored) {
    return isAll() ? restored.length() > 1 && restored.lastIndexOf('/') == 0 : restored.equals(to);
  }

  private static boolean isWithin(String path, String folder) {
    return folder.equals("/") || path.equals(folder) || path.startsWith(folder + "/");
  }
}
