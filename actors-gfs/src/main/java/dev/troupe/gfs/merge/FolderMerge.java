package dev.troupe.gfs.merge;

import dev.troupe.kryo.KryoMessage;
import java.util.List;
import java.util.Optional;

/**
 * Moves all that is in one folder into another, whole or not at all. Folders of the same name
 * become one; a file never takes another's place.
 *
 * @param to is made if it is missing
 * @param expected if given, {@code to} must be unchanged; and each folder that changes, or is above
 *     one that does, gets a later time, by which readers notice the merge
 * @param replaced paths at or below {@code to} that are deleted first, and can be undeleted
 * @param kept paths within {@code to} that outlive the replacement of a folder above them
 * @param receipt a folder that is made in the same step. If it is there, nothing happens again.
 */
public record FolderMerge(
    String from,
    String to,
    Optional<FolderVersion> expected,
    List<String> replaced,
    List<String> kept,
    String receipt)
    implements KryoMessage {

  /** How a merge has ended. */
  public enum Outcome {
    MERGED,
    /** Nothing has happened, because the target is not as expected. */
    CHANGED,
    /** Nothing has happened, because the name of a file is taken. */
    TAKEN
  }

  /** One that only adds, whatever else the target has by then. */
  public static FolderMerge adding(String from, String to, String receipt) {
    return new FolderMerge(from, to, Optional.empty(), List.of(), List.of(), receipt);
  }
}
