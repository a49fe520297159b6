package dev.troupe.app.node.store;

import dev.troupe.app.node.settings.Member;
import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.raft.RaftStatus;
import dev.troupe.shards.Shards;
import dev.troupe.shards.StoreNode;
import dev.troupe.shards.node.StoreHost;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorSystem;

/** The store's voters by a node's file. */
record NodeStoreHost(
    ActorSystem<?> system,
    NodeSettings settings,
    StoredMembership membership,
    FormerVoters former,
    Relocation relocation)
    implements StoreHost {

  NodeStoreHost(ActorSystem<?> system, NodeSettings settings) {
    this(
        system,
        settings,
        new StoredMembership(settings.name(), settings.data(), settings.joins()),
        new FormerVoters(settings.data()),
        new Relocation(system, settings));
  }

  @Override
  public SortedMap<String, String> firstVoters() {
    return listed(member -> settings.votes() && member.roles().contains(StoreNode.ROLE));
  }

  @Override
  public SortedMap<String, String> addresses() {
    return listed(member -> true);
  }

  private SortedMap<String, String> listed(Predicate<Member> wanted) {
    SortedMap<String, String> all = new TreeMap<>();
    settings.members().values().stream()
        .filter(wanted)
        .forEach(member -> all.put(member.name(), member.address()));
    return all;
  }

  @Override
  public boolean joins() {
    return settings.joins();
  }

  @Override
  public void onStatus(RaftStatus member) {
    if (member.group().equals(Shards.FIRST_GROUP)) {
      membership.update(member);
      former.update(member.configuration());
    }
    relocation.step(member);
  }

  @Override
  public boolean isRemoved() {
    return membership.get() == Membership.REMOVED;
  }

  /** What keeps this node's member of the first group from serving. */
  Optional<String> problem(RaftStatus store) {
    if (store.hasUnknownStorage()) {
      return Optional.of(
          "its storage is not yet known to the group: no vote until a leader has brought it up to date"
              + (store.leader().isPresent() ? "" : "; no leader known (docs/operate/backup.md)"));
    }
    if (membership.catchesUp(store)) {
      return Optional.of("is being sent the log, which does not name it yet");
    }
    return Relocation.problem(settings, store.configuration())
        .or(() -> membership.get().problem(store.leader().isPresent()));
  }
}
