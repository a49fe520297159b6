package dev.troupe.frangipani.sftp;

import dev.troupe.frangipani.DirectoryHandle;
import dev.troupe.frangipani.FileStatus;
import dev.troupe.frangipani.FrangipaniException;
import dev.troupe.frangipani.FrangipaniException.Reason;
import dev.troupe.frangipani.Listing;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import org.apache.sshd.sftp.server.Handle;
import org.apache.sshd.sftp.server.SftpSubsystem;

/** An open directory of a client. It stays the same directory when its name moves. */
final class ListingHandle extends Handle {
  /**
   * So many stats overlap. With the longest names their answer is still below the 128 KiB that
   * sshfs takes.
   */
  private static final int BATCH = 128;

  private final Volume volume;
  private final DirectoryHandle directory;
  private final Deque<String> names = new ArrayDeque<>();

  /** Only a path leads to the parent, so these are read at the start. */
  private final Map<String, FileStatus> dots = new LinkedHashMap<>();

  private OptionalLong cursor = OptionalLong.of(0);

  ListingHandle(SftpSubsystem channel, String handle, Volume volume, String path) {
    super(channel, channel.getDefaultDirectory().resolve(path), handle);
    this.volume = volume;
    directory = volume.call(files -> files.openDirectory(path));
    for (String name : List.of(".", "..")) {
      unlessDeleted(volume.begin(files -> files.stat(path + "/" + name, false)))
          .ifPresent(status -> dots.put(name, status));
    }
  }

  /** Empty at the end. */
  Map<String, FileStatus> next() {
    Map<String, FileStatus> found = new LinkedHashMap<>();
    while (found.isEmpty() && (cursor.isPresent() || !names.isEmpty())) {
      beginBatch()
          .forEach(
              (name, stat) -> unlessDeleted(stat).ifPresent(status -> found.put(name, status)));
    }
    Map<String, FileStatus> all = new LinkedHashMap<>(dots);
    dots.clear();
    all.putAll(found);
    return all;
  }

  /** A cold stat waits for a lock and then for Petal, so all begin before the first is awaited. */
  private Map<String, CompletionStage<FileStatus>> beginBatch() {
    while (names.size() < BATCH && cursor.isPresent()) {
      readPage();
    }
    Map<String, CompletionStage<FileStatus>> stats = new LinkedHashMap<>();
    while (stats.size() < BATCH && !names.isEmpty()) {
      String name = names.remove();
      stats.put(name, volume.begin(files -> files.stat(directory, name)));
    }
    return stats;
  }

  private Optional<FileStatus> unlessDeleted(CompletionStage<FileStatus> stat) {
    try {
      return Optional.of(volume.call(files -> stat));
    } catch (FrangipaniException e) {
      if (e.reason() != Reason.NOT_FOUND) {
        throw e;
      }
      return Optional.empty();
    }
  }

  private void readPage() {
    Listing page = volume.call(files -> files.list(directory, cursor.getAsLong()));
    page.entries().forEach(entry -> names.add(entry.name()));
    cursor = page.next();
  }
}
