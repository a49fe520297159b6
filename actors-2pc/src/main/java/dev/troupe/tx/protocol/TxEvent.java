package dev.troupe.tx.protocol;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.tx.HeuristicOutcome;
import dev.troupe.tx.Site;
import dev.troupe.tx.TxId;
import dev.troupe.tx.protocol.TxMessage.Identity;
import dev.troupe.tx.protocol.TxMessage.Write;
import java.util.List;
import java.util.Map;

/**
 * What survives a crash (§12.4). The coordinator writes nothing about a transaction that aborts,
 * unless it has entities.
 */
public sealed interface TxEvent extends KryoMessage {

  /**
   * The first of each incarnation. It shuts out what an earlier incarnation may still have under
   * way. Only a coordinator's has an identity.
   */
  @Growing
  record Started(Identity identity) implements TxEvent {}

  // ---- coordinator

  /**
   * Before the first Prepare to an entity leaves. Until a Committed or a Forgotten follows, it says
   * whom the coordinator has to wake with an Abort.
   */
  record Asked(TxId id, List<Site> entities, long sinceMillis) implements TxEvent {}

  /** Before the first Commit leaves. */
  @Growing
  record Committed(TxId id, List<Site> participants, long sinceMillis, Map<String, Long> receipts)
      implements TxEvent {}

  /**
   * After the last Ack. A participant forgets an operator's decision when it hears the real one.
   */
  @Growing
  record Forgotten(TxId id, Heuristics heuristics) implements TxEvent {
    public Forgotten(TxId id) {
      this(id, null);
    }
  }

  /** All heuristic outcomes of one transaction, before a Forget leaves; none after a dismissal. */
  record Heuristics(TxId id, List<HeuristicOutcome> outcomes) implements KryoMessage {

    /** Journals hold it in the end of a transaction that never was. */
    public TxEvent asEvent() {
      return new Forgotten(new TxId(0, 0, 0), this);
    }
  }

  // ---- participant

  /** Before it says Yes: its writes and its locks. */
  record Prepared(
      TxId id, long timestamp, List<Write> writes, List<KeyRange> reads, long sinceMillis)
      implements TxEvent {}

  record Finished(TxId id, boolean committed, boolean byOperator) implements TxEvent {}

  record CommittedAlone(TxId id, long timestamp, List<Write> writes) implements TxEvent {}

  // ---- entity, which also has Finished

  /** Before it says Yes: its state if the transaction commits. */
  record EntityPrepared(TxId id, Payload next) implements TxEvent {}

  /**
   * Takes the place of {@link EntityPrepared} from the cluster version 7 on. Once it has committed,
   * the journal keeps no earlier event.
   *
   * @param generation of the entity's stream
   * @param sequence this event's number
   */
  record EntityVoted(TxId id, long generation, long sequence, EntityContent next)
      implements TxEvent {}

  /** Changes nothing. The journal takes it only from an incarnation that has seen every event. */
  record Confirmed() implements TxEvent {}
}
