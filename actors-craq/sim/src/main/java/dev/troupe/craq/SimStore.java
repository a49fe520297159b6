package dev.troupe.craq;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.craq.store.Rows;
import dev.troupe.craq.store.Store;
import dev.troupe.craq.store.Store.Durability;
import dev.troupe.craq.store.Store.Row;
import dev.troupe.testkit.sim.SimFiles;
import dev.troupe.testkit.sim.SimNodeContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * A node's store with RocksDB's promises and no more. An opening keeps what was flushed, a drawn
 * prefix of the later writes, and beyond that the logged ones up to a drawn place behind the last
 * sync.
 */
final class SimStore {
  private record Change(Consumer<NavigableMap<byte[], byte[]>> apply, Durability durability) {}

  private final List<Change> unflushed = new ArrayList<>();
  private TreeMap<byte[], byte[]> flushed = new TreeMap<>(Arrays::compareUnsigned);
  private TreeMap<byte[], byte[]> rows = new TreeMap<>(flushed);
  boolean hasSpace = true;
  int compactions;

  /** A key that no scan can read until it is cleared, or null. */
  byte[] damaged;

  /** It fails with the node's disk, and calls back when it is closed. */
  Store open(SimNodeContext node, Runnable onClose) {
    RandomGenerator random = node.random();
    int whole = random.nextBoolean() ? 0 : random.nextInt(unflushed.size() + 1);
    int synced = 0;
    for (int i = 0; i < unflushed.size(); i++) {
      synced = unflushed.get(i).durability() == Durability.SYNCED ? i + 1 : synced;
    }
    int logged = random.nextInt(synced, unflushed.size() + 1);
    for (int i = 0; i < unflushed.size(); i++) {
      if (i < whole || (i < logged && unflushed.get(i).durability() != Durability.UNLOGGED)) {
        unflushed.get(i).apply().accept(flushed);
      }
    }
    unflushed.clear();
    rows = new TreeMap<>(flushed);
    return new Opened(node.files(), onClose);
  }

  /** Changes a row on disk, for the next opening. */
  void tamper(byte[] key, UnaryOperator<byte[]> change) {
    unflushed.add(new Change(all -> all.put(key, change.apply(all.get(key))), Durability.SYNCED));
  }

  /** A chain's items as text, to compare copies. */
  List<String> items(int chain) {
    return rows.subMap(Rows.prefix(chain), Rows.prefix(chain + 1)).entrySet().stream()
        .map(row -> Rows.entry(row.getKey(), row.getValue()))
        .map(it -> it.key() + "=" + text(it.item()))
        .toList();
  }

  private static String text(Item item) {
    return new String(item.value(), UTF_8) + "/" + item.token() + "/" + item.expiresAtMillis();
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
    public void write(List<Row> written, Durability durability) {
      List<Row> kept = List.copyOf(written);
      change(
          all -> kept.forEach(row -> all.compute(row.key(), (key, old) -> row.value())),
          durability);
    }

    @Override
    public void clear(byte[] from, byte[] to, Durability durability) {
      change(all -> all.subMap(from, to).clear(), durability);
      damaged = damaged != null && rows.containsKey(damaged) ? damaged : null;
    }

    private void change(Consumer<NavigableMap<byte[], byte[]>> apply, Durability durability) {
      requireOpen();
      if (durability != Durability.UNLOGGED) {
        touchDisk();
      }
      apply.accept(rows);
      unflushed.add(new Change(apply, durability));
    }

    @Override
    public void scan(byte[] from, byte[] to, BiPredicate<byte[], byte[]> visitor) {
      requireOpen();
      for (Map.Entry<byte[], byte[]> row : rows.subMap(from, to).entrySet()) {
        if (Arrays.equals(row.getKey(), damaged)) {
          throw new UncheckedIOException(new IOException("a block is damaged"));
        }
        if (!visitor.test(row.getKey(), row.getValue())) {
          return;
        }
      }
    }

    @Override
    public void flush() {
      touchDisk();
      requireOpen();
      flushed = new TreeMap<>(rows);
      unflushed.clear();
    }

    @Override
    public void compact() {
      compactions++;
    }

    @Override
    public boolean hasSpaceOnDisk() {
      return !files.isFull();
    }

    @Override
    public boolean hasSpace() {
      return hasSpace && !files.isFull();
    }

    @Override
    public void close() {
      closed = true;
      onClose.run();
    }

    private void touchDisk() {
      try {
        files.append("store", new byte[0]);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    private void requireOpen() {
      if (closed) {
        throw new UncheckedIOException(new IOException("the store is closed"));
      }
    }
  }
}
