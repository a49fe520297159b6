package dev.troupe.frangipani;

import dev.troupe.frangipani.layout.Inode;
import dev.troupe.frangipani.layout.Layout;
import dev.troupe.frangipani.layout.LogRecord;
import dev.troupe.frangipani.layout.Metadata;
import dev.troupe.frangipani.petal.Cut;
import dev.troupe.frangipani.petal.Put;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;

/** How far a workstation may write each file, so that its crash leaves no bytes beyond the end. */
final class FileEnds {
  private final Map<Long, byte[]> logBlocks = new HashMap<>();
  private final Map<Long, List<Cut>> cutsByLease = new HashMap<>();

  /** The most that each inode has ever had. */
  private final Map<Long, Long> sizes = new HashMap<>();

  /** Returns the record that the block completes. */
  Optional<LogRecord> onDurable(Put put) {
    if (Layout.regionOf(put.block()) != Layout.Region.LOG) {
      return Optional.empty();
    }
    logBlocks.put(put.block(), put.bytes());
    long start = put.block() - put.block() % Layout.LOG_BLOCKS;
    Optional<LogRecord> whole =
        LogRecord.of(
            LongStream.range(start, start + LogRecord.parts(put.bytes()))
                .mapToObj(logBlocks::get)
                .toList());
    whole.ifPresent(this::onRecord);
    return whole;
  }

  /** A block that goes in place may arrive although no answer tells of it. */
  void onSent(Put put) {
    if (Layout.regionOf(put.block()) == Layout.Region.INODE) {
      sizes.merge(put.block(), sizeOf(put), Math::max);
    }
  }

  private void onRecord(LogRecord record) {
    record.metadata().forEach(this::onSent);
    cutsByLease.put(record.lease(), record.cuts());
  }

  private static long sizeOf(Put inode) {
    try {
      return ((Inode) Metadata.decode(inode.block(), inode.bytes())).dataBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Whether Petal knows of the file's new size, or the lease's last record cuts the block. */
  boolean permit(long lease, Put put) {
    long block = put.block();
    int length = put.bytes().length;
    return Layout.regionOf(block) != Layout.Region.DATA
        || length == 0
        || Layout.offsetOf(block) + length <= sizes.getOrDefault(Layout.lockOf(block), 0L)
        || cutsByLease.getOrDefault(lease, List.of()).stream()
            .anyMatch(cut -> cut.lengthOf(block, length) < length);
  }
}
