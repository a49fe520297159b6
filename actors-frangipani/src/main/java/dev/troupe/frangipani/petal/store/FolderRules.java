package dev.troupe.frangipani.petal.store;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * Whether a folder still has all that its server has acknowledged. The manager trusts a replica by
 * the number of its disk, and a primary makes the backups equal to itself: one that came back with
 * older blocks would overwrite the newer ones everywhere.
 */
public final class FolderRules {
  private FolderRules() {}

  /**
   * What is lacking, if anything. A label is written after its commit, so it may lag behind the
   * map, but is never ahead of a whole one.
   *
   * @param digest of the rows that the map has
   * @param inFile the label in the file of that name, if it can be read
   * @param inSlots the label in the file of slots, if it can be read
   */
  public static Optional<String> loss(
      Header header, long digest, Optional<Label> inFile, Optional<Label> inSlots) {
    Label map = header.label();
    long acknowledged =
        Stream.concat(inFile.stream(), inSlots.stream()).mapToLong(Label::commits).max().orElse(0);
    if (Stream.concat(inFile.stream(), inSlots.stream())
        .anyMatch(label -> label.disk() != map.disk())) {
      return Optional.of("map, blocks and label are not all of one server");
    } else if (map.commits() < acknowledged) {
      return Optional.of(
          ("map has %s of the %s writes that this server has made: its *.log or MANIFEST file is"
                  + " gone, cut or damaged, or map is an older copy")
              .formatted(map.commits(), acknowledged));
    } else if (!header.isLabelled()) {
      return Optional.empty();
    } else if (digest != header.digest()) {
      return Optional.of("map lacks earlier writes: a *.log or MANIFEST file is gone or cut");
    } else if (inSlots.filter(label -> label.slotCommits() < map.slotCommits()).isPresent()) {
      return Optional.of("the file blocks is an older copy than map");
    } else if (inFile.isEmpty() && inSlots.isEmpty()) {
      return Optional.of(
          "neither the file label nor the start of blocks can be read, so map may lack writes");
    }
    return Optional.empty();
  }
}
