package dev.troupe.tx;

import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;

/** What a {@link TxNode} needs of its member: Pekko's cluster gives it, or a simulation. */
interface TxHost {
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
