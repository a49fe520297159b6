package dev.troupe.app.node.membership;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.node.health.StatusExchange;
import dev.troupe.app.status.ClusterView;
import dev.troupe.raft.GroupAdmin;
import dev.troupe.raft.Raft;
import dev.troupe.shards.StoreNode;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.Cluster;

/** Adds a node, after asking it what it is: only one with the store can follow the store's log. */
public final class MemberAddition {
  private static final Duration ASK_LIMIT = Duration.ofSeconds(2);

  /**
   * How it went.
   *
   * @param remark what the operator should know although it is done
   */
  public record Outcome(GroupAdmin.Reply reply, Optional<String> remark) {}

  private final ActorSystem<?> system;
  private final Raft raft;

  public MemberAddition(ActorSystem<?> system) {
    this.system = system;
    this.raft = Raft.get(system);
  }

  /** A silent node may just be starting; {@link UnfinishedChanges} limits the wait for it. */
  public CompletionStage<Outcome> add(String name, String address, Duration limit) {
    return StatusExchange.ask(system, address, ASK_LIMIT)
        .thenCompose(
            status -> {
              Optional<String> refusal = refusal(name, status);
              if (refusal.isPresent()) {
                return CompletableFuture.completedFuture(
                    new Outcome(new GroupAdmin.Refused(refusal.get()), Optional.empty()));
              } else if (status.filter(MemberAddition::lacksTheStore).isPresent()) {
                return withoutTheStore(name);
              }
              return raft.addMember(ClusterView.STORE, name, address, limit)
                  .thenApply(reply -> new Outcome(reply, Optional.empty()));
            });
  }

  private Optional<String> refusal(String name, Optional<JsonNode> status) {
    Optional<String> told = status.map(it -> it.path("name").asText());
    if (told.isPresent() && !told.get().equals(name)) {
      return Optional.of("the node at that address is " + told.get() + ", not " + name);
    }
    boolean hasNoVote =
        status.filter(it -> !it.path("votes").asBoolean(true)).isPresent()
            || NonVoterList.of(system).current(Cluster.get(system).state()).containsKey(name);
    return hasNoVote
        ? Optional.of(
            name
                + " is a node without a vote, which joins by itself (troupe.node.seeds). A new voter"
                + " needs a name of its own, `members` and `joins = on`")
        : Optional.empty();
  }

  private static boolean lacksTheStore(JsonNode status) {
    JsonNode services = status.path("services");
    return !services.isEmpty() && !services.has(StoreNode.ROLE);
  }

  private CompletionStage<Outcome> withoutTheStore(String name) {
    String remark =
        name
            + " does not have the role store, and serves without a vote in its group. It gets the votes"
            + " of its other roles once the other nodes have started with it in their `members`";
    return raft.status(ASK_LIMIT)
        .thenApply(
            groups ->
                RoleGroup.find(groups, ClusterView.STORE)
                    .<GroupAdmin.Reply>map(own -> new GroupAdmin.Done(own.configuration()))
                    .orElse(new GroupAdmin.NotLeader(Optional.empty())))
        .thenApply(reply -> new Outcome(reply, Optional.of(remark)));
  }
}
