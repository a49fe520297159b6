package dev.troupe.raft.typed;

import dev.troupe.raft.Call;
import dev.troupe.raft.CallFailure;
import dev.troupe.raft.typed.RaftRequestException.Outcome;
import java.util.Optional;

/**
 * Encodes a caller's requests and decodes their replies. Failures are {@link
 * RaftRequestException}s.
 */
record Requests(RaftBehavior<?> behavior, Codec codec) {
  byte[] encode(RaftRequest<?> request) {
    try {
      byte tag = behavior.handlerOf(request).isCommand() ? Tagged.COMMAND : Tagged.QUERY;
      return Summed.frame(tag, request, codec.writeAlike(request, RoundTrip.Use.REQUEST), codec);
    } catch (IllegalArgumentException e) {
      throw new RaftRequestException(Outcome.REJECTED, e.getMessage(), e);
    }
  }

  /** The frame for another try. This node may have learnt meanwhile that it must send no sums. */
  byte[] again(byte[] request) {
    return codec.sendsSums(request[0]) ? request : Summed.withoutSums(request);
  }

  /** Whether the request had no effect because the member's version could not read it. */
  static boolean wasUnread(byte[] reply) {
    String why = Tagged.is(Tagged.REJECTED, reply) ? Tagged.text(reply) : "";
    return why.startsWith(Handlers.UNREAD_COMMAND)
        || why.startsWith(Handlers.FAILED_QUERY + IllegalArgumentException.class.getName());
  }

  Object decode(byte[] reply) {
    if (wasUnread(reply)) {
      throw new RaftRequestException(Outcome.UNAVAILABLE, Tagged.text(reply), null);
    }
    if (!Tagged.is(Tagged.REPLY, reply)) {
      Outcome outcome = Tagged.is(Tagged.REJECTED, reply) ? Outcome.REJECTED : Outcome.REPLY_LOST;
      throw new RaftRequestException(outcome, Tagged.text(reply), null);
    }
    try {
      return Summed.read(reply, codec);
    } catch (IllegalArgumentException e) {
      throw new RaftRequestException(Outcome.REPLY_LOST, e.getMessage(), e);
    }
  }

  static Call.Kind kindOf(byte[] request) {
    return Tagged.is(Tagged.COMMAND, request) ? Call.Kind.WRITE : Call.Kind.READ;
  }

  RaftRequestException failure(byte[] request, CallFailure failure, Optional<String> refusal) {
    Outcome outcome =
        switch (failure) {
          case TOO_LARGE, QUERY_FAILED -> Outcome.REJECTED;
          case REPLY_FORGOTTEN -> Outcome.REPLY_LOST;
          default ->
              failure.certainlyNotExecuted() || Tagged.is(Tagged.QUERY, request)
                  ? Outcome.UNAVAILABLE
                  : Outcome.UNKNOWN;
        };
    String advice =
        switch (failure) {
          case NO_LEADER, UNKNOWN_OUTCOME ->
              "; " + refusal.orElse("a majority of the voters must run it and be reachable");
          case BUSY -> refusal.map(why -> "; " + why).orElse("");
          case TOO_LARGE -> "; see troupe.raft.max-command-bytes";
          default -> "";
        };
    return new RaftRequestException(
        outcome, behavior.name() + " gave no reply (" + failure + ")" + advice, null);
  }
}
