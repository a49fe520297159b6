package dev.troupe.craq.chain;

import dev.troupe.craq.CraqSettings;
import dev.troupe.craq.protocol.Configuration;
import dev.troupe.craq.protocol.MemberInput;
import dev.troupe.craq.protocol.SavedLog;
import dev.troupe.craq.protocol.ServerInput;
import dev.troupe.craq.protocol.Write;
import dev.troupe.craq.store.Rows;
import dev.troupe.craq.store.Store;
import dev.troupe.craq.store.Store.Durability;
import dev.troupe.craq.store.Store.Row;
import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoCodec;
import dev.troupe.kryo.KryoMessage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.persistence.AbstractPersistentActor;
import org.apache.pekko.persistence.DeleteMessagesFailure;
import org.apache.pekko.persistence.Recovery;
import org.apache.pekko.persistence.RecoveryCompleted;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The server's event-sourced child. It makes the writes of all the node's members durable, many in
 * one event, and rebuilds their logs after a crash. It opens and closes the store. Any failure
 * stops it, and the server then starts again from what is on disk.
 *
 * <p>It uses Pekko's classic interface, because the typed one deletes events only behind a snapshot
 * of its own, and here the store is the snapshot.
 */
public abstract class Journal extends AbstractPersistentActor {
  private static final Logger LOG = LoggerFactory.getLogger(Journal.class);
  private static final long EVENT_BYTES = 2 << 20;

  /** The one event. It names its storage, because the journal may outlive a store. */
  public record Written(long storage, List<Appended> chains) implements KryoMessage {}

  /**
   * Writes that a member has taken in an epoch.
   *
   * @param committed what it knew at that time, so that a replay keeps little in memory
   * @param truncations of its log; if they have grown, these writes replace others
   */
  public record Appended(
      int chain, long since, long epoch, long committed, List<Write> writes, long truncations) {}

  /**
   * What a store is. The server sends it to have it stored.
   *
   * @param cluster 0 until it has learnt of chains
   * @param version of the newest configuration with chains that it has seen
   * @param configuration that one; empty if the store has kept only its version
   */
  @Growing
  public record Identity(
      long storage, long cluster, long version, Optional<Configuration> configuration)
      implements KryoMessage {}

  record Append(Appended writes, ActorRef<MemberInput> member) {}

  /** The store has all that the events up to this one say. */
  record Checkpointed(long sequenceNr) {}

  private enum Self {
    PERSIST
  }

  private final Host host;
  private final ActorRef<ServerInput> server;
  private final KryoCodec codec;
  private final Store store;
  private final Map<Integer, ChainLog> logs = new TreeMap<>();
  private final ArrayDeque<Append> waiting = new ArrayDeque<>();
  private Identity identity;
  private boolean persisting;
  private boolean checkpointing;
  private long bytesSinceCheckpoint;

  private Journal(Host host, Supplier<Store> open, ActorRef<ServerInput> server) {
    this.host = host;
    this.server = server;
    this.codec = KryoCodec.of(Adapter.toTyped(getContext().getSystem()));
    this.store = open.get();
  }

  /** The plugins are asked for while the super class is constructed, so they are no fields. */
  static Props props(Host host, Supplier<Store> open, ActorRef<ServerInput> server) {
    return Props.create(
            Journal.class,
            () ->
                new Journal(host, open, server) {
                  @Override
                  public String journalPluginId() {
                    return host.settings().journalPlugin();
                  }
                })
        .withDispatcher(CraqSettings.DISPATCHER);
  }

  @Override
  public String persistenceId() {
    return "craq-members";
  }

  @Override
  public String snapshotPluginId() {
    return "pekko.persistence.no-snapshot-store";
  }

  @Override
  public Recovery recovery() {
    return Recovery.create(SnapshotSelectionCriteria.none());
  }

  @Override
  public void preStart() {
    orStop(
        () -> {
          byte[] known = store.get(Rows.IDENTITY);
          identity = known == null ? null : (Identity) codec.fromBytes(known);
          store.scan(Rows.SAVED_FROM, Rows.SAVED_TO, this::load);
        });
  }

  private boolean load(byte[] key, byte[] saved) {
    int chain = Rows.chainOfSaved(key);
    ChainLog log = new ChainLog(chain, store, codec, host.meters().pendingBytes);
    log.restore((SavedLog) codec.fromBytes(saved));
    logs.put(chain, log);
    return true;
  }

  @Override
  public Receive createReceiveRecover() {
    return receiveBuilder()
        .match(Written.class, event -> orStop(() -> replay(event)))
        .match(RecoveryCompleted.class, done -> orStop(this::onRecovered))
        .build();
  }

  private void replay(Written event) {
    for (Appended part : event.chains()) {
      bytesSinceCheckpoint += Write.size(part.writes());
      if (identity != null
          && identity.storage() == event.storage()
          && logs.containsKey(part.chain())) {
        logs.get(part.chain()).replay(part);
      }
    }
  }

  /** A new store gets its identity behind an event, so that the loss of the journal shows. */
  private void onRecovered() {
    if (identity == null) {
      identity = new Identity(host.random().nextLong(1, Long.MAX_VALUE), 0, 0, Optional.empty());
      persist(new Written(identity.storage(), List.of()), first -> orStop(this::begin));
    } else if (lastSequenceNr() == 0) {
      throw new IllegalStateException(
          "the folder craq is there, but its journal is not. Put the journal back, or delete that folder.");
    } else {
      server.tell(new Server.Recovered(store, identity, logs));
    }
  }

  private void begin() {
    store(identity);
    server.tell(new Server.Recovered(store, identity, Map.of()));
  }

  private void store(Identity now) {
    store.write(List.of(new Row(Rows.IDENTITY, codec.toBytes(now))), Durability.SYNCED);
  }

  @Override
  public Receive createReceive() {
    return receiveBuilder()
        .match(Append.class, this::onAppend)
        .matchEquals(Self.PERSIST, now -> persistWaiting())
        .match(Checkpointed.class, this::onCheckpointed)
        .match(Identity.class, now -> orStop(() -> store(now)))
        .match(
            DeleteMessagesFailure.class,
            failed -> LOG.warn("CRAQ keeps old events for now: {}", failed.cause().toString()))
        .matchAny(other -> {})
        .build();
  }

  /** The message to itself lets all that is in the mailbox share the sync. */
  private void onAppend(Append append) {
    waiting.add(append);
    if (!persisting) {
      persisting = true;
      getSelf().tell(Self.PERSIST, getSelf());
    }
  }

  private void persistWaiting() {
    List<Append> batch = new ArrayList<>();
    List<Appended> chains = new ArrayList<>();
    long bytes = 0;
    while (bytes < EVENT_BYTES && !waiting.isEmpty()) {
      Append next = waiting.remove();
      batch.add(next);
      chains.add(next.writes());
      bytes += Write.size(next.writes().writes());
    }
    bytesSinceCheckpoint += bytes;
    host.outbox().onSyncBegun();
    persistAsync(new Written(identity.storage(), chains), written -> onPersisted(batch));
  }

  private void onPersisted(List<Append> batch) {
    host.meters().syncs.increment();
    // One message for each member, which then forwards all its writes of this sync in one.
    Map<ActorRef<MemberInput>, Member.Durable> newest = new LinkedHashMap<>();
    for (Append append : batch) {
      List<Write> writes = append.writes().writes();
      long last = writes.get(writes.size() - 1).number();
      newest.put(
          append.member(),
          new Member.Durable(append.writes().since(), append.writes().truncations(), last));
    }
    newest.forEach(ActorRef::tell);
    host.outbox().onSyncEnded();
    if (!checkpointing && bytesSinceCheckpoint >= host.settings().writeBufferBytes()) {
      checkpointing = true;
      bytesSinceCheckpoint = 0;
      server.tell(new Server.Checkpoint(lastSequenceNr()));
    }
    persisting = !waiting.isEmpty();
    if (persisting) {
      getSelf().tell(Self.PERSIST, getSelf());
    }
  }

  private void onCheckpointed(Checkpointed done) {
    checkpointing = false;
    deleteMessages(done.sequenceNr());
  }

  /** Pekko would go on without the event, and the members would wait for ever. */
  @Override
  public void onPersistRejected(Throwable cause, Object event, long sequenceNr) {
    super.onPersistRejected(cause, event, sequenceNr);
    getContext().stop(getSelf());
  }

  /** A classic actor that throws is restarted without a pause, and without its server. */
  private void orStop(Runnable work) {
    try {
      work.run();
    } catch (RuntimeException e) {
      LOG.error("CRAQ cannot use this node's store", e);
      getContext().stop(getSelf());
    }
  }

  @Override
  public void postStop() throws Exception {
    store.close();
    super.postStop();
  }
}
