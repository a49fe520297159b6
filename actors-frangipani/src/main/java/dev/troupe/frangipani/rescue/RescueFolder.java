package dev.troupe.frangipani.rescue;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.troupe.frangipani.NameBytes;
import dev.troupe.frangipani.rescue.SavedLoss.LostPath;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;

/**
 * Saves each loss in a new local folder that only this account may read: the files under {@code
 * files/}, and a line for each path in {@code paths.txt}. The notice lasts until the folder is
 * deleted.
 */
public final class RescueFolder implements Rescue {
  private static final Path LASTING_TEMP = Path.of("/var/tmp");
  private static final int MAX_NAMED_LOSSES = 4;

  private record Loss(String cause, List<LostChange> changes) {}

  /** The folder is null if none could be made. */
  private record Notice(String folder, String text, int paths) {}

  private final String parent;
  private final Executor blocking;
  private final Consumer<String> log;
  private final Consumer<SavedLoss> onSaved;
  private final Queue<Loss> unsaved = new ConcurrentLinkedQueue<>();
  private final Queue<Notice> notices = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean looking = new AtomicBoolean();

  /**
   * With an empty {@code parent} it uses {@code /var/tmp}, or else the temporary folder. {@code
   * onSaved} hears of each loss, on a thread that may block.
   */
  public RescueFolder(
      ActorSystem<?> system, String parent, Consumer<String> log, Consumer<SavedLoss> onSaved) {
    this(
        work -> system.dispatchers().lookup(DispatcherSelector.blocking()).execute(work),
        parent,
        log,
        onSaved);
  }

  RescueFolder(
      Executor blocking, String parent, Consumer<String> log, Consumer<SavedLoss> onSaved) {
    this.onSaved = onSaved;
    this.parent = parent;
    this.blocking = blocking;
    this.log = log;
  }

  @Override
  public void onReclaimed(int kept, List<LostChange> lost) {
    log.accept(
        "the workstation had lost its lease, and goes on; changed paths kept: %s, lost: %s"
            .formatted(kept, lost.size()));
    onLost(lost);
  }

  @Override
  public void onLost(List<LostChange> lost) {
    if (!lost.isEmpty()) {
      unsaved.add(new Loss("another workstation has changed it or a related path", lost));
      blocking.execute(this::saveAll);
    }
  }

  @Override
  public void onStop(List<LostChange> unwritten) {
    if (!unwritten.isEmpty()) {
      unsaved.add(new Loss("the workstation has ended before Petal confirmed it", unwritten));
    }
    saveAll();
  }

  @Override
  public String notice() {
    if (notices.isEmpty()) {
      return "";
    } else if (looking.compareAndSet(false, true)) {
      blocking.execute(
          () -> {
            notices.removeIf(it -> SavedLoss.isSettled(it.folder()));
            looking.set(false);
          });
    }
    List<String> all = notices.stream().map(Notice::text).toList();
    int unnamed = Math.max(0, all.size() - MAX_NAMED_LOSSES);
    return String.join("; ", all.subList(unnamed, all.size()))
        + (unnamed == 0 ? "" : "; earlier losses there: " + unnamed);
  }

  @Override
  public int lostPaths() {
    return notices.stream().mapToInt(Notice::paths).sum();
  }

  @Override
  public boolean isSaving() {
    return !unsaved.isEmpty();
  }

  /** Adds a loss to the notice, which may be one of an earlier process. */
  public void remember(SavedLoss loss) {
    notices.add(new Notice(loss.folder(), loss.summary(), loss.paths().size()));
  }

  private synchronized void saveAll() {
    while (!unsaved.isEmpty()) {
      try {
        SavedLoss saved = save(unsaved.element());
        remember(saved);
        onSaved.accept(saved);
      } finally {
        unsaved.remove();
      }
    }
  }

  private SavedLoss save(Loss loss) {
    List<LostPath> paths = new ArrayList<>();
    Path folder = null;
    String where;
    try {
      folder = newFolder();
      for (LostChange change : loss.changes()) {
        paths.add(saveCopy(folder, change, line(loss, change), paths.size()));
      }
      String lines = paths.stream().map(it -> it.text() + "\n").collect(Collectors.joining());
      Files.write(folder.resolve("paths.txt"), NameBytes.encode(lines));
      where = "see " + folder;
    } catch (IOException | InvalidPathException e) {
      for (LostChange rest : loss.changes().subList(paths.size(), loss.changes().size())) {
        paths.add(new LostPath(rest.path(), null, line(loss, rest)));
      }
      where = "saving them has failed (" + e + "), so see the workstation's log";
      where += folder == null ? "" : " and " + folder;
    }
    paths.forEach(it -> log.accept(it.text()));
    String text = "%s changed paths on %s: %s".formatted(paths.size(), host(), where);
    log.accept("lost " + text);
    return new SavedLoss(folder == null ? null : folder.toString(), text, paths);
  }

  private static String line(Loss loss, LostChange change) {
    return "%s: lost %s, as %s".formatted(change.path(), change.what(), loss.cause());
  }

  /** A folder that all accounts may write, and that outlasts a reboot if possible. */
  public static Path defaultParent() {
    return Files.isWritable(LASTING_TEMP)
        ? LASTING_TEMP
        : Path.of(System.getProperty("java.io.tmpdir"));
  }

  private Path newFolder() throws IOException {
    return Files.createTempDirectory(
        parent.isEmpty()
            ? defaultParent()
            : Files.createDirectories(Path.of(parent).toAbsolutePath()),
        "troupe-rescue-" + LocalDate.now(ZoneId.systemDefault()) + "-");
  }

  private static LostPath saveCopy(Path folder, LostChange change, String line, int number) {
    if (change.copy().isEmpty()) {
      return new LostPath(change.path(), null, line);
    }
    LostChange.Copy copy = change.copy().get();
    Path file = placeFor(folder, change.names(), number);
    try {
      write(file, copy);
      String saved =
          "; saved as "
              + file
              + (copy.isWhole() ? "" : ", with zeros for unchanged parts")
              + CopyAttributes.apply(file, copy);
      return new LostPath(change.path(), file.toString(), line + saved);
    } catch (IOException e) {
      return new LostPath(change.path(), null, line + "; saving it has failed: " + e);
    }
  }

  /** Under its own path, unless another copy is in the way or the local disk refuses that. */
  private static Path placeFor(Path folder, List<String> names, int number) {
    Path files = folder.resolve("files");
    Path file = files;
    try {
      for (String name : names) {
        file = child(file, name);
      }
      if (file.normalize().startsWith(files)
          && Files.notExists(
              Files.createDirectories(file.getParent()).resolve(file.getFileName()))) {
        return file;
      }
    } catch (IOException refused) {
      return folder.resolve("file-" + number);
    }
    return folder.resolve("file-" + number);
  }

  private static Path child(Path folder, String name) {
    try {
      return folder.resolve(name);
    } catch (InvalidPathException notInThisLocale) {
      return folder.resolve(NameBytes.toUriPath(name));
    }
  }

  private static void write(Path file, LostChange.Copy copy) throws IOException {
    try (FileChannel out = FileChannel.open(file, CREATE_NEW, WRITE)) {
      for (Map.Entry<Long, byte[]> page : copy.pages().entrySet()) {
        for (ByteBuffer bytes = ByteBuffer.wrap(page.getValue()); bytes.hasRemaining(); ) {
          out.write(bytes, page.getKey() + bytes.position());
        }
      }
      if (out.size() < copy.status().size()) {
        out.write(ByteBuffer.allocate(1), copy.status().size() - 1);
      }
      out.force(true);
    }
    Files.setLastModifiedTime(file, FileTime.from(copy.status().modified()));
  }

  private static String host() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException e) {
      return "a host without an address";
    }
  }
}
