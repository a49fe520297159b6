package dev.troupe.frangipani.nio;

import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_DELETE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_MODIFY;
import static java.nio.file.StandardWatchEventKinds.OVERFLOW;

import dev.troupe.net.Daemons;
import java.io.IOException;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.ProviderMismatchException;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Looks at its directories twice a second. While nothing changes, the cache answers. */
final class PollingWatchService implements WatchService {
  private static final long POLL_MILLIS = 500;
  private static final Set<WatchEvent.Kind<?>> KINDS =
      Set.of(ENTRY_CREATE, ENTRY_DELETE, ENTRY_MODIFY, OVERFLOW);

  private final FrangipaniFileSystem fileSystem;
  private final Map<InodeAttributes.Key, WatchedDirectory> keys = new ConcurrentHashMap<>();

  /** Has each key once at most. Empty stands for the close, and wakes those who wait. */
  private final BlockingQueue<Optional<WatchKey>> signalled = new LinkedBlockingQueue<>();

  private final ScheduledExecutorService poller =
      Executors.newSingleThreadScheduledExecutor(new Daemons("frangipani-watch"));
  private final Future<?> polling;

  PollingWatchService(FrangipaniFileSystem fileSystem) {
    this.fileSystem = fileSystem;
    polling =
        poller.scheduleWithFixedDelay(this::scan, POLL_MILLIS, POLL_MILLIS, TimeUnit.MILLISECONDS);
  }

  synchronized WatchKey register(FrangipaniPath directory, List<WatchEvent.Kind<?>> kinds)
      throws IOException {
    requireOpen();
    if (!directory.getFileSystem().equals(fileSystem)) {
      throw new ProviderMismatchException("the watch service belongs to " + fileSystem);
    } else if (!KINDS.containsAll(kinds)) {
      throw new UnsupportedOperationException("unknown kind of event among " + kinds);
    } else if (kinds.stream().allMatch(OVERFLOW::equals)) {
      throw new IllegalArgumentException("no kind of event to watch for");
    }
    InodeAttributes.Key identity = InodeAttributes.Key.of(directory.stat(true));
    WatchedDirectory key = keys.get(identity);
    if (key == null || !key.isValid()) {
      key =
          new WatchedDirectory(
              directory, identity, kinds, ready -> signalled.add(Optional.of(ready)));
      keys.put(identity, key);
    } else {
      key.watchFor(kinds);
    }
    return key;
  }

  private void scan() {
    keys.values().removeIf(key -> !key.isValid());
    keys.values().forEach(WatchedDirectory::scan);
  }

  @Override
  public WatchKey poll() {
    requireOpen();
    return keyOf(signalled.poll());
  }

  @Override
  public WatchKey poll(long timeout, TimeUnit unit) throws InterruptedException {
    requireOpen();
    return keyOf(signalled.poll(timeout, unit));
  }

  @Override
  public WatchKey take() throws InterruptedException {
    requireOpen();
    return keyOf(signalled.take());
  }

  private WatchKey keyOf(Optional<WatchKey> taken) {
    if (polling.isDone()) {
      signalled.add(Optional.empty()); // for the next thread that waits
      throw new ClosedWatchServiceException();
    }
    return taken == null ? null : taken.orElseThrow();
  }

  private void requireOpen() {
    if (polling.isDone()) {
      throw new ClosedWatchServiceException();
    }
  }

  @Override
  public synchronized void close() {
    polling.cancel(false);
    poller.shutdown();
    keys.values().forEach(WatchKey::cancel);
    signalled.add(Optional.empty());
    fileSystem.forget(this);
  }
}
