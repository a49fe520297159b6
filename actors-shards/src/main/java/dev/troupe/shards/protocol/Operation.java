package dev.troupe.shards.protocol;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.raft.CallFailure;

/**
 * One call of a client.
 *
 * @param command a {@link dev.troupe.raft.kv.KvCommand}; empty to open the session
 * @param session null if the client does not number it
 */
public record Operation(byte[] command, InSession session) implements KryoMessage {

  /** An opening has the sequence number 0, and the id 0 if it may only resume. */
  public record InSession(
      RowKey name, long id, long sequence, long acknowledged, long timeoutMillis)
      implements KryoMessage {}

  /** A reply, or the name of a {@link CallFailure}. */
  public record Result(byte[] reply, String failure) implements KryoMessage {
    public static Result of(byte[] reply) {
      return new Result(reply, null);
    }

    public static Result of(CallFailure failure) {
      return new Result(new byte[0], failure.name());
    }
  }

  public boolean opensSession() {
    return session != null && command.length == 0;
  }
}
