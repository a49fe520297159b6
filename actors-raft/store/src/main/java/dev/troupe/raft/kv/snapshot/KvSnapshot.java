package dev.troupe.raft.kv.snapshot;

import dev.troupe.raft.StateMachine;
import dev.troupe.raft.kv.Key;
import dev.troupe.raft.kv.events.SubscriberCounts;
import dev.troupe.raft.kv.keyspace.SlotTable;
import dev.troupe.raft.kv.keyspace.SlotTable.Entry;
import dev.troupe.raft.kv.keyspace.Store;
import dev.troupe.raft.kv.keyspace.Versions;
import dev.troupe.raft.kv.value.Aggregate;
import dev.troupe.raft.kv.value.Fragment;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;

/**
 * A captured store, and its form in a file: in {@linkplain ChunkOutput chunks}, first a header
 * (magic number, version, log time, number of keys), then each key (length of key, length of value,
 * deadline, both) in the order of the slots. Version 2, written once a key was watched, has what
 * {@link Versions} keeps behind the header, and each key's version behind its deadline. Versions 3
 * and 4 are 1 and 2 with the script cache before the keys, and are written only while it holds
 * something. Versions 5 and 6 are 3 and 4 with the count of the {@link
 * dev.troupe.raft.kv.events.Feed} and its key events before the keys; there a collection has the
 * length -1, and one {@link Fragment} as its value. They are written only once the store needs
 * them. The same state always makes the same bytes.
 */
public final class KvSnapshot implements StateMachine.Capture {

  private static final int MAGIC = 0x54524b56;
  private static final int WITHOUT_VERSIONS = 1;
  private static final int WITH_VERSIONS = 2;
  private static final int PLUS_SCRIPTS = 2;
  private static final int PLUS_TYPES = 4;
  private static final int LATEST = WITH_VERSIONS + PLUS_TYPES;

  /** Added to any version: {@link SubscriberCounts} follow the header. */
  private static final int PLUS_SUBSCRIBERS = 1 << 8;

  private static final int COLLECTION = -1;
  private static final int MAX_LENGTH = 1 << 29;

  private final long time;
  private final long size;
  private final Versions versions;
  private final List<byte[]> scripts;
  private final boolean plain;
  private final long events;
  private final int keyEvents;
  private final SubscriberCounts subscribers;
  private SlotTable[] slots;

  public KvSnapshot(long time, Store store) {
    this.time = time;
    this.size = store.size();
    this.slots = store.freeze();
    this.versions = store.versions().copy();
    this.scripts = store.scripts().sources();
    this.plain = store.isPlain();
    this.events = store.feed().head();
    this.keyEvents = store.feed().keyEvents();
    this.subscribers = store.feed().subscribers().copy();
  }

  @Override
  public void writeTo(OutputStream out) throws IOException {
    ChunkOutput chunks = new ChunkOutput(out);
    DataOutputStream data = new DataOutputStream(chunks);
    data.writeInt(MAGIC);
    int version = versions.areKept() ? WITH_VERSIONS : WITHOUT_VERSIONS;
    version += subscribers.isEmpty() ? 0 : PLUS_SUBSCRIBERS;
    data.writeInt(version + (!plain ? PLUS_TYPES : scripts.isEmpty() ? 0 : PLUS_SCRIPTS));
    data.writeLong(time);
    data.writeLong(size);
    if (!subscribers.isEmpty()) {
      subscribers.writeTo(data);
    }
    if (versions.areKept()) {
      versions.writeTo(data);
    }
    if (!scripts.isEmpty() || !plain) {
      writeScripts(data);
    }
    if (!plain) {
      data.writeLong(events);
      data.writeInt(keyEvents);
    }
    for (int slot = 0; slot < slots.length; slot++) {
      SlotTable table = slots[slot];
      for (Entry e = table == null ? null : table.first(); e != null; e = table.after(e)) {
        write(data, e);
      }
    }
    data.flush();
    chunks.finish();
    slots = null; // written once; what has been replaced since may go
  }

  private void writeScripts(DataOutputStream data) throws IOException {
    data.writeInt(scripts.size());
    for (byte[] source : scripts) {
      data.writeInt(source.length);
      data.write(source);
    }
  }

  private void write(DataOutputStream data, Entry e) throws IOException {
    data.writeInt(e.key.length);
    data.writeInt(e.content instanceof byte[] value ? value.length : COLLECTION);
    data.writeLong(e.deadline);
    if (versions.areKept()) {
      data.writeLong(e.version);
    }
    data.write(e.key);
    if (e.content instanceof Aggregate collection) {
      Fragment.whole(collection).writeTo(data);
    } else {
      data.write(e.value());
    }
  }

  /** Reads what was written into an empty store; returns its log time. */
  public static long read(InputStream in, Store store) throws IOException {
    DataInputStream data = new DataInputStream(new ChunkInput(in));
    try {
      return read(data, store);
    } catch (EOFException e) {
      throw new IOException("the snapshot ends before its last key", e);
    }
  }

  private static long read(DataInputStream data, Store store) throws IOException {
    int magic = data.readInt();
    if (magic != MAGIC) {
      throw new IOException("not a snapshot of a key-value store: " + Integer.toHexString(magic));
    }
    int form = data.readInt();
    int version = form & ~PLUS_SUBSCRIBERS;
    if (version < WITHOUT_VERSIONS || version > LATEST) {
      throw new IOException("snapshot of version " + version + ", this node reads up to " + LATEST);
    }
    long time = data.readLong();
    long size = data.readLong();
    if (form != version) {
      store.feed().subscribers().readFrom(data);
    }
    if (version % 2 == 0) {
      store.versions().readFrom(data);
    }
    for (int left = version > WITH_VERSIONS ? length(data.readInt()) : 0; left > 0; left--) {
      store.scripts().add(bytes(data, length(data.readInt())));
    }
    if (version > PLUS_TYPES) {
      store.feed().restartAt(data.readLong());
      store.feed().setKeyEvents(data.readInt());
    }
    readKeys(data, size, store);
    return time;
  }

  private static void readKeys(DataInputStream data, long size, Store store) throws IOException {
    Versions versions = store.versions();

    Key key = new Key();
    for (long i = 0; i < size; i++) {
      int keyLength = length(data.readInt());
      int valueLength = data.readInt();
      long deadline = data.readLong();
      long version = versions.areKept() ? data.readLong() : 0;
      key.set(bytes(data, keyLength));
      store.load(
          key,
          valueLength == COLLECTION
              ? Fragment.readFrom(data).value()
              : bytes(data, length(valueLength)),
          deadline,
          version);
    }

    if (data.read() >= 0 || store.size() != size) {
      throw new IOException("the snapshot holds other keys than the " + size + " it announces");
    }
  }

  private static int length(int length) throws IOException {
    if (length < 0 || length > MAX_LENGTH) {
      throw new IOException("a length of " + length + " in the snapshot");
    }
    return length;
  }

  private static byte[] bytes(DataInputStream data, int length) throws IOException {
    byte[] bytes = data.readNBytes(length); // grows with what is there, not with what is announced
    if (bytes.length < length) {
      throw new EOFException("in a key or value");
    }
    return bytes;
  }
}
