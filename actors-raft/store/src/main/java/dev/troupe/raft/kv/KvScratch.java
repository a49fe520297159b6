package dev.troupe.raft.kv;

import dev.troupe.raft.kv.events.Feed;
import dev.troupe.raft.kv.events.FeedEvent;
import dev.troupe.raft.kv.events.KeyEvents;
import dev.troupe.raft.kv.keyspace.SlotTable.Entry;
import dev.troupe.raft.kv.keyspace.Store;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.annotation.InternalApi;

/** Runs a command on rows that were read elsewhere, and keeps nothing. For one thread. */
@InternalApi
public final class KvScratch {
  private final KvStateMachine machine;
  private final Store store;
  private final Feed original;
  private List<FeedEvent> messages = List.of();
  private final Key key = new Key();

  /** Shares the script cache of that machine, until that one is restored. */
  public KvScratch(KvStateMachine scriptsOf) {
    store = new Store(scriptsOf.store().scripts());
    machine = new KvStateMachine(store);
    original = scriptsOf.store().feed();
    new KvRows(machine).becomePartial();
  }

  /**
   * Returns the reply.
   *
   * @param seed above 0, and for a write at least 2 above the last; decides the chance of scripts
   * @param rows has each key of the command's {@link KvFootprint}, and of its slots
   * @param changes is told of each row that has changed, or expired by this time
   */
  public byte[] run(
      byte[] command,
      long seed,
      long timeMillis,
      Function<byte[], KvRow> rows,
      BiConsumer<byte[], KvRow> changes) {
    Map<byte[], KvRow> before = new TreeMap<>(Arrays::compare);
    Consumer<byte[]> load =
        name -> before.computeIfAbsent(name, any -> put(name, rows.apply(name)));
    machine.standAt(timeMillis);
    store
        .feed()
        .setKeyEvents(original.keyEvents() & ~KeyEvents.EXPIRED); // the key's own group tells

    machine.scripts().loadBy(load);
    store.versions().takeFrom(asked -> before.get(asked.copy()).version());
    KvFootprint.of(command).keys().forEach(use -> load.accept(use.key()));
    byte[] reply = machine.apply(seed, timeMillis, command);
    messages = store.feed().takeAll().stream().filter(event -> event.message() != null).toList();
    before.forEach((name, row) -> compare(name, row, seed, changes));
    before.keySet().forEach(name -> store.remove(key.set(name)));
    machine.scripts().loadBy(name -> {}); // lets go of the rows
    return reply;
  }

  /** The messages of the last run, which nobody has got. */
  public List<FeedEvent> messages() {
    return messages;
  }

  /** With the version 0, which marks it as unchanged. */
  private KvRow put(byte[] name, KvRow row) {
    if (row.value() != null) {
      store.load(key.set(name), row.content(), row.deadline(), 0);
    }
    return row;
  }

  private void compare(byte[] name, KvRow before, long seed, BiConsumer<byte[], KvRow> changes) {
    Entry entry = store.find(key.set(name));
    if (entry == null
        && (before.value() != null || store.versions().removedAt(key.hash()) == seed)) {
      changes.accept(name, new KvRow(null, Store.NEVER, KvRow.CHANGED));
    } else if (entry != null && entry.version != 0) {
      changes.accept(name, KvRow.of(entry, KvRow.CHANGED));
    }
  }
}
