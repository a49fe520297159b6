package dev.troupe.tx;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.Network;
import dev.troupe.replicated.Activation;
import dev.troupe.replicated.RaftJournal;
import dev.troupe.replicated.RaftSingleton;
import dev.troupe.replicated.RaftSnapshotStore;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Runs a coordinator or participant on the leader of the group that has its journal, so that no
 * single crash blocks a transaction (§12.5).
 */
public final class ReplicatedSite {
  private ReplicatedSite() {}

  /** To be called on each host of the site, all of which include {@code troupe-replicated}. */
  public static void start(
      ActorSystem<?> system,
      TxSetup setup,
      Site site,
      Function<TxSetup, Behavior<SiteCommand>> behavior) {
    List<String> plugins =
        List.of(setup.settings().journalPlugin(), setup.settings().snapshotPlugin());
    if (!plugins.equals(List.of(RaftJournal.IDENTIFIER, RaftSnapshotStore.IDENTIFIER))) {
      throw new IllegalStateException(
          site.name()
              + " would have another state on each node: "
              + plugins
              + " are not the plugins of troupe-replicated");
    }
    RaftSingleton.<TxMessage>start(
        system,
        Site.actor(site.name()),
        run -> Behaviors.setup(context -> gate(context, run, setup, behavior)));
  }

  /** A deposed coordinator would presume the abort of what its successor has committed. */
  private static Behavior<TxMessage> gate(
      ActorContext<TxMessage> context,
      Activation run,
      TxSetup setup,
      Function<TxSetup, Behavior<SiteCommand>> behavior) {
    Gated network = new Gated(setup.network(), context.getSelf(), new AtomicReference<>());
    context.watch(context.spawn(behavior.apply(setup.over(network)), "site"));
    return Behaviors.receiveMessage(
        message -> {
          ActorRef<Object> site = network.site().get();
          run.whenConfirmed(() -> site.tell(message));
          return Behaviors.same();
        });
  }

  private record Gated(
      Network network, ActorRef<TxMessage> gate, AtomicReference<ActorRef<Object>> site)
      implements Network {
    @Override
    public <M> Address register(String actor, Class<M> type, ActorRef<? super M> receiver) {
      site.set(receiver.unsafeUpcast());
      return network.register(actor, TxMessage.class, gate);
    }

    @Override
    public void unregister(String actor) {
      network.unregister(actor);
    }

    @Override
    public void send(Address to, KryoMessage message) {
      network.send(to, message);
    }
  }
}
