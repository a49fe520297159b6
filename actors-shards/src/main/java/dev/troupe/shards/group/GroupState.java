package dev.troupe.shards.group;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.raft.kv.KvRow;
import dev.troupe.raft.kv.KvScratch;
import dev.troupe.raft.kv.KvStateMachine;
import dev.troupe.shards.TransactionId;
import dev.troupe.shards.group.LockQueue.Lock;
import dev.troupe.shards.group.ShardTable.Holding;
import dev.troupe.shards.protocol.Footprint;
import dev.troupe.shards.protocol.RowKey;
import dev.troupe.shards.protocol.ShardMessage;
import dev.troupe.shards.protocol.ShardMessage.Committed;
import dev.troupe.shards.protocol.ShardMessage.Locked;
import dev.troupe.shards.protocol.ShardMessage.Work;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** All that one group of a sharded store replicates. */
public final class GroupState {

  /** What a snapshot has beside the rows. */
  @Growing
  public record Saved(
      Map<String, String> founders,
      long version,
      List<Holding> holdings,
      List<Lock> locks,
      Map<TransactionId, Committed> committed,
      Map<Long, Long> aborted,
      Map<TransactionId, TrialRules.Held> tried)
      implements KryoMessage {

    static Saved first(String group, Map<String, String> founders, long version) {
      return new Saved(
          founders, version, ShardTable.first(group), List.of(), Map.of(), Map.of(), Map.of());
    }
  }

  final String group;

  /** Of the controller's group; only the first group knows them. */
  final Map<String, String> founders;

  final GroupRows rows;
  final LockQueue locks = new LockQueue();
  final ShardTable shards;

  /** The decisions of this group as coordinator that are not acknowledged yet. */
  final Map<TransactionId, Committed> committed;

  /** By router, the last transaction that an inquiry has aborted; its Decide may still come. */
  final Map<Long, Long> aborted;

  /** The transactions whose commands have had their trial here. */
  final Map<TransactionId, TrialRules.Held> tried;

  private KvScratch scratch;

  GroupState(String group, KvStateMachine keys, KvStateMachine sessions, Saved saved) {
    this.group = group;
    this.founders = new TreeMap<>(saved.founders());
    this.rows = new GroupRows(keys, sessions);
    this.shards = new ShardTable(saved.holdings(), rows, locks);
    this.committed = new LinkedHashMap<>(saved.committed());
    this.aborted = new TreeMap<>(saved.aborted());
    this.tried = new LinkedHashMap<>(saved.tried());
    saved.locks().forEach(locks::add);
    rows.reach(saved.version());
    rows.keys.becomePartial();
    rows.sessions.becomePartial();
  }

  Saved saved() {
    return new Saved(
        founders,
        rows.version(),
        shards.holdings(),
        locks.all(),
        new LinkedHashMap<>(committed),
        new TreeMap<>(aborted),
        new LinkedHashMap<>(tried));
  }

  Workspace workspace(Function<RowKey, KvRow> stored, long timeMillis) {
    if (scratch == null) {
      scratch = new KvScratch(rows.keys.machine());
    }
    return new Workspace(scratch, stored, timeMillis);
  }

  /** Why these keys cannot be used outside a transaction now. */
  Optional<ShardMessage> refusal(Collection<RowKey> keys, long ofShards) {
    return shards
        .refusal(ofShards)
        .or(() -> locks.coversAny(keys, ofShards) ? Optional.of(new Locked()) : Optional.empty());
  }

  boolean lacksScripts(Work work, Footprint footprint) {
    for (byte[] digest : footprint.digests) {
      if (!work.scriptsSought() && rows.keys.script(digest) == null) {
        return true;
      }
    }
    return false;
  }
}
