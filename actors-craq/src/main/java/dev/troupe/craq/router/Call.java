package dev.troupe.craq.router;

import dev.troupe.craq.Key;
import dev.troupe.craq.protocol.Command;
import dev.troupe.craq.protocol.CraqMessage.Answer;
import dev.troupe.craq.protocol.CraqMessage.Order;
import dev.troupe.craq.protocol.Write;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A client's call on its way through the {@link Router}. Its last fields belong to the router. */
final class Call {
  /** What is asked for. */
  sealed interface What {}

  /** A read that any member may answer. */
  record Get(Key key) implements What {}

  /** For the head of the key's chain, or for all heads if there is no key. */
  record Change(Command command) implements What {}

  record PageOf(int chain, Optional<Key> after) implements What {}

  record ForManager(Order.Kind kind, String node) implements What {}

  final CompletableFuture<Answer> answer = new CompletableFuture<>();
  final int size;
  What what;
  long deadline;
  long number;
  int attempts;
  long repeatAt;

  Call(What what) {
    this.what = what;
    this.size = what instanceof Change change ? change.command().size() : Write.OVERHEAD;
  }
}
