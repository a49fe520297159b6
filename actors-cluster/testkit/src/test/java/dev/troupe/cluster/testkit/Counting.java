package dev.troupe.cluster.testkit;

import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.NodeExtensionId;
import dev.troupe.net.Address;
import dev.troupe.net.MastersJournal;
import dev.troupe.net.Network;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/**
 * The least of systems: a master that counts those who have asked. An {@link Address} serves as
 * request and as answer, whose port is the count.
 */
final class Counting implements Extension {
  static final String INBOX = "counting-inbox";

  private static final String ROLE = "counting";
  private static final NodeExtensionId<Counting> ID =
      new NodeExtensionId<>(system -> new Counting(ClusterNode.get(system)));

  final ClusterNode node;
  private final BlockingQueue<Address> inbox = new LinkedBlockingQueue<>();

  private Counting(ClusterNode node) {
    this.node = node;
    Behavior<Address> noting =
        Behaviors.receiveMessage(
            message -> {
              inbox.add(message);
              return Behaviors.same();
            });
    node.network()
        .register(INBOX, Address.class, node.system().systemActorOf(noting, INBOX, Props.empty()));
    node.masters().host(ROLE, ROLE, run -> master(run.network()));
    node.announce(ROLE);
  }

  static Counting get(ClassicActorSystemProvider system) {
    return ID.of(system);
  }

  Optional<Address> receive(Duration limit) throws InterruptedException {
    return Optional.ofNullable(inbox.poll(limit.toMillis(), TimeUnit.MILLISECONDS));
  }

  /** Asks until the master answers, as any message may be lost. */
  int count(String who) throws InterruptedException {
    Optional<Address> answer = Optional.empty();
    while (answer.filter(it -> it.actor().equals(who)).isEmpty()) {
      node.masters()
          .node(ROLE)
          .map(name -> node.directory().nodes().get(name))
          .ifPresent(there -> node.network().send(there.address(ROLE), node.address(who)));
      answer = receive(Duration.ofMillis(200));
    }
    return answer.get().port();
  }

  private static Behavior<Address> master(Network network) {
    return Behaviors.setup(
        context -> {
          network.register(ROLE, Address.class, context.getSelf());
          return new Master(network, MastersJournal.of(context.getSystem()));
        });
  }

  /** Its state has a letter for each who has asked. */
  private static final class Master extends EventSourcedBehavior<Address, String, String> {
    private final Network network;
    private final MastersJournal journal;

    Master(Network network, MastersJournal journal) {
      super(PersistenceId.ofUniqueId(ROLE));
      this.network = network;
      this.journal = journal;
    }

    @Override
    public String journalPluginId() {
      return journal.journalPluginId();
    }

    @Override
    public String snapshotPluginId() {
      return journal.snapshotPluginId();
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<Address, String, String> commandHandler() {
      return (state, asker) ->
          Effect()
              .persist(asker.actor())
              .thenRun(
                  (String all) ->
                      network.send(
                          asker.of(INBOX), new Address("", "", all.length(), asker.actor())));
    }

    @Override
    public EventHandler<String, String> eventHandler() {
      return (all, who) -> all.contains(who) ? all : all + who;
    }
  }
}
