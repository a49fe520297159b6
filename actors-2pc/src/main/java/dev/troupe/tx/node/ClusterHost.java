package dev.troupe.tx.node;

import dev.troupe.cluster.ClusterNode;
import dev.troupe.net.MastersJournal;
import dev.troupe.net.NodeClock;
import dev.troupe.tx.Entities;
import dev.troupe.tx.ReplicatedSite;
import dev.troupe.tx.Site;
import dev.troupe.tx.SiteCommand;
import dev.troupe.tx.Transactions;
import dev.troupe.tx.TxSettings;
import dev.troupe.tx.TxSetup;
import dev.troupe.tx.site.SiteNetwork;
import java.security.SecureRandom;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;

/** A member of a Pekko cluster as the host of a {@code TxNode}. */
public final class ClusterHost implements TxHost {
  final TxSetup setup;
  final MemberRoutes routes;
  private final ActorSystem<?> system;
  private final ClusterNode node;
  private final LocalSites sites;

  public ClusterHost(ActorSystem<?> system) {
    TxSettings settings = TxSettings.of(system.settings().config()).on(MastersJournal.of(system));
    this.system = system;
    this.node = ClusterNode.get(system);
    MemberHints hints = new MemberHints();
    node.directory().subscribe(hints::onChange);
    this.routes = new MemberRoutes(node);
    SiteNetwork network = new SiteNetwork(node.network(), routes::send, hints);
    this.setup =
        new TxSetup(
            settings, network, NodeClock.system(), new SecureRandom(), MemberRoutes.COORDINATOR);
    this.sites =
        new LocalSites(
            system,
            setup,
            () -> Transactions.connect(system, setup),
            stop -> node.atStop(() -> stop.get().join()));
  }

  @Override
  public String name() {
    return node.name();
  }

  @Override
  public LocalSites sites() {
    return sites;
  }

  @Override
  public void host(Site site, Function<TxSetup, Behavior<SiteCommand>> behavior) {
    node.masters()
        .host(
            MemberRoutes.ROLE, Site.actor(site.name()), ReplicatedSite.confirmed(setup, behavior));
  }

  @Override
  public void announce() {
    node.announce(MemberRoutes.ROLE);
  }

  @Override
  public void openJournal() {
    node.openMastersJournal();
  }

  @Override
  public <S, C> Entities<S, C> entities(
      String type, Function<String, S> initial, BiFunction<S, C, S> rule) {
    return ShardRegions.start(system, this, type, initial, rule);
  }
}
