package dev.troupe.gfs.disk;

import dev.troupe.gfs.GfsLimits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the newest damaged files of the {@link Journal} for an operator. Nothing reads them. */
final class DamagedSegments {
  static final String ENDING = ".damaged";

  /** As many as a full journal has, so they take about its space at most. */
  static final int KEPT = 8;

  private static final Logger LOGGER = LoggerFactory.getLogger(DamagedSegments.class);

  private final ChunkFiles files;
  private final NavigableSet<Long> numbers;

  /**
   * Finds those that are kept already.
   *
   * @param all the files of the folder
   */
  DamagedSegments(ChunkFiles files, List<String> all) {
    this.files = files;
    this.numbers = FileNames.numbers(all, ENDING);
  }

  /** Renames all segments of a journal, however many they are, and returns their new names. */
  List<String> move(List<String> segments) throws IOException {
    makeSpace(segments.size());
    List<String> names = new ArrayList<>();
    for (String segment : segments) {
      String name = nextName();
      files.rename(segment, name);
      files.syncFolder(); // No segment may come back without the later ones that void its entries.
      names.add(name);
    }
    return names;
  }

  /** Copies a tail if the disk allows it, since a full one must still start. */
  void copy(JournalTail tail) {
    try {
      makeSpace(1);
      String name = nextName();
      files.create(name);
      long count = files.length(tail.segment()) - tail.from();
      for (long at = 0; at < count; at += GfsLimits.PIECE) {
        byte[] bytes = files.read(tail.segment(), tail.from() + at, GfsLimits.PIECE);
        files.append(name, at, bytes, bytes.length);
      }
      files.sync(name);
      LOGGER.warn("The last {} bytes of {} are set aside as {}", count, tail.segment(), name);
    } catch (IOException failed) {
      LOGGER.warn("The end of {} cannot be set aside: {}", tail.segment(), failed.toString());
    }
  }

  private void makeSpace(int coming) throws IOException {
    int tooMany = Math.max(0, numbers.size() + coming - KEPT);
    for (long number : numbers.stream().limit(tooMany).toList()) {
      String name = FileNames.of(number) + ENDING;
      files.delete(name);
      LOGGER.info("{} is deleted, to keep newer damaged files", name);
    }
  }

  private String nextName() {
    numbers.add(numbers.isEmpty() ? 1 : numbers.last() + 1);
    return FileNames.of(numbers.last()) + ENDING;
  }
}
