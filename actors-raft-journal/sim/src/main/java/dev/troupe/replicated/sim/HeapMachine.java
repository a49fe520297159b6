package dev.troupe.replicated.sim;

import dev.troupe.raft.StateMachine;
import dev.troupe.replicated.machine.GroupMachine;
import dev.troupe.replicated.machine.KeyValueStore;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** The real {@link GroupMachine} over a map, in the place of RocksDB. */
final class HeapMachine implements StateMachine, KeyValueStore {
  private final NavigableMap<byte[], byte[]> rows = new TreeMap<>(Arrays::compareUnsigned);
  private GroupMachine machine = new GroupMachine(this);

  @Override
  public byte[] apply(long index, long timeMillis, byte[] command) {
    return machine.apply(index, timeMillis, command);
  }

  @Override
  public byte[] query(byte[] query) {
    return machine.query(query);
  }

  @Override
  public Capture capture() {
    machine.flush();
    List<byte[]> all =
        rows.entrySet().stream().flatMap(row -> Stream.of(row.getKey(), row.getValue())).toList();
    return to -> {
      DataOutputStream out = new DataOutputStream(to);
      out.writeInt(all.size() / 2);
      for (byte[] bytes : all) {
        out.writeInt(bytes.length);
        out.write(bytes);
      }
    };
  }

  @Override
  public void restore(InputStream from) throws IOException {
    DataInputStream in = new DataInputStream(from);
    rows.clear();
    for (int left = in.readInt(); left > 0; left--) {
      rows.put(in.readNBytes(in.readInt()), in.readNBytes(in.readInt()));
    }
    machine = new GroupMachine(this);
  }

  @Override
  public byte[] get(byte[] key) {
    return rows.get(key);
  }

  @Override
  public void put(byte[] key, byte[] value) {
    rows.put(key, value);
  }

  @Override
  public void delete(byte[] key) {
    rows.remove(key);
  }

  @Override
  public void deleteRange(byte[] from, byte[] to) {
    rows.subMap(from, to).clear();
  }

  @Override
  public void scan(byte[] from, byte[] to, BiPredicate<byte[], byte[]> visitor) {
    for (Map.Entry<byte[], byte[]> row : rows.subMap(from, to).entrySet()) {
      if (!visitor.test(row.getKey(), row.getValue())) {
        return;
      }
    }
  }
}
