package dev.troupe.zookeeper.recipe;

import dev.troupe.zookeeper.client.Watch;
import dev.troupe.zookeeper.client.Znodes;
import dev.troupe.zookeeper.client.ZooKeeperClient;
import dev.troupe.zookeeper.client.ZooKeeperFailure;
import dev.troupe.zookeeper.client.ZooKeeperSession;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.BehaviorBuilder;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.zookeeper.CreateMode;

/**
 * Keeps an ephemeral in a group's znode, and tells a subscriber who else has one (§2.4, "Group
 * Membership"). The member joins again after an expiry, and leaves when its subscriber stops.
 */
public final class GroupMembership extends Recipe {
  /** Leaves the group, and stops the actor. */
  public record Leave() {}

  /** What the subscriber hears. A {@link Failure} is the last. */
  public sealed interface Event permits Members, Failure {}

  /** The group, the oldest member first. It comes at the start and after changes. */
  public record Members(List<Member> members) implements Event {}

  /**
   * One member.
   *
   * @param id its znode's name, which is new each time that it joins
   * @param info what it says of itself, such as its address
   */
  public record Member(String id, String info) {}

  private final Optional<byte[]> info;
  private final ActorRef<Event> subscriber;
  private OwnZnode znode;
  private String ownId;
  private List<Member> told;

  private GroupMembership(Setup setup, Optional<byte[]> info, ActorRef<Event> subscriber) {
    super(setup);
    this.info = info;
    this.subscriber = subscriber;
    serve(subscriber);
  }

  public static Behavior<Leave> join(
      ZooKeeperClient client, String path, String info, ActorRef<Event> subscriber) {
    Optional<byte[]> data = Optional.of(bytes(info));
    return behavior(client, path, setup -> new GroupMembership(setup, data, subscriber).joining());
  }

  /** Follows a group without being in it. */
  public static Behavior<Leave> observe(
      ZooKeeperClient client, String path, ActorRef<Event> subscriber) {
    return behavior(
        client, path, setup -> new GroupMembership(setup, Optional.empty(), subscriber).joining());
  }

  private Behavior<Object> joining() {
    session = client.session();
    if (info.isEmpty()) {
      // A new session may be at a server that is behind what the subscriber has heard.
      return asking(ZooKeeperSession::sync, synced -> looking());
    }
    znode = new OwnZnode(session, path, Sequential.prefix("member", client.uniqueId()), info.get());
    return awaiting(
        znode.made(),
        made -> {
          ownId = made.name().name();
          return looking();
        });
  }

  private Behavior<Object> looking() {
    Watch watch = newWatch();
    Map<String, Member> known =
        told == null ? Map.of() : told.stream().collect(Collectors.toMap(Member::id, one -> one));
    return asking(
        asked ->
            Steps.needing(asked, path, CreateMode.CONTAINER, () -> asked.getChildren(path, watch))
                .thenCompose(
                    names ->
                        Steps.each(
                            Sequential.inOrder(names), one -> read(asked, one.name(), known))),
        found -> watching(found.stream().flatMap(Optional::stream).toList(), watch));
  }

  private CompletionStage<Optional<Member>> read(
      Znodes znodes, String id, Map<String, Member> known) {
    if (known.containsKey(id)) {
      return CompletableFuture.completedFuture(Optional.of(known.get(id)));
    }
    return Znodes.optional(
        znodes.getData(Znodes.child(path, id)).thenApply(one -> new Member(id, text(one.data()))));
  }

  private Behavior<Object> watching(List<Member> members, Watch watch) {
    if (ownId != null && members.stream().noneMatch(one -> one.id().equals(ownId))) {
      return joining(); // somebody has deleted the znode
    }
    if (!members.equals(told)) {
      told = members;
      subscriber.tell(new Members(members));
    }
    return awaiting(watch.fired(), event -> looking());
  }

  @Override
  BehaviorBuilder<Object> always(BehaviorBuilder<Object> state) {
    return state.onMessage(Leave.class, leave -> Behaviors.stopped());
  }

  @Override
  Behavior<Object> failed(ZooKeeperFailure cause) {
    if (cause instanceof ZooKeeperFailure.Expired) {
      return joining();
    }
    subscriber.tell(Failure.of(cause));
    return Behaviors.stopped();
  }

  @Override
  void stopped() {
    if (znode != null) {
      znode.discard();
    }
  }
}
