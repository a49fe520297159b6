package dev.troupe.app.frangipani;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.troupe.app.ops.Disk;
import dev.troupe.app.ops.Json;
import dev.troupe.app.ops.TextTable;
import dev.troupe.frangipani.mount.MountPoint;
import dev.troupe.frangipani.rescue.RescueFolder;
import dev.troupe.frangipani.rescue.SavedLoss;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.pekko.annotation.InternalApi;

/**
 * The losses of this account's mounts in one folder, each as a local JSON file. Commands read them
 * there while the mount is frozen, and after its death or a reboot. They are not kept in the home
 * folder, which may be the mount itself.
 */
@InternalApi
public final class MountLosses {
  private static final String UNTOLD = ".untold";
  private static final String TOLD = ".told";
  private static final int MOST_LINES = 50;

  /** A loss, and the file that records it. */
  public record Entry(Path file, SavedLoss loss) {
    /** True once {@code fs unmount} has failed for it. */
    public boolean isTold() {
      return file.toString().endsWith(TOLD);
    }
  }

  private final Path records;
  private final String prefix;
  private final int user;
  private final Queue<SavedLoss> unrecorded = new ConcurrentLinkedQueue<>();

  public MountLosses(MountPoint point) {
    this(RescueFolder.defaultParent(), point.folder(), MountPoint.user());
  }

  MountLosses(Path parent, Path mount, int user) {
    this.user = user;
    records = parent.resolve("troupe-losses-" + Integer.toUnsignedString(user));
    prefix = UUID.nameUUIDFromBytes(mount.toString().getBytes(UTF_8)) + "-";
  }

  void add(SavedLoss loss) {
    try {
      Files.createDirectories(
          records,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      if (!isOwn()) {
        throw new IOException(records + " belongs to another account");
      }
      Disk.replace(
          records.resolve(prefix + System.currentTimeMillis() + "-" + UUID.randomUUID() + UNTOLD),
          TextTable.encodable(Json.MAPPER.writeValueAsString(loss)));
    } catch (IOException e) {
      unrecorded.add(loss);
      MountProcess.log("`fs status` will not know of this loss: " + e);
    }
  }

  private boolean isOwn() throws IOException {
    return Files.isDirectory(records, NOFOLLOW_LINKS)
        && Files.getAttribute(records, "unix:uid", NOFOLLOW_LINKS).equals(user);
  }

  /** The losses whose rescue folders are still there, the oldest first. */
  public List<Entry> list() throws IOException {
    List<Entry> entries = new ArrayList<>();
    if (isOwn()) {
      try (DirectoryStream<Path> files =
          Files.newDirectoryStream(records, prefix + "*{" + UNTOLD + "," + TOLD + "}")) {
        for (Path file : files) {
          read(file, entries);
        }
      }
    }
    entries.sort(Comparator.comparing(Entry::file));
    return entries;
  }

  private static void read(Path file, List<Entry> into) throws IOException {
    try {
      SavedLoss loss = Json.MAPPER.readValue(Files.readString(file), SavedLoss.class);
      if (SavedLoss.isSettled(loss.folder())) {
        Files.delete(file);
      } else {
        into.add(new Entry(file, loss));
      }
    } catch (NoSuchFileException gone) {
      // Another command has just dealt with it.
    } catch (IOException e) {
      throw new IOException("the record of a loss cannot be read: " + file + ": " + e, e);
    }
  }

  /** Fails with the names of the lost files, unless a person has been told of all. */
  public void requireTold() throws IOException {
    List<SavedLoss> untold = new ArrayList<>(unrecorded);
    list().stream().filter(it -> !it.isTold()).forEach(it -> untold.add(it.loss()));
    if (!untold.isEmpty()) {
      throw new IOException("changes were lost" + describe(untold));
    }
  }

  public static void markTold(List<Entry> entries) throws IOException {
    for (Entry entry : entries) {
      Path file = entry.file();
      if (entry.loss().folder() == null) { // there is no folder whose deletion would end it
        Files.delete(file);
      } else {
        Files.move(file, file.resolveSibling(file.getFileName().toString().replace(UNTOLD, TOLD)));
      }
    }
  }

  /** Names the paths and their copies, each after a line break. */
  public static String describe(List<SavedLoss> losses) {
    StringBuilder text = new StringBuilder();
    for (SavedLoss loss : losses) {
      text.append("\nlost ").append(TextTable.visible(loss.summary()));
      loss.paths().stream()
          .limit(MOST_LINES)
          .forEach(path -> text.append("\n  ").append(TextTable.visible(path.text())));
      if (loss.paths().size() > MOST_LINES) {
        text.append("\n  and ").append(loss.paths().size() - MOST_LINES).append(" more");
      }
    }
    return text.toString();
  }
}
