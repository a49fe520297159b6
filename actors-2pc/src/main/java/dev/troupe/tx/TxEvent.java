package dev.troupe.tx;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.tx.TxMessage.Write;
import java.util.List;

/**
 * What survives a crash (§12.4). The coordinator writes nothing about a transaction that aborts.
 */
sealed interface TxEvent extends KryoMessage {

  /** The first of each life. It shuts out what an earlier life may still have under way. */
  record Started() implements TxEvent {}

  // ---- coordinator

  /** Before the first Commit leaves. */
  record Committed(TxId id, List<Site> participants, long sinceMillis) implements TxEvent {}

  /**
   * After the last Ack. A participant forgets an operator's decision when it hears the real one.
   */
  record Forgotten(TxId id) implements TxEvent {}

  // ---- participant

  /** Before it says Yes: its writes and its locks. */
  record Prepared(
      TxId id, long timestamp, List<Write> writes, List<KeyRange> reads, long sinceMillis)
      implements TxEvent {}

  record Finished(TxId id, boolean committed, boolean byOperator) implements TxEvent {}

  record CommittedAlone(TxId id, long timestamp, List<Write> writes) implements TxEvent {}
}
