package dev.troupe.app.node.membership;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.json.Json;
import dev.troupe.app.node.health.StatusExchange;
import dev.troupe.app.node.membership.ReplacementRules.Stage;
import dev.troupe.app.node.membership.ReplacementRules.Step;
import dev.troupe.app.status.ClusterView;
import dev.troupe.cluster.voters.Handover;
import dev.troupe.raft.GroupAdmin;
import dev.troupe.raft.Raft;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;

/** Carries out one step of {@link ReplacementRules} for each request. */
public final class MemberReplacement {
  private static final Duration ASK_LIMIT = Duration.ofSeconds(3);

  private final ActorSystem<?> system;
  private final MemberRemoval removal;
  private final Retirement retirement;
  private final Supplier<CompletionStage<ClusterView>> cluster;

  MemberReplacement(
      ActorSystem<?> system,
      MemberRemoval removal,
      Retirement retirement,
      Supplier<CompletionStage<ClusterView>> cluster) {
    this.system = system;
    this.removal = removal;
    this.retirement = retirement;
    this.cluster = cluster;
  }

  /** Answers with {@code stage}, {@code state}, {@code progress} and {@code successor}. */
  public CompletionStage<ObjectNode> advance(String old, String address) {
    ReplacementRules rules = new ReplacementRules(old, address);
    return StatusExchange.ask(system, address, ASK_LIMIT)
        .thenCombine(
            cluster.get(),
            (successor, now) ->
                carryOut(rules, rules.next(now, successor, removal::followsTheStore), now))
        .thenCompose(answer -> answer);
  }

  private CompletionStage<ObjectNode> carryOut(ReplacementRules rules, Step step, ClusterView now) {
    if (step.stage() == Stage.DATA) {
      return copy(rules.old(), step.successor(), now)
          .thenApply(it -> json(it.equals(Handover.DONE) ? Stage.DONE : Stage.DATA, step, it));
    }
    // The leader goes on with a change that outlasts the limit, and refuses a second one meanwhile.
    return change(rules, step, now)
        .handle(
            (reply, late) ->
                json(
                    step.stage(),
                    step,
                    reply instanceof GroupAdmin.NotLeader
                        ? Handover.waiting("the node that was asked knows no leader")
                        : step.progress()));
  }

  private CompletionStage<GroupAdmin.Reply> change(
      ReplacementRules rules, Step step, ClusterView now) {
    Raft raft = Raft.get(system);
    String store = ClusterView.STORE;
    return switch (step.change()) {
      case NONE -> CompletableFuture.completedFuture(null);
      case REMOVE_OLD -> raft.removeMember(store, rules.old(), ASK_LIMIT);
      case ADD_SUCCESSOR -> raft.addMember(store, step.successor(), rules.address(), ASK_LIMIT);
      case SWAP -> {
        var voters = VoterHandover.named(now.leaderStatus(store).orElseThrow().path("voters"));
        voters.remove(rules.old());
        voters.put(step.successor(), rules.address());
        yield raft.changeMembers(store, voters, Map.of(), ASK_LIMIT);
      }
    };
  }

  private CompletionStage<Handover> copy(String old, String successor, ClusterView now) {
    CompletionStage<Handover> retired =
        old.equals(successor)
            ? CompletableFuture.completedFuture(Handover.DONE)
            : retirement.advance(old, now).thenApply(it -> it.summary());
    return retired.thenCompose(
        it ->
            it.equals(Handover.DONE)
                ? retirement.refill(successor, now).thenApply(left -> withSilent(left, now))
                : retired);
  }

  /** While a further node is away, the services may be unable to make all copies. */
  private static Handover withSilent(Handover left, ClusterView now) {
    List<String> silent = now.silent();
    return left.equals(Handover.DONE) || silent.isEmpty()
        ? left
        : new Handover(left.state(), left.words() + "; nodes that do not answer: " + silent);
  }

  private static ObjectNode json(Stage stage, Step step, Handover progress) {
    return Json.MAPPER
        .createObjectNode()
        .put("stage", stage.name().toLowerCase(Locale.ROOT))
        .put("state", progress.state().name().toLowerCase(Locale.ROOT))
        .put("progress", progress.words())
        .put("successor", step.successor());
  }
}
