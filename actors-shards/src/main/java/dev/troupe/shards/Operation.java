package dev.troupe.shards;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.raft.CallFailure;

/**
 * One call of a client.
 *
 * @param command a {@link dev.troupe.raft.kv.KvCommand}; empty to open the session
 * @param session null if the client does not number it
 */
record Operation(byte[] command, InSession session) implements KryoMessage {

  /** An opening has the sequence number 0, and the id 0 if it may only resume. */
  record InSession(RowKey name, long id, long sequence, long acknowledged, long timeoutMillis)
      implements KryoMessage {}

  /** A reply, or the name of a {@link CallFailure}. */
  record Result(byte[] reply, String failure) implements KryoMessage {
    static Result of(byte[] reply) {
      return new Result(reply, null);
    }

    static Result of(CallFailure failure) {
      return new Result(new byte[0], failure.name());
    }
  }

  boolean opensSession() {
    return session != null && command.length == 0;
  }
}
