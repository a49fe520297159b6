package dev.troupe.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.cluster.Envelope.Receipt;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The actor to which other members send their envelopes and receipts, whether known or not. */
final class EnvelopeInbox {
  private static final Duration FORGET_EVERY = Duration.ofSeconds(30);

  private enum Forget {
    INSTANCE
  }

  private final Supplier<IncomingLink> newLink;
  private final Consumer<String> offers;
  private Map<Long, IncomingLink> recent = new HashMap<>();
  private Map<Long, IncomingLink> earlier = new HashMap<>();

  private EnvelopeInbox(Supplier<IncomingLink> newLink, Consumer<String> offers) {
    this.offers = offers;
    this.newLink = newLink;
  }

  /** It holds the node's name, so another node that takes over the address gets nothing. */
  static String nameOn(String node) {
    return "network-" + URLEncoder.encode(node, UTF_8);
  }

  static Behavior<Object> create(
      Supplier<IncomingLink> newLink, Consumer<Receipt> receipts, Consumer<String> offers) {
    Behavior<Object> inbox =
        Behaviors.withTimers(
            timers -> {
              timers.startTimerWithFixedDelay(Forget.INSTANCE, FORGET_EVERY);
              EnvelopeInbox links = new EnvelopeInbox(newLink, offers);
              return Behaviors.receive(Object.class)
                  .onMessage(Envelope.class, links::onEnvelope)
                  .onMessage(
                      Receipt.class,
                      receipt -> {
                        receipts.accept(receipt);
                        return Behaviors.same();
                      })
                  .onMessageEquals(Forget.INSTANCE, links::forgetSilent)
                  .build();
            });
    return Behaviors.supervise(inbox).onFailure(SupervisorStrategy.resume());
  }

  private Behavior<Object> onEnvelope(Envelope envelope) {
    recent.computeIfAbsent(envelope.link(), this::earlierOrNew).on(envelope);
    if (envelope.beatsAt() != null) {
      offers.accept(envelope.beatsAt());
    }
    if (envelope.ask() != null) {
      envelope.ask().replyTo().tell(envelope.ask().receipt());
    }
    return Behaviors.same();
  }

  private IncomingLink earlierOrNew(long id) {
    IncomingLink known = earlier.remove(id);
    return known == null ? newLink.get() : known;
  }

  private Behavior<Object> forgetSilent() {
    earlier = recent;
    recent = new HashMap<>();
    return Behaviors.same();
  }
}
