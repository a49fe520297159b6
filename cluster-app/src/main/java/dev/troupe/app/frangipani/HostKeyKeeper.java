package dev.troupe.app.frangipani;

import dev.troupe.kryo.KryoMessage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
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
 * Keeps the SFTP ports' host keys in the masters' journal: the first proposal stays, unless a
 * restore replaces it, which it can do once. A run that was replaced needs no confirmation, since
 * it cannot write.
 */
final class HostKeyKeeper
    extends EventSourcedBehavior<
        HostKeyKeeper.Command, HostKeyKeeper.Keys, List<HostKeyKeeper.Keys>> {
  static final String NAME = "sftp-host-keys";

  /** Private keys. A log of dead letters must not show them. */
  record Keys(String text) implements KryoMessage {
    @Override
    public String toString() {
      return "Keys";
    }
  }

  /** A message for a node's relay. */
  sealed interface Message extends KryoMessage {}

  /** A message that the relay passes on to the keeper. */
  sealed interface Command extends Message {}

  record Ask(Optional<Keys> proposal, ActorRef<Told> replyTo) implements Command {}

  /**
   * Offers a backup's keys.
   *
   * @param replace also if the cluster has drawn keys already
   */
  record Restore(Keys keys, boolean replace, ActorRef<Restored> replyTo) implements Command {}

  /** The answer, which all nodes are told: those that show the first keys take the chosen ones. */
  record Restored(Keys first, Keys chosen) implements Message {}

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

  static Behavior<Command> create(
      String journalPlugin, String snapshotPlugin, Consumer<ActorRef<Command>> onStart) {
    return Behaviors.setup(
        context -> {
          onStart.accept(context.getSelf());
          return new HostKeyKeeper(journalPlugin, snapshotPlugin);
        });
  }

  /** The state is all keys that were chosen, the present ones last. */
  @Override
  public List<Keys> emptyState() {
    return List.of();
  }

  @Override
  public CommandHandler<Command, Keys, List<Keys>> commandHandler() {
    return (state, command) ->
        command instanceof Ask ask ? onAsk(state, ask) : onRestore(state, (Restore) command);
  }

  private Effect<Keys, List<Keys>> onAsk(List<Keys> state, Ask ask) {
    return (state.isEmpty() && ask.proposal().isPresent()
            ? Effect().persist(ask.proposal().get())
            : Effect().none())
        .thenReply(ask.replyTo(), now -> new Told(now.stream().reduce((older, newer) -> newer)));
  }

  private Effect<Keys, List<Keys>> onRestore(List<Keys> state, Restore restore) {
    boolean takes =
        state.isEmpty()
            || (restore.replace() && state.size() == 1 && !state.contains(restore.keys()));
    return (takes ? Effect().persist(restore.keys()) : Effect().none())
        .thenReply(restore.replyTo(), now -> new Restored(now.get(0), now.get(now.size() - 1)));
  }

  @Override
  public EventHandler<List<Keys>, Keys> eventHandler() {
    return (state, keys) -> Stream.concat(state.stream(), Stream.of(keys)).toList();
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
