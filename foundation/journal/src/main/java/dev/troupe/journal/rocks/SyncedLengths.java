package dev.troupe.journal.rocks;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.troupe.journal.Disk;
import dev.troupe.journal.wal.Frame;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records how far the logs and the MANIFEST of a RocksDB are synced, which tells damage from a torn
 * write. The file is one sector and is overwritten in place, so it never tears: a line with the
 * name and length of each file, zeros, and a CRC-32C.
 */
final class SyncedLengths {
  static final String NAME = "synced";

  private static final int BYTES = 512;
  private static final int TEXT = BYTES - Integer.BYTES;

  /** So many lines always fit. Older logs are in tables, since a store has three write buffers. */
  private static final int MAX_LOGS = 8;

  private static final Logger LOG = LoggerFactory.getLogger(SyncedLengths.class);

  private final Path folder;
  private Map<Path, Long> lengths = Map.of();

  SyncedLengths(Path folder) {
    this.folder = folder;
  }

  /** Empty if the file is missing or damaged. */
  static Map<Path, Long> read(Path folder) throws IOException {
    ByteBuffer bytes;
    try (InputStream in = Files.newInputStream(folder.resolve(NAME))) {
      bytes = ByteBuffer.wrap(in.readNBytes(BYTES));
    } catch (NoSuchFileException none) {
      return Map.of();
    }
    if (bytes.limit() < BYTES || bytes.getInt(TEXT) != Frame.crc(bytes, 0, TEXT)) {
      LOG.warn("{} is damaged, and is written anew", folder.resolve(NAME));
      return Map.of();
    }
    Map<Path, Long> found = new HashMap<>();
    Scanner words = new Scanner(new String(bytes.array(), 0, TEXT, US_ASCII).trim());
    while (words.hasNext()) {
      found.put(folder.resolve(words.next()), Long.parseLong(words.next()));
    }
    return found;
  }

  /** Syncs the whole records that the files have now, and records their end. */
  synchronized void sync() throws IOException {
    List<Path> logs = RocksRecovery.logs(folder);
    List<Path> files =
        new ArrayList<>(logs.subList(Math.max(0, logs.size() - MAX_LOGS), logs.size()));
    RocksRecovery.manifest(folder).ifPresent(files::add);
    Map<Path, Long> now = new HashMap<>();
    for (Path file : files) {
      try (FileChannel channel = FileChannel.open(file)) {
        // The file's size will not do, as another thread may be in the middle of a record.
        long before = lengths.getOrDefault(file, 0L);
        long end = new RocksLog(file, before).end;
        if (end > before) {
          channel.force(false);
        }
        now.put(file, end);
      } catch (NoSuchFileException needless) {
        // RocksDB has just deleted it.
      }
    }
    if (!now.equals(lengths)) {
      write(now);
      lengths = now;
    }
  }

  private void write(Map<Path, Long> now) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(BYTES);
    now.forEach(
        (file, end) -> bytes.put((file.getFileName() + " " + end + "\n").getBytes(US_ASCII)));
    bytes.putInt(TEXT, Frame.crc(bytes, 0, TEXT));
    Files.write(
        folder.resolve(NAME), bytes.array(), StandardOpenOption.CREATE, StandardOpenOption.DSYNC);
    if (lengths.isEmpty()) {
      Disk.real().syncFolder(folder);
    }
  }
}
