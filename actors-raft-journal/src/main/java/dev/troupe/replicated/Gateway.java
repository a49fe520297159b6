package dev.troupe.replicated;

import dev.troupe.replicated.NodeMessage.Forward;
import dev.troupe.replicated.NodeMessage.Forwarded;
import dev.troupe.replicated.NodeMessage.NotForwarded;
import dev.troupe.replicated.protocol.Parts;
import dev.troupe.replicated.protocol.Transport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** On a member's node: asks the group for nodes that have no member. */
final class Gateway {
  static final String NAME = "replicated-gateway";

  private Gateway() {}

  static Behavior<Forward> create(
      GroupAccess group, Transport transport, ReplicatedSettings settings) {
    return Behaviors.receiveMessage(
        forward -> {
          group.ask(
              forward.query(),
              forward.request(),
              settings.memberTimeout().toNanos(),
              outcome ->
                  answers(forward.id(), outcome, settings.partBytes())
                      .forEach(
                          answer -> transport.send(forward.from(), ForwardingClient.NAME, answer)));
          return Behaviors.same();
        });
  }

  private static Stream<NodeMessage> answers(long id, GroupAccess.Outcome outcome, int partBytes) {
    if (outcome.failure() != null) {
      return Stream.of(new NotForwarded(id, outcome.failure().name()));
    }
    Parts parts = new Parts(outcome.reply(), partBytes);
    return IntStream.range(0, parts.count())
        .mapToObj(part -> new Forwarded(id, part, parts.count(), parts.get(part)));
  }
}
