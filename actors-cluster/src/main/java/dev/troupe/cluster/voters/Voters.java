package dev.troupe.cluster.voters;

import dev.troupe.cluster.voters.Procedure.Step;
import dev.troupe.cluster.voters.VoterProtocol.Edit;
import dev.troupe.cluster.voters.VoterProtocol.GroupReport;
import dev.troupe.cluster.voters.VoterProtocol.HandOver;
import dev.troupe.raft.GroupAdmin;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Changes the voters of all Raft groups in use, and retires members. Call it on any member, with
 * the names of {@link dev.troupe.cluster.ClusterNode#name}.
 *
 * <p>A stage fails with an {@link IllegalStateException} if the change is refused, and after its
 * limit with a {@code TimeoutException} that says what it waited for. The change may then have
 * reached some groups, which all go on serving. Repeat the call to finish it.
 */
public final class Voters {
  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(20);

  private final ActorSystem<?> system;
  private final VoterWatch watch;
  private final Set<String> abandoned;

  Voters(ActorSystem<?> system, VoterWatch watch) {
    this.system = system;
    this.watch = watch;
    this.abandoned = Set.copyOf(system.settings().config().getStringList(VoterChange.ABANDONED));
  }

  /**
   * The addresses of the voters' ActorSystems by name, as this member has last heard; at first, by
   * its settings.
   */
  public SortedMap<String, String> current() {
    return watch.known().voters();
  }

  /**
   * Gives a vote to a learner: a member that is a seed node, is named in its {@code
   * troupe.cluster.voters}, or has {@code troupe.replicated.joins = on}.
   */
  public CompletionStage<Void> add(String member, Duration limit) {
    return change(new VoterChange(Set.of(member), Set.of()), limit);
  }

  /**
   * Takes the vote of a member, which may be dead. One that runs goes on serving, and keeps its
   * data.
   */
  public CompletionStage<Void> remove(String voter, Duration limit) {
    return change(new VoterChange(Set.of(), Set.of(voter)), limit);
  }

  /** As {@link #remove} and {@link #add}, in one step for each group. */
  public CompletionStage<Void> replace(String voter, String successor, Duration limit) {
    return change(new VoterChange(Set.of(successor), Set.of(voter)), limit);
  }

  /**
   * Moves all systems' data off a member and takes its vote, if it has one. Completes when the
   * member may be switched off for good. After a timeout the data go on moving, until {@link
   * #keep}.
   */
  public CompletionStage<Void> retire(String member, Duration limit) {
    VoterChange change = new VoterChange(Set.of(), Set.of(member));
    return run(
        limit,
        List.of(
            Step.of(change::namesMembers),
            Step.of(survey -> change.mayBegin(survey, abandoned)),
            survey -> handOver(member, true, survey),
            survey -> edit(change, survey)));
  }

  /** Lets a member take data again after {@link #retire}. It gets no vote back. */
  public CompletionStage<Void> keep(String member, Duration limit) {
    return run(limit, List.of(survey -> handOver(member, false, survey)));
  }

  private CompletionStage<Void> change(VoterChange change, Duration limit) {
    return run(limit, List.of(Step.of(change::namesMembers), survey -> edit(change, survey)));
  }

  private CompletionStage<Void> run(Duration limit, List<Step<Survey>> steps) {
    return new Procedure<>(system, watch::surveyAll, limit).run(steps);
  }

  /** The member itself knows best which systems it has; a voter has them all. */
  private CompletionStage<Handover> handOver(String member, boolean leaves, Survey survey) {
    return survey
        .named(member)
        .or(
            () ->
                survey.groups().stream()
                    .flatMap(group -> survey.leader(group).stream())
                    .findFirst())
        .map(
            at ->
                watch
                    .surveyor()
                    .<Handover>request(
                        at.address(),
                        replyTo -> new HandOver(member, leaves, replyTo),
                        ANSWER_LIMIT))
        .orElseGet(
            () ->
                CompletableFuture.completedFuture(
                    Handover.waiting("neither " + member + " nor a leader answers")));
  }

  private CompletionStage<Handover> edit(VoterChange change, Survey survey) {
    Map<String, GroupReport> led = survey.led();
    List<String> groups =
        led.keySet().stream().sorted(Comparator.comparing(it -> led.get(it).dependent())).toList();
    Handover allowed = change.mayBegin(survey, abandoned);
    if (!allowed.equals(Handover.DONE)) {
      return CompletableFuture.completedFuture(allowed);
    }
    // A further round shows that each group has a leader again, and renews this node's view.
    boolean shows =
        led.values().stream()
            .map(GroupReport::members)
            .allMatch(
                it -> it.equals(VoterRules.edited(it, change.addresses(survey), change.removed())));
    return GroupVotes.changeEach(groups, group -> edit(group, change, survey))
        .thenApply(
            sofar ->
                shows || !sofar.equals(Handover.DONE)
                    ? sofar
                    : Handover.moving("the leaders have not confirmed the change"));
  }

  /**
   * Also where the leader's log has the change already: only its answer shows that it is committed.
   */
  private CompletionStage<GroupAdmin.Reply> edit(String group, VoterChange change, Survey survey) {
    return watch
        .surveyor()
        .<GroupAdmin.Reply>request(
            survey.leader(group).orElseThrow().address(),
            replyTo -> new Edit(group, change.addresses(survey), change.removed(), replyTo),
            ANSWER_LIMIT);
  }
}
