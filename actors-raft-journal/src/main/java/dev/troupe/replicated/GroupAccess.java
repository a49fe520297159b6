package dev.troupe.replicated;

import dev.troupe.raft.Call;
import dev.troupe.raft.CallFailure;
import dev.troupe.raft.GroupClient;
import java.util.function.Consumer;

/** One try to ask the group: by this node's member, or by another node's. */
interface GroupAccess {

  /** The answer, or why there is none. */
  record Outcome(byte[] reply, CallFailure failure) {}

  /** Tells the outcome once, within about so many nanoseconds, on a thread that must not block. */
  void ask(boolean query, byte[] request, long nanos, Consumer<Outcome> then);

  static GroupAccess of(GroupClient client) {
    return (query, request, nanos, then) ->
        client.submit(
            new Call(query ? Call.Kind.READ : Call.Kind.WRITE, request) {
              @Override
              public long timeLeft(long usual) {
                return Math.min(usual, nanos);
              }

              @Override
              protected void onReply(byte[] reply) {
                then.accept(new Outcome(reply, null));
              }

              @Override
              protected void onFailure(CallFailure failure) {
                then.accept(new Outcome(null, failure));
              }
            });
  }
}
