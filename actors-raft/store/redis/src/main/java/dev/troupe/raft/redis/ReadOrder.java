package dev.troupe.raft.redis;

import dev.troupe.raft.Call;
import dev.troupe.raft.CallOutcomes;
import dev.troupe.raft.kv.KvCommand;
import dev.troupe.raft.kv.KvOp;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps a connection's reads from going back in time. A read runs after later ones if it is
 * repeated, waits for a key's removal, or is slow. Their replies then have a lower index than its
 * own, and they are asked again. That begins a new round: all reads of earlier rounds stand behind
 * the repeated ones, and so are asked again too.
 */
final class ReadOrder {
  private long newestIndex; // that a reply of this round has shown to the client
  private int round;

  /**
   * Takes the next reply of the connection.
   *
   * @return false if it may be older than one that the client has
   */
  boolean accept(RedisCall read) {
    long index = CallOutcomes.readIndex(read);
    if (read.round != round || (index != CallOutcomes.NO_INDEX && index < newestIndex)) {
      return false;
    }
    newestIndex = Math.max(newestIndex, index);
    return true;
  }

  /** Reopens the answered reads at the head, and returns them to be submitted. */
  List<RedisCall> askAgain(Iterable<Pipeline.Owed> owed) {
    round++;
    newestIndex = 0; // a read sees all that was committed when it was asked
    List<RedisCall> again = new ArrayList<>();
    for (Pipeline.Owed next : owed) {
      if (next instanceof RedisCall call) {
        if (call.kind() != Call.Kind.READ || call.reply() == null) {
          break;
        }
        call.reopen();
        call.round = round;
        again.add(call);
        if (KvCommand.op(call.payload()) == KvOp.KEYS) {
          break; // those behind would overtake it, and each KEYS run once for each one before it
        }
      }
    }
    return again;
  }

  /** True once reads were asked again, until {@link #reset}: new ones would only be repeated. */
  boolean isRepeating() {
    return round > 0;
  }

  /** No read is outstanding. */
  void reset() {
    round = 0;
    newestIndex = 0;
  }
}
