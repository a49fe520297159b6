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
      return Tagged.of(tag, codec.writeAlike(request, RoundTrip.Use.REQUEST));
    } catch (IllegalArgumentException e) {
      throw new RaftRequestException(Outcome.REJECTED, e.getMessage(), e);
    }
  }

  Object decode(byte[] reply) {
    if (!Tagged.is(Tagged.REPLY, reply)) {
      Outcome outcome = Tagged.is(Tagged.REJECTED, reply) ? Outcome.REJECTED : Outcome.REPLY_LOST;
      throw new RaftRequestException(outcome, Tagged.text(reply), null);
    }
    try {
      return codec.read(Tagged.body(reply));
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
