package dev.troupe.app.gfs;

import dev.troupe.app.CommandFailure;
import dev.troupe.mapreduce.task.files.PathPattern;
import dev.troupe.net.users.Right;
import java.util.List;

/**
 * The folder at which a user's relative paths begin: {@code /home/NAME} if she was given the right
 * to write that, and otherwise the only folder that she may write.
 *
 * @param folder empty if she has none
 * @param whyNone the reason for that
 * @param readsRoot whether she may list {@code /}
 */
public record Home(String folder, String whyNone, boolean readsRoot) {

  /** Takes her rights to GFS. */
  public static Home of(String user, List<Right> rights, boolean readsRoot) {
    List<String> given =
        rights.stream().filter(Right::write).map(Right::folder).distinct().sorted().toList();
    List<String> outermost =
        given.stream()
            .filter(folder -> !folder.equals(Right.ROOT))
            .filter(folder -> given.stream().noneMatch(other -> folder.startsWith(other + "/")))
            .toList();
    String usual = "/home/" + user;
    if (given.contains(usual) || outermost.size() == 1) {
      return new Home(given.contains(usual) ? usual : outermost.get(0), "", readsRoot);
    }
    String why =
        outermost.isEmpty()
            ? "was given no folder to write"
            : "may write several (%s), and none is %s"
                .formatted(String.join(", ", outermost), usual);
    return new Home("", user + " has no home folder, as that user " + why, readsRoot);
  }

  /** An empty path is not, since an unset variable must not mean the home folder. */
  public static boolean isRelative(String path) {
    return !path.isEmpty() && !path.startsWith("/");
  }

  /**
   * The absolute form of a path or pattern. It may begin with {@code .} and {@code ..}.
   *
   * @throws CommandFailure if it is relative, and there is no home or it looks like a URL
   */
  public String resolve(String path) {
    if (!isRelative(path)) {
      return path;
    } else if (folder.isEmpty() || PathPattern.isPattern(folder)) {
      String why =
          folder.isEmpty() ? whyNone : "the home folder " + folder + " looks like a pattern";
      throw CommandFailure.usage(path + ": " + why + "; give a path that begins with /");
    } else if (path.matches("(?s)([A-Za-z][A-Za-z0-9+.-]*:|~)/.*|~")) {
      throw CommandFailure.usage(
          "%s: GFS knows no URLs and no ~; give a path such as %s/x, or ./%s if you mean that name"
              .formatted(path, folder, path));
    }
    String base = folder;
    String[] parts = path.split("/", 2);
    while (parts[0].equals(".") || parts[0].equals("..")) {
      base = parts[0].equals(".") ? base : base.substring(0, Math.max(0, base.lastIndexOf('/')));
      if (parts.length == 1) {
        return base.isEmpty() ? Right.ROOT : base;
      }
      parts = parts[1].split("/", 2);
    }
    return base + "/" + String.join("/", parts);
  }

  /** The folder that a command without a path shows. */
  public String orRoot() {
    return readsRoot ? Right.ROOT : resolve(".");
  }
}
