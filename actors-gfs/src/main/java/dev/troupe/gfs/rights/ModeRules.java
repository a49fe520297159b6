package dev.troupe.gfs.rights;

import dev.troupe.gfs.FileAttributes;
import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.Requester;
import dev.troupe.gfs.common.RefusalTexts;
import java.util.List;
import java.util.Optional;

/**
 * Decides what the owners and modes of files let a user do, as in HDFS. No group has members, so
 * all but the owner get the bits for others. A rule refuses by {@link GfsException#ofDenial}.
 *
 * <p>A <i>way</i> is what exists of a path, from the root on.
 */
public record ModeRules(Requester by) {
  public static final int READ = 4;
  public static final int WRITE = 2;
  public static final int ENTER = 1;

  private static final int STICKY = 01000;

  /** A file or folder without a mode is open to all. */
  public static int mode(FileStatus file) {
    return hasMode(file) ? file.attributes().permission() : isFolder(file) ? 0777 : 0666;
  }

  public boolean allows(FileStatus file, int rights) {
    return (rights & ~granted(file)) == 0;
  }

  public void require(FileStatus file, int rights) {
    int lacking = rights & ~granted(file);
    if (lacking != 0) {
      String use = (lacking & WRITE) != 0 ? "write" : (lacking & READ) != 0 ? "read" : "enter";
      throw denial("may not " + use, file);
    }
  }

  /** For a file's bytes, or a folder's names. */
  public void requireRead(FileStatus file) {
    require(file, isFolder(file) ? READ | ENTER : READ);
  }

  public void requirePassing(List<FileStatus> way) {
    way.stream().filter(ModeRules::isFolder).forEach(folder -> require(folder, ENTER));
  }

  /**
   * For the end of the way. If that has no mode, it follows its owner's folders above it, since
   * only WebHDFS can give a mode to each new file.
   */
  public void requireWrite(List<FileStatus> way) {
    FileStatus last = way.get(way.size() - 1);
    require(last, WRITE);
    for (int i = way.size() - 1; i > 0 && !hasMode(way.get(i)); i--) {
      if (owner(last).isEmpty() || !owner(way.get(i - 1)).equals(owner(last))) {
        return;
      }
      require(way.get(i - 1), WRITE);
    }
  }

  /** For adding a name at the end of the way, or for taking away the one that is found there. */
  public void requireNaming(List<FileStatus> above, Optional<FileStatus> found) {
    requireWrite(above);
    FileStatus folder = above.get(above.size() - 1);
    if (found.isPresent() && isSticky(folder) && !owns(folder) && !owns(found.get())) {
      throw denial("is not the owner of", found.get());
    }
  }

  /** Outside sticky folders, anybody may take a file that has neither owner nor mode. */
  public void requireOwner(List<FileStatus> above, FileStatus file) {
    boolean isFree =
        owner(file).isEmpty()
            && !hasMode(file)
            && (above.isEmpty() || !isSticky(above.get(above.size() - 1)));
    if (!isFree && !owns(file)) {
      throw denial("is not the owner of", file);
    }
  }

  /**
   * The attributes with which a file stays closed to others once it has left its way, as when it is
   * deleted. Empty if the way keeps nobody out.
   */
  public static Optional<FileAttributes> enclosed(List<FileStatus> above, FileStatus file) {
    FileAttributes own = file.attributes();
    return above.stream()
        .filter(folder -> (mode(folder) & ENTER) == 0)
        .reduce((outer, inner) -> inner)
        .map(guard -> owner(file).isEmpty() ? owner(guard) : owner(file))
        .map(to -> new FileAttributes(to, own.group(), mode(file) & 0700, own.accessedMillis()));
  }

  public GfsException denial(String what, FileStatus file) {
    String owner = owner(file).isEmpty() ? "no owner" : "owner " + owner(file);
    return GfsException.ofDenial(
        file.path(),
        "%s%s %s %s (%s, permission %o)"
            .formatted(RefusalTexts.DENIED, by.user(), what, file.path(), owner, mode(file)));
  }

  public boolean owns(FileStatus file) {
    return !by.checked() || by.user().equals(owner(file));
  }

  public static boolean isSticky(FileStatus folder) {
    return (mode(folder) & STICKY) != 0;
  }

  private int granted(FileStatus file) {
    return !by.checked() ? READ | WRITE | ENTER : owns(file) ? mode(file) >> 6 : mode(file);
  }

  private static boolean hasMode(FileStatus file) {
    return file.attributes().permission() >= 0;
  }

  private static String owner(FileStatus file) {
    return file.attributes().owner();
  }

  private static boolean isFolder(FileStatus file) {
    return file.kind() == FileKind.FOLDER;
  }
}
