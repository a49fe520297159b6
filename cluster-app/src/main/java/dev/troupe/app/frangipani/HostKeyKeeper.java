package dev.troupe.app.frangipani;

import dev.troupe.kryo.KryoMessage;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/**
 * Keeps the SFTP ports' host keys in the masters' journal: the first proposal stays for ever. A run
 * that was replaced needs no confirmation, since it either knows those keys or cannot write.
 */
final class HostKeyKeeper
    extends EventSourcedBehavior<HostKeyKeeper.Ask, HostKeyKeeper.Keys, HostKeyKeeper.Told> {
  static final String NAME = "sftp-host-keys";

  /** Private keys. A log of dead letters must not show them. */
  record Keys(String text) implements KryoMessage {
    @Override
    public String toString() {
      return "Keys";
    }
  }

  record Ask(Optional<Keys> proposal, ActorRef<Told> replyTo) implements KryoMessage {}

  /** The answer, and all of the state. */
  record Told(Optional<Keys> chosen) implements KryoMessage {}

  private final String journalPlugin;
  private final String snapshotPlugin;

  private HostKeyKeeper(String journalPlugin, String snapshotPlugin) {
    super(
        PersistenceId.ofUniqueId(NAME),
        SupervisorStrategy.restartWithBackoff(Duration.ofMillis(200), Duration.ofSeconds(3), 0));
    this.journalPlugin = journalPlugin;
    this.snapshotPlugin = snapshotPlugin;
  }

  static Behavior<Ask> create(
      String journalPlugin, String snapshotPlugin, Consumer<ActorRef<Ask>> onStart) {
    return Behaviors.setup(
        context -> {
          onStart.accept(context.getSelf());
          return new HostKeyKeeper(journalPlugin, snapshotPlugin);
        });
  }

  @Override
  public Told emptyState() {
    return new Told(Optional.empty());
  }

  @Override
  public CommandHandler<Ask, Keys, Told> commandHandler() {
    return this::onAsk;
  }

  private Effect<Keys, Told> onAsk(Told state, Ask ask) {
    return state.chosen().isEmpty() && ask.proposal().isPresent()
        ? Effect().persist(ask.proposal().get()).thenReply(ask.replyTo(), now -> now)
        : Effect().reply(ask.replyTo(), state);
  }

  @Override
  public EventHandler<Told, Keys> eventHandler() {
    return (state, keys) -> new Told(Optional.of(keys));
  }

  @Override
  public String journalPluginId() {
    return journalPlugin;
  }

  @Override
  public String snapshotPluginId() {
    return snapshotPlugin;
  }
}
