package dev.troupe.raft.kv;

import dev.troupe.raft.StateMachine;
import dev.troupe.raft.kv.command.Invocation;
import dev.troupe.raft.kv.events.FeedPage;
import dev.troupe.raft.kv.keyspace.SlotTable;
import dev.troupe.raft.kv.keyspace.Store;
import dev.troupe.raft.kv.migration.Revision;
import dev.troupe.raft.kv.scripting.Scripts;
import dev.troupe.raft.kv.snapshot.BackupViews;
import dev.troupe.raft.kv.snapshot.KvSnapshot;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.function.Supplier;
import org.apache.pekko.annotation.InternalApi;

/**
 * Keys with the values of Redis, strings and collections, and with deadlines in log time. Commands
 * are {@link KvCommand}s, replies are {@link Resp}; what a command is refused for is a reply too.
 */
public final class KvStateMachine implements StateMachine {

  /** To look at so many keys takes about a millisecond. */
  private static final int FEW_KEYS = 10_000;

  private final KvUsage usage;
  private final KvReader reader = new KvReader();
  private final KvReader inner = new KvReader();
  private final KeyFetch keys = new KeyFetch();
  private final BackupViews backups = new BackupViews();
  private final Scripts scripts = new Scripts();
  private Store store;
  private long time;

  /** A store that grows as long as it is given more. */
  public KvStateMachine() {
    this(new KvUsage());
  }

  /**
   * A store that tells how much it holds.
   *
   * @param usage of this member; where the member starts anew, its next machine goes on with it
   */
  public KvStateMachine(KvUsage usage) {
    this.usage = usage;
    this.store = new Store();
    usage.set(store);
  }

  KvStateMachine(Store store) {
    this.usage = new KvUsage();
    this.store = store;
  }

  Store store() {
    return store;
  }

  Scripts scripts() {
    return scripts;
  }

  BackupViews backups() {
    return backups;
  }

  long time() {
    return time;
  }

  /** Sets the time of an empty store, also back. */
  void standAt(long timeMillis) {
    time = timeMillis;
    store.feed().advanceTo(time);
  }

  @Override
  public byte[] apply(long index, long timeMillis, byte[] command) {
    advanceTime(timeMillis);
    store.versions().at(index);
    scripts.beginEntry(index);
    byte[] reply = read(command) ? apply() : KvErrors.MALFORMED;
    scripts.endEntry();
    changedAt(index);
    return reply;
  }

  void changedAt(long index) {
    store.feed().advanceTo(time);
    usage.set(store);
    store.versions().at(index + 1); // where keys expire that do so before the next command
  }

  /** False if these bytes are no command. */
  private boolean read(byte[] command) {
    boolean isCommand = reader.read(command);
    store.hideUntil(hiddenUntil(reader));
    store
        .effort()
        .reset(
            isCommand
                && (reader.isAttempt()
                    || (reader.op().isOfCollections() && reader.has(Revision.MEASURED_LIMITS))));
    return isCommand;
  }

  /** Log time never goes back, so a key that it hides is hidden from all later commands too. */
  private long hiddenUntil(KvReader command) {
    return command.has(Revision.HIDES_DUE_KEYS) ? time : Store.HIDE_NOTHING;
  }

  private byte[] apply() {
    if (reader.op() == KvOp.BACKUP) { // a reply from the log must be the same on all members
      return reader.has(Revision.HIDES_DUE_KEYS) ? BackupViews.AMONG_WRITES : KvErrors.MALFORMED;
    }
    if (reader.op() == KvOp.FEED) {
      return KvErrors.MALFORMED; // each member keeps other events
    }
    if (reader.op() == KvOp.WATCH) {
      prepareWatch();
    }
    if (reader.op().isQuery()) {
      return answer(time);
    }
    if (Scripts.handles(reader.op())) {
      return scripts.apply(store, reader, time);
    }
    return reader.op() == KvOp.EXEC
        ? new Transaction(store, reader, inner, time, scripts).run()
        : new Commands(store, reader, time).apply();
  }

  /** Keys that have expired already go now; later their removal would count as a change. */
  private void prepareWatch() {
    store.versions().keep();
    Key key = new Key();
    for (int i = 0; i < reader.count(); i++) {
      if (store.isHidden(reader.key(key, i))) {
        store.remove(key);
      }
    }
  }

  private byte[] answer(long now) {
    if (reader.op() == KvOp.FEED) {
      return FeedPage.asksForGroups(reader)
          ? Resp.array(List.of(Resp.bulk("")))
          : store.feed().page(reader.number(), now).toReply();
    }
    if (reader.op() == KvOp.BACKUP) {
      return backups.answer(store, slot -> true, reader.number(), reader.second(), now);
    }
    return reader.op() == KvOp.EXEC_QUERIES
        ? new Transaction(store, reader, inner, now, scripts).run()
        : new Queries(store, reader, now).answer();
  }

  @Override
  public boolean awaitsExpiry(byte[] query, long timeMillis) {
    return read(query)
        && reader.op().isQuery()
        && new DueKeys(store, timeMillis).areMetBy(reader, inner);
  }

  /** So a node hears of an event at once, and need not ask all the time. */
  @Override
  public boolean holdsBack(byte[] query, byte[] answer, long timeMillis) {
    return FeedPage.isQuery(query)
        && read(query)
        && reader.number() == store.feed().head()
        && FeedPage.mayWait(reader, timeMillis);
  }

  @Override
  public byte[] query(byte[] query) {
    return query(query, time);
  }

  /** The time moves what TTL and TIME answer, and nothing else: keys expire by log time alone. */
  @Override
  public byte[] query(byte[] query, long timeMillis) {
    if (!read(query) || !reader.op().isQuery()) {
      return KvErrors.MALFORMED;
    }
    byte[] reply = answer(Math.max(time, timeMillis));
    usage.take(store.counts());
    return reply;
  }

  @Override
  @InternalApi
  public boolean hasHugeReplies() {
    return true;
  }

  @Override
  @InternalApi
  public boolean mayTakeLong(byte[] command) {
    KvOp op = command.length < 2 ? null : KvCommand.op(command);
    if (op == null) {
      return false;
    } else if (op.runsCommands() || op == KvOp.FLUSH) {
      return op == KvOp.FLUSH || Revision.ATTEMPTS.isIn(command[1]);
    }
    return op.isOfCollections()
        && (command[1] & Invocation.UNBOUNDED) != 0
        && inner.read(command)
        && new CommandCost(store, inner).mayTakeLong();
  }

  @Override
  public boolean isSlow(byte[] query) {
    return store.size() > FEW_KEYS && query.length > 0 && KvOp.byCode(query[0]) == KvOp.KEYS;
  }

  @Override
  public Supplier<byte[]> slowQuery(byte[] query, long timeMillis) {
    KvReader ask = new KvReader();
    if (!ask.read(query)) {
      return () -> KvErrors.MALFORMED;
    }
    SlotTable[] frozen = store.freeze();
    long hiddenUntil = hiddenUntil(ask);
    return () -> Scan.of(frozen, ask, hiddenUntil).all();
  }

  @Override
  public void prefetch(List<byte[]> next) {
    keys.fetch(store, next);
  }

  @Override
  public void advanceTime(long timeMillis) {
    if (timeMillis > time) {
      time = timeMillis;
      backups.dropIdle(time);
      store.feed().advanceTo(time);
      store.expireUntil(time);
      usage.set(store);
    }
  }

  @Override
  public long nextDeadline() {
    return store.nextDeadline();
  }

  @Override
  public Capture capture() {
    return new KvSnapshot(time, store);
  }

  @Override
  public void restore(InputStream in) throws IOException {
    Store restored = new Store();
    time = KvSnapshot.read(in, restored);
    store = restored;
    store.feed().advanceTo(time);
    usage.set(store);
  }
}
