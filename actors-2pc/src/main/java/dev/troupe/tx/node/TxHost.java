package dev.troupe.tx.node;

import dev.troupe.tx.Entities;
import dev.troupe.tx.Site;
import dev.troupe.tx.SiteCommand;
import dev.troupe.tx.TxSetup;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;

/** The member on which a {@code TxNode} runs: one of Pekko's cluster, or of a simulation. */
public interface TxHost {
  String name();

  LocalSites sites();

  /** Runs a site on the member that leads the group. */
  void host(Site site, Function<TxSetup, Behavior<SiteCommand>> behavior);

  /** Comes after the node's own sites. */
  void announce();

  /** Lets a member without a vote reach the group. */
  void openJournal();

  /** Starts a type's entities, unless that has happened. */
  <S, C> Entities<S, C> entities(
      String type, Function<String, S> initial, BiFunction<S, C, S> rule);
}
