package dev.troupe.cluster.voters;

import dev.troupe.cluster.ClusterSettings;
import dev.troupe.cluster.voters.VoterProtocol.Ask;
import dev.troupe.cluster.voters.VoterProtocol.Edit;
import dev.troupe.cluster.voters.VoterProtocol.GroupReport;
import dev.troupe.cluster.voters.VoterProtocol.HandOver;
import dev.troupe.cluster.voters.VoterProtocol.Request;
import dev.troupe.cluster.voters.VoterProtocol.Stage;
import dev.troupe.raft.Configuration;
import dev.troupe.raft.GroupClient;
import dev.troupe.raft.GroupSpec;
import dev.troupe.raft.Raft;
import dev.troupe.raft.RaftStatus;
import dev.troupe.raft.StateMachine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.annotation.InternalApi;

/**
 * This node's members of the Raft groups that live on the cluster's voters. A group that starts
 * here is never founded twice, and follows each change of the voters.
 */
@InternalApi
public final class VoterGroups {
  private static final String ASKS = "troupe.cluster.ask-before-founding";

  private final ActorSystem<?> system;
  private final ClusterSettings settings;
  private final VoterWatch watch;
  private final Set<String> started = ConcurrentHashMap.newKeySet();
  private final List<Consumer<SortedMap<String, String>>> listeners = new ArrayList<>();
  private volatile Set<String> dependents = Set.of();
  private Map<String, String> routes;

  /**
   * @param keep writes a new view to the node's folder, and says whether it could
   */
  public VoterGroups(ActorSystem<?> system, ClusterSettings settings, Predicate<KnownVoters> keep) {
    this.system = system;
    this.settings = settings;
    this.watch = new VoterWatch(system, settings, this, keep);
    this.routes = AddressRules.routes(settings.known(), List.of());
  }

  /** Begins to answer the other nodes, and asks them until the result is closed. */
  public AutoCloseable serve(DataHolders holders) {
    system.systemActorOf(
        Behaviors.supervise(
                Behaviors.<Request>receiveMessage(request -> onRequest(request, holders)))
            .onFailure(SupervisorStrategy.resume()),
        VoterProtocol.ACTOR,
        Props.empty());
    return watch.start()::cancel;
  }

  private Behavior<Request> onRequest(Request request, DataHolders holders) {
    if (request instanceof Ask ask) {
      watch.answer(ask);
    } else if (request instanceof HandOver ask) {
      holders.answer(ask);
    } else if (request instanceof Edit edit) {
      Raft.get(system)
          .control(edit.group())
          .edit(now -> VoterRules.edited(now, edit.added(), edit.removed()), edit.replyTo());
    }
    return Behaviors.same();
  }

  /** The group by this node's settings; only where {@link ClusterSettings#isVoter} holds. */
  public GroupSpec spec(String group, Supplier<StateMachine> machine) {
    return new GroupSpec(group, settings.name(), settings.voters(), machine)
        .withJoins(settings.joins());
  }

  /** Starts the member of a plain {@link #spec}. */
  public GroupClient start(String group, Supplier<StateMachine> machine) {
    return start(spec(group, machine));
  }

  /**
   * As {@link Raft#start}. A member without a log waits until the other nodes have said what they
   * have.
   */
  public GroupClient start(GroupSpec spec) {
    boolean waits =
        spec.joins()
            || system.settings().config().getBoolean(ASKS)
            || !spec.members().equals(voters());
    GroupClient client =
        Raft.get(system)
            .start(
                new GroupSpec(
                    spec.group(),
                    spec.self(),
                    spec.members(),
                    waits,
                    spec.stateMachine(),
                    spec.quickMachine(),
                    spec.diskMachine(),
                    spec.commandCheck()));
    register(spec.group());
    if (waits) {
      watch.check();
    }
    return client;
  }

  /** Includes a group that something else has started. */
  public synchronized void register(String group) {
    started.add(group);
    Raft.get(system).control(group).route(routes);
  }

  /** Names all started groups that another group founds, and that have its voters. */
  public synchronized void setDependents(Collection<String> groups) {
    dependents.stream()
        .filter(group -> !groups.contains(group))
        .forEach(group -> Raft.get(system).control(group).route(Map.of()));
    dependents = Set.copyOf(groups);
  }

  synchronized void route(Map<String, String> now) {
    routes = now;
    Stream.concat(started.stream(), dependents.stream())
        .forEach(group -> Raft.get(system).control(group).route(now));
  }

  /** The voters' addresses by name, as far as this node knows. */
  public SortedMap<String, String> voters() {
    return watch.known().voters();
  }

  /** Tells {@link #voters} now and at each change. The listener must not block. */
  public synchronized void subscribe(Consumer<SortedMap<String, String>> listener) {
    listeners.add(listener);
    listener.accept(voters());
  }

  Surveyor surveyor() {
    return watch.surveyor();
  }

  synchronized void onVoters() {
    listeners.forEach(listener -> listener.accept(voters()));
  }

  /** The calls for applications. */
  public Voters admin() {
    return new Voters(system, watch);
  }

  CompletionStage<Map<String, GroupReport>> report(Duration limit) {
    if (started.isEmpty()) {
      return CompletableFuture.completedFuture(Map.of());
    }
    return Raft.get(system)
        .status(limit)
        .thenApply(
            all ->
                all.stream()
                    .filter(it -> started.contains(it.group()) || dependents.contains(it.group()))
                    .collect(
                        Collectors.toMap(
                            RaftStatus::group,
                            it -> GroupReport.of(it, !started.contains(it.group())))));
  }

  /** Lets each member answer the others, and lets each leader here log learners and moves. */
  void connect(KnownVoters view, Survey survey) {
    survey
        .own()
        .groups()
        .forEach(
            (group, own) -> {
              if (own.stage() != Stage.UNKNOWN) {
                connect(group, own, view, survey);
              }
            });
  }

  private void connect(String group, GroupReport own, KnownVoters view, Survey survey) {
    UnaryOperator<Configuration> edit =
        now -> VoterRules.withLearners(group, AddressRules.logged(view, now), survey);
    var member = Raft.get(system).control(group);
    if (own.leads() == 0) {
      survey.running(group).forEach(it -> member.introduce(it.name(), it.address()));
    } else if (!edit.apply(own.members()).equals(own.members())) {
      member.edit(edit, system.ignoreRef());
    }
  }
}
