package dev.troupe.replicated.machine;

import dev.troupe.journal.rocks.NativeLibrary;
import dev.troupe.raft.DiskStateMachine;
import dev.troupe.replicated.Wire;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Objects;

/** The {@link GroupMachine} on a node's disk. */
public final class RocksMachine implements DiskStateMachine {
  private static final byte[] INDEX = Table.INDEX.begin();

  private RocksStore store;
  private GroupMachine machine;

  @Override
  public long open(Path folder) throws IOException {
    NativeLibrary.load(folder);
    store = new RocksStore(folder);
    machine = new GroupMachine(store);
    try {
      return Objects.requireNonNullElse(Wire.read(Long.class, store.get(INDEX)), 0L);
    } catch (UncheckedIOException e) {
      store.close();
      throw e.getCause();
    }
  }

  @Override
  public byte[] apply(long index, long timeMillis, byte[] command) {
    return machine.apply(index, timeMillis, command);
  }

  @Override
  public byte[] query(byte[] query) {
    return machine.query(query);
  }

  @Override
  public void checkpoint(Path folder, long index) {
    machine.flush();
    store.put(INDEX, Wire.bytes(index));
    store.checkpoint(folder);
  }

  @Override
  public boolean isImmutable(String file) {
    return file.endsWith(".sst");
  }

  @Override
  public void close() {
    store.close();
  }
}
