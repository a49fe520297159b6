package dev.troupe.aurora.volume;

import dev.troupe.aurora.volume.storage.PageStore;
import dev.troupe.aurora.volume.storage.Store;
import dev.troupe.testkit.sim.SimFiles;
import dev.troupe.testkit.sim.SimNodeContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** A node's store with RocksDB's promises and no more: an opening loses a drawn unsynced tail. */
final class SimStore {
  private final List<Consumer<NavigableMap<byte[], byte[]>>> unsynced = new ArrayList<>();
  private final TreeMap<byte[], byte[]> synced = new TreeMap<>(Arrays::compareUnsigned);
  private TreeMap<byte[], byte[]> rows = new TreeMap<>(synced);
  boolean hasSpace = true;

  /** It fails with the node's disk, and calls back when it is closed. */
  Store open(SimNodeContext node, Runnable onClose) {
    unsynced.subList(node.random().nextInt(unsynced.size() + 1), unsynced.size()).clear();
    sync();
    rows = new TreeMap<>(synced);
    return new Opened(node.files(), onClose);
  }

  private void sync() {
    unsynced.forEach(change -> change.accept(synced));
    unsynced.clear();
  }

  StoredPage page(long segment, long page) {
    byte[] bytes = rows.get(PageStore.key(segment, page));
    return bytes == null ? StoredPage.neverWritten(page) : new StoredPage(page, bytes);
  }

  /** Turns a bit of a page around, if the segment has merged that page. */
  boolean damage(long segment, long page, RandomGenerator random) {
    byte[] key = PageStore.key(segment, page);
    if (!rows.containsKey(key)) {
      return false;
    }
    byte[] bytes = rows.get(key).clone();
    bytes[random.nextInt(bytes.length)] ^= 1;
    rows.put(key, bytes);
    unsynced.add(all -> all.put(key, bytes));
    return true;
  }

  /** Those that have a checkpoint or a page here. */
  Set<Long> segments() {
    Set<Long> ids = new TreeSet<>();
    for (byte[] key : rows.keySet()) {
      long id = ByteBuffer.wrap(key).getLong();
      ids.add(id != 0 ? id : ByteBuffer.wrap(key).getLong(Long.BYTES));
    }
    ids.remove(0L);
    return ids;
  }

  private final class Opened implements Store {
    private final SimFiles files;
    private final Runnable onClose;
    private boolean closed;

    Opened(SimFiles files, Runnable onClose) {
      this.files = files;
      this.onClose = onClose;
    }

    @Override
    public byte[] get(byte[] key) {
      requireOpen();
      return rows.get(key);
    }

    @Override
    public void put(byte[] key, byte[] value, boolean sync) {
      change(all -> all.put(key, value));
      if (sync) {
        sync();
      }
    }

    @Override
    public void clear(byte[] from, byte[] to) {
      change(all -> all.subMap(from, to).clear());
    }

    private void change(Consumer<NavigableMap<byte[], byte[]>> change) {
      try {
        files.append("store", new byte[0]);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      requireOpen();
      change.accept(rows);
      unsynced.add(change);
    }

    @Override
    public void scan(byte[] from, byte[] to, BiPredicate<byte[], byte[]> visitor) {
      requireOpen();
      for (Map.Entry<byte[], byte[]> row : rows.subMap(from, to).entrySet()) {
        if (!visitor.test(row.getKey(), row.getValue())) {
          return;
        }
      }
    }

    @Override
    public boolean hasSpaceToShrink() {
      return hasSpace && !files.isFull();
    }

    @Override
    public void close() {
      closed = true;
      onClose.run();
    }

    private void requireOpen() {
      if (closed) {
        throw new UncheckedIOException(new IOException("the store is closed"));
      }
    }
  }
}
