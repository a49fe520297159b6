package dev.troupe.tx;

import dev.troupe.cluster.Masters;
import dev.troupe.replicated.RaftJournal;
import dev.troupe.replicated.RaftSingleton;
import dev.troupe.replicated.RaftSnapshotStore;
import dev.troupe.tx.site.SiteNetwork;
import java.util.List;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.annotation.InternalApi;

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
    String actor = Site.actor(site.name());
    RaftSingleton.start(
        system,
        actor,
        activation -> Masters.run(setup.network(), actor, activation, confirmed(setup, behavior)));
  }

  /**
   * A deposed coordinator would presume the abort of what its successor has committed, so a site's
   * answers wait until the group has confirmed the run: see {@code SiteLog}. They then need no
   * token, which would mislead a process that talks to sites of one name on two groups.
   */
  @InternalApi
  public static Function<Masters.Run, Behavior<?>> confirmed(
      TxSetup setup, Function<TxSetup, Behavior<SiteCommand>> behavior) {
    return run ->
        behavior.apply(
            setup.over(
                new SiteNetwork(setup.network(), setup.network()::send, setup.hints(), run)));
  }
}
