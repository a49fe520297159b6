package dev.troupe.app.backup;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * One line of a backup's list of files. What a file system does not have is 0 or null.
 *
 * @param modified as {@link java.time.Instant} prints it; so is {@code accessed}
 * @param permission -1 if none was set
 * @param target what a link says, or the path of a hard link's file
 * @param pieces the names of the pieces that hold its bytes, in their order
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record Entry(
    String path,
    Kind kind,
    long length,
    String modified,
    String accessed,
    int permission,
    String owner,
    String group,
    int replication,
    long chunkSize,
    String target,
    List<String> pieces) {

  enum Kind {
    FOLDER,
    FILE,
    RECORDS,
    LINK,
    HARD_LINK
  }

  /** Where a restore builds the file, so that it appears whole. A second try finds it again. */
  String draftPath() {
    return path.substring(0, path.lastIndexOf('/')) + "/.troupe-" + Pieces.name(path) + ".part";
  }

  boolean isAtTop() {
    return path.length() > 1 && path.lastIndexOf('/') == 0;
  }
}
