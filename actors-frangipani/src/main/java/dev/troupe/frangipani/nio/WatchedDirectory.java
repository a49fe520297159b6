package dev.troupe.frangipani.nio;

import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_DELETE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_MODIFY;
import static java.nio.file.StandardWatchEventKinds.OVERFLOW;

import dev.troupe.frangipani.FileKind;
import dev.troupe.frangipani.FileStatus;
import dev.troupe.frangipani.FrangipaniException.Reason;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.Watchable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/** A key whose events are the differences between two looks at a directory. */
final class WatchedDirectory implements WatchKey {
  private static final int MAX_EVENTS = 512;

  private record Event<T>(WatchEvent.Kind<T> kind, T context, int count) implements WatchEvent<T> {
    Event<T> repeated() {
      return new Event<>(kind, context, count + 1);
    }
  }

  private final FrangipaniPath directory;
  private final InodeAttributes.Key identity;
  private final Consumer<WatchKey> onSignal;
  private final Deque<Event<?>> events = new ArrayDeque<>();
  private volatile List<WatchEvent.Kind<?>> kinds;
  private volatile boolean valid = true;
  private Map<Path, FileStatus> seen;
  private boolean signalled;

  WatchedDirectory(
      FrangipaniPath directory,
      InodeAttributes.Key identity,
      List<WatchEvent.Kind<?>> kinds,
      Consumer<WatchKey> onSignal)
      throws IOException {
    this.directory = directory;
    this.identity = identity;
    this.kinds = kinds;
    this.onSignal = onSignal;
    seen = check();
  }

  void watchFor(List<WatchEvent.Kind<?>> wanted) {
    kinds = wanted;
  }

  void scan() {
    try {
      if (InodeAttributes.Key.of(directory.stat(true)).equals(identity)) {
        compare(check());
      } else {
        onGone();
      }
    } catch (IOException e) {
      if (e instanceof NoSuchFileException || Failures.is(e, Reason.NOT_DIRECTORY)) {
        onGone();
      } else {
        add(new Event<>(OVERFLOW, null, 1)); // changes may have been missed
      }
    }
  }

  private Map<Path, FileStatus> check() throws IOException {
    Map<Path, FileStatus> found = new HashMap<>();
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
      for (Path entry : entries) {
        FrangipaniPath.from(entry)
            .statIfExists()
            .ifPresent(status -> found.put(entry.getFileName(), status));
      }
    } catch (DirectoryIteratorException e) {
      throw e.getCause();
    }
    return found;
  }

  private synchronized void compare(Map<Path, FileStatus> now) {
    seen.keySet().stream()
        .filter(name -> !now.containsKey(name))
        .forEach(name -> report(ENTRY_DELETE, name));
    now.forEach(
        (name, status) -> {
          FileStatus old = seen.get(name);
          if (old == null || !InodeAttributes.Key.of(old).equals(InodeAttributes.Key.of(status))) {
            report(ENTRY_CREATE, name);
          }
          if (old == null
              ? status.kind() == FileKind.FILE && status.size() > 0
              : !old.equals(status)) {
            report(ENTRY_MODIFY, name);
          }
        });
    seen = now;
  }

  private synchronized void onGone() {
    compare(Map.of());
    signal();
    cancel();
  }

  private void report(WatchEvent.Kind<Path> kind, Path name) {
    if (kinds.contains(kind)) {
      add(events.size() < MAX_EVENTS ? new Event<>(kind, name, 1) : new Event<>(OVERFLOW, null, 1));
    }
  }

  private synchronized void add(Event<?> event) {
    Event<?> last = events.peekLast();
    boolean repeats =
        last != null
            && last.kind().equals(event.kind())
            && Objects.equals(last.context(), event.context());
    events.add(repeats ? events.removeLast().repeated() : event);
    signal();
  }

  private void signal() {
    if (valid && !signalled) {
      signalled = true;
      onSignal.accept(this);
    }
  }

  @Override
  public synchronized List<WatchEvent<?>> pollEvents() {
    List<WatchEvent<?>> taken = new ArrayList<>(events);
    events.clear();
    return taken;
  }

  @Override
  public synchronized boolean reset() {
    signalled = false;
    if (!events.isEmpty()) {
      signal();
    }
    return valid;
  }

  @Override
  public synchronized boolean isValid() {
    return valid;
  }

  @Override
  public void cancel() {
    valid = false;
  }

  @Override
  public Watchable watchable() {
    return directory;
  }
}
