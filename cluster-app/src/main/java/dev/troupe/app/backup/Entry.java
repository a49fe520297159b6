package dev.troupe.app.backup;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * One line of a backup's list of files. What a file system does not have is 0 or null.
 *
 * @param modified as {@link java.time.Instant} prints it; so is {@code accessed}
 * @param permission -1 if none was set
 * @param target what a link says, or the path of a hard link's file. Of a file in GFS it is the id
 *     and an object's metadata
 * @param pieces the names of the pieces that hold its bytes, in their order
 * @param device the number of a device
 * @param xattrs the extended attributes, if it has any
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Entry(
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
    List<String> pieces,
    Integer device,
    List<Xattr> xattrs) {

  public Entry {
    // Gzip finds damage only at the list's end, so it must not be tripped over before.
    if (path == null || kind == null || !pieces.stream().allMatch(Pieces::isName)) {
      throw new IllegalArgumentException("a damaged entry");
    }
  }

  /** An extended attribute, with its value in Base64. A field of JSON cannot have every name. */
  public record Xattr(String name, String value) {}

  public enum Kind {
    FOLDER,
    FILE,
    RECORDS,
    LINK,
    HARD_LINK,
    FIFO,
    SOCKET,
    CHARACTER_DEVICE,
    BLOCK_DEVICE
  }

  /** Where a restore builds the file, so that it appears whole. A second try finds it again. */
  public String draftPath() {
    return path.substring(0, path.lastIndexOf('/')) + "/.troupe-" + Pieces.name(path) + ".part";
  }

  /** Of a file in GFS; 0 if the list has no ids. */
  long fileId() {
    return target == null ? 0 : Long.parseLong(target.split(" ", 2)[0]);
  }

  /** Of a file or folder in GFS that was put as an object. */
  public Optional<String> objectMetadata() {
    return Optional.ofNullable(target)
        .filter(it -> it.contains(" "))
        .map(it -> it.split(" ", 2)[1]);
  }

  /** The {@link #target} in GFS. */
  public static String targetOf(long fileId, Optional<String> objectMetadata) {
    return objectMetadata
        .map(it -> fileId + " " + it)
        .orElse(fileId == 0 ? null : Long.toString(fileId));
  }

  /** With how many equal pieces both begin. */
  public int piecesInCommon(Entry other) {
    int first = Arrays.mismatch(pieces.toArray(), other.pieces.toArray());
    return first < 0 ? pieces.size() : first;
  }

  /** The same for a folder in GFS, which keeps the owner and group that it has. */
  public Entry keeping(String itsOwner, String itsGroup, int itsPermission) {
    return new Entry(
        path,
        kind,
        length,
        modified,
        accessed,
        itsPermission >= 0 ? narrowing(itsPermission) : permission,
        itsOwner.isEmpty() ? owner : itsOwner,
        itsGroup.isEmpty() ? group : itsGroup,
        replication,
        chunkSize,
        target,
        pieces,
        null,
        null);
  }

  /** A folder's present permission, without the rights that this entry lacks. */
  public int narrowing(int present) {
    return present & (permission | ~0777);
  }

  public Entry with(Xattr only) {
    return with(path, target, List.of(only));
  }

  Entry at(String newPath, String newTarget) {
    return with(newPath, newTarget, xattrs);
  }

  private Entry with(String newPath, String newTarget, List<Xattr> newXattrs) {
    return new Entry(
        newPath,
        kind,
        length,
        modified,
        accessed,
        permission,
        owner,
        group,
        replication,
        chunkSize,
        newTarget,
        pieces,
        device,
        newXattrs);
  }
}
