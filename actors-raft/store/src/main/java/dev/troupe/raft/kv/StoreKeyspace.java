package dev.troupe.raft.kv;

import dev.troupe.raft.kv.command.Effort;
import dev.troupe.raft.kv.command.Invocation;
import dev.troupe.raft.kv.command.Keyspace;
import dev.troupe.raft.kv.events.FeedEvent;
import dev.troupe.raft.kv.keyspace.SlotTable.Entry;
import dev.troupe.raft.kv.keyspace.Store;

/** Runs the commands on collections on a store. */
record StoreKeyspace(Store store, long time, boolean countsHits) implements Keyspace {
  /** {@code space} bounds the reply, beside the command's own limit. */
  static byte[] run(Store store, KvReader ask, long time, long space) {
    Invocation command = Invocation.decode(ask);
    try {
      return command == null
          ? KvErrors.MALFORMED
          : command.run(new StoreKeyspace(store, time, ask.op().isQuery()), space);
    } catch (CommandException e) {
      return Resp.error(e.getMessage());
    }
  }

  @Override
  public Object get(byte[] name) {
    Entry entry = store.find(new Key().set(name));
    if (countsHits) {
      store.counts().hits += entry == null ? 0 : 1;
      store.counts().misses += entry == null ? 1 : 0;
    }
    return entry == null ? null : entry.content;
  }

  @Override
  public void set(byte[] name, Object value, boolean keepsDeadline) {
    Key key = new Key().set(name);
    if (value == null) {
      store.delete(key);
    } else {
      Entry old = keepsDeadline ? store.find(key) : null;
      store.put(key, value, old == null ? Store.NEVER : old.deadline);
    }
  }

  @Override
  public long publish(byte[] channel, byte[] message) throws CommandException {
    effort().charge(store.feed().subscribers().workOfMatching(channel));
    store.feed().add(new FeedEvent(channel, message));
    return store.feed().subscribers().receivers(channel, time);
  }

  @Override
  public Effort effort() {
    return store.effort();
  }
}
