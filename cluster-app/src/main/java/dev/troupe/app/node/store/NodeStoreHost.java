package dev.troupe.app.node.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.node.Member;
import dev.troupe.app.node.NodeSettings;
import dev.troupe.app.node.health.StatusExchange;
import dev.troupe.app.ops.ShardsClient;
import dev.troupe.raft.RaftStatus;
import dev.troupe.shards.Shards;
import dev.troupe.shards.StoreHost;
import dev.troupe.shards.StoreNode;
import dev.troupe.shards.StoreVersion;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The store's voters by a node's file. Nodes tell their versions in their statuses, because those
 * of earlier releases answer nothing else.
 */
record NodeStoreHost(
    ActorSystem<?> system,
    NodeSettings settings,
    StoredMembership membership,
    FormerVoters former,
    Relocation relocation)
    implements StoreHost {
  private static final Duration ASK_LIMIT = Duration.ofSeconds(3);
  private static final String SUPPORTED = "supportedRevision";
  private static final String USED = "revision";
  private static final String FOUNDING = "founding";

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
  public CompletionStage<Optional<StoreVersion>> askVersion(String address) {
    return StatusExchange.ask(system, address, ASK_LIMIT)
        .thenApply(told -> told.flatMap(it -> read(it.path("services").path(StoreNode.ROLE))));
  }

  /** From the store's part of a status; empty if that node's store has not started. */
  static Optional<StoreVersion> read(JsonNode store) {
    return Optional.of(
            new StoreVersion(
                store.path(SUPPORTED).asInt(),
                store.path(USED).asInt(),
                Optional.ofNullable(store.get(FOUNDING)).map(JsonNode::asBoolean),
                store.path(StoreGroups.SHARDING).asBoolean(),
                store.path(ShardsClient.SPREADING).asBoolean()))
        .filter(version -> store.has("ready"));
  }

  /** Adds what the others need to this node's status. */
  static void tell(StoreVersion version, ObjectNode store) {
    store.put(StoreGroups.SHARDING, version.sharding());
    store.put(ShardsClient.SPREADING, version.spreading());
    store.put(SUPPORTED, version.supported()).put(USED, version.used());
    version.founding().ifPresent(founding -> store.put(FOUNDING, founding));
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
