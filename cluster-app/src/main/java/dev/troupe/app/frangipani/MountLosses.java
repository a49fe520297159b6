package dev.troupe.app.frangipani;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.troupe.app.TextTable;
import dev.troupe.app.disk.Disk;
import dev.troupe.app.json.Json;
import dev.troupe.frangipani.mount.MountPoint;
import dev.troupe.frangipani.rescue.RescueFolder;
import dev.troupe.frangipani.rescue.SavedLoss;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * The losses of this account's mounts in one folder, each as a local JSON file. Commands read them
 * there while the mount is frozen, and after its death or a reboot. They are not kept in the home
 * folder, which may be the mount itself.
 */
public final class MountLosses implements MountPoint.Losses {
  /** Takes the records while the disk is full. */
  private static final Path MEMORY = Path.of("/dev/shm");

  private static final int MAX_LINES = 50;

  /** The ending of a record's name. */
  public enum Mark {
    NEW,
    /** {@code fs status} has named it, perhaps only to a monitor. */
    SHOWN,
    /** {@code fs unmount} has failed for it. */
    TOLD
  }

  /** A loss, and its record's path without the ending. */
  public record Entry(Path stem, Mark mark, SavedLoss loss) {
    private Path file(Mark ending) {
      return Path.of(stem + "." + ending);
    }

    /** A folder that nobody has heard of may have vanished with a reboot. */
    private boolean isSettled() {
      return mark != Mark.NEW && SavedLoss.isSettled(loss.folder());
    }
  }

  /** The failure of {@link #requireTold}. */
  public static final class UntoldException extends IOException {
    private UntoldException(List<SavedLoss> losses) {
      super("changes were lost" + describe(losses));
    }
  }

  private final List<Path> places;
  private final String prefix;
  private final int user;
  private final Queue<SavedLoss> unrecorded = new ConcurrentLinkedQueue<>();

  public MountLosses(MountPoint point) {
    this(List.of(RescueFolder.defaultParent(), MEMORY), point.folder(), MountPoint.user());
  }

  MountLosses(List<Path> parents, Path mount, int user) {
    this.user = user;
    String name = "troupe-losses-" + Integer.toUnsignedString(user);
    places = parents.stream().map(parent -> parent.resolve(name)).toList();
    prefix = UUID.nameUUIDFromBytes(mount.toString().getBytes(UTF_8)) + "-";
  }

  void add(SavedLoss loss) {
    String name = prefix + System.currentTimeMillis() + "-" + UUID.randomUUID() + "." + Mark.NEW;
    for (Path place : places) {
      try {
        Files.createDirectories(place, Disk.mode("rwx------"));
        if (!isOwn(place)) {
          throw new IOException("it belongs to another account");
        }
        Disk.replace(
            place.resolve(name), TextTable.encodable(Json.MAPPER.writeValueAsString(loss)));
        return;
      } catch (IOException e) {
        MountProcess.log("the loss cannot be recorded in " + place + ": " + e);
      }
    }
    unrecorded.add(loss);
  }

  private boolean isOwn(Path place) throws IOException {
    return Files.isDirectory(place, NOFOLLOW_LINKS)
        && Files.getAttribute(place, "unix:uid", NOFOLLOW_LINKS).equals(user);
  }

  /** The losses that no person has ended, the oldest first. */
  public List<Entry> list() throws IOException {
    return all().stream().filter(it -> !it.isSettled()).toList();
  }

  private List<Entry> all() throws IOException {
    Map<Path, Entry> byName = new TreeMap<>();
    for (Path place : places) {
      if (isOwn(place)) {
        for (Mark mark : Mark.values()) { // in this order, a record that is renamed is not missed
          try (DirectoryStream<Path> files =
              Files.newDirectoryStream(place, prefix + "*." + mark)) {
            for (Path file : files) {
              read(file, mark).ifPresent(entry -> byName.put(entry.stem().getFileName(), entry));
            }
          }
        }
      }
    }
    return List.copyOf(byName.values());
  }

  private static Optional<Entry> read(Path file, Mark mark) throws IOException {
    Path stem = Path.of(file.toString().substring(0, file.toString().lastIndexOf('.')));
    try {
      return Optional.of(
          new Entry(stem, mark, Json.MAPPER.readValue(Files.readString(file), SavedLoss.class)));
    } catch (NoSuchFileException renamed) {
      return Optional.empty();
    } catch (IOException e) {
      throw new IOException(
          "the record of a loss is damaged; read and delete " + file + ": " + e, e);
    }
  }

  @Override
  public boolean isEmpty() throws IOException {
    return all().isEmpty();
  }

  @Override
  public void requireTold() throws IOException {
    List<SavedLoss> untold = new ArrayList<>(unrecorded);
    list().stream().filter(it -> it.mark() != Mark.TOLD).forEach(it -> untold.add(it.loss()));
    if (!untold.isEmpty()) {
      throw new UntoldException(untold);
    }
  }

  public static void mark(List<Entry> entries, Mark mark) throws IOException {
    for (Entry entry : entries) {
      if (entry.mark().compareTo(mark) < 0) {
        try {
          Files.move(entry.file(entry.mark()), entry.file(mark));
        } catch (NoSuchFileException renamed) {
          // Another command has marked it. At worst it is told once more.
        }
      }
    }
  }

  /** Between two mounts, forgets the settled losses, and the told ones without a rescue folder. */
  public void prune() throws IOException {
    for (Entry entry : all()) {
      if (entry.isSettled() || (entry.mark() == Mark.TOLD && entry.loss().folder() == null)) {
        Files.deleteIfExists(entry.file(entry.mark()));
      }
    }
  }

  /** Names the paths and their copies, each after a line break. */
  public static String describe(List<SavedLoss> losses) {
    StringBuilder text = new StringBuilder();
    for (SavedLoss loss : losses) {
      text.append("\nlost ").append(TextTable.visible(loss.summary()));
      text.append(SavedLoss.isSettled(loss.folder()) ? "; that folder is gone" : "");
      loss.paths().stream()
          .limit(MAX_LINES)
          .forEach(path -> text.append("\n  ").append(TextTable.visible(path.text())));
      if (loss.paths().size() > MAX_LINES) {
        text.append("\n  and ").append(loss.paths().size() - MAX_LINES).append(" more");
      }
    }
    return text.toString();
  }
}
