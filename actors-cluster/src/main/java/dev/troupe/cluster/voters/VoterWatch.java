package dev.troupe.cluster.voters;

import dev.troupe.cluster.ClusterSettings;
import dev.troupe.cluster.voters.VoterProtocol.Ask;
import dev.troupe.cluster.voters.VoterProtocol.Report;
import dev.troupe.journal.disk.DiskJobs;
import dev.troupe.raft.Raft;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Surveys the other nodes in rounds, keeps this node's view of the voters, and founds groups. */
final class VoterWatch {
  private static final Logger LOG = LoggerFactory.getLogger(VoterWatch.class);
  private static final Duration TICK = Duration.ofMillis(250);
  private static final int TICKS_WHEN_CALM = 4;
  private static final Duration STATUS_LIMIT = Duration.ofSeconds(1);
  private static final Duration ASKER_COUNTS = Duration.ofSeconds(10);
  private static final Duration WARN_AFTER = Duration.ofSeconds(15);
  private static final Duration TIME_TO_START = Duration.ofSeconds(10);

  private final ActorSystem<?> system;
  private final ClusterSettings settings;
  private final VoterGroups groups;
  private final Surveyor surveyor;
  private final FoundingRules rules;
  private final Predicate<KnownVoters> keep;
  private final VoterClaim claim;
  private final AtomicLong ticks = new AtomicLong();
  private final AtomicLong rounds = new AtomicLong();

  /** By address, when each node with members has asked. Its lock orders answers and foundings. */
  private final Map<String, Long> askers = new HashMap<>();

  /** By group, since when its founding waits without a warning. */
  private final Map<String, Long> waiting = new ConcurrentHashMap<>();

  /** The names of those that have asked since the last round. Nobody surveys a mere worker. */
  private final Set<String> met = ConcurrentHashMap.newKeySet();

  private final Streaks bystanders = new Streaks(TIME_TO_START);
  private final Set<String> foreign = new HashSet<>();

  private volatile KnownVoters known;

  /** The members that others have named, while this node must ask all of them. */
  private volatile Optional<Set<String>> searching = Optional.of(Set.of());

  private volatile long concluded;

  VoterWatch(
      ActorSystem<?> system,
      ClusterSettings settings,
      VoterGroups groups,
      Predicate<KnownVoters> keep) {
    this.system = system;
    this.settings = settings;
    this.groups = groups;
    this.keep = keep;
    this.surveyor = new Surveyor(system, settings);
    this.rules =
        new FoundingRules(
            Set.copyOf(system.settings().config().getStringList("pekko.cluster.seed-nodes")),
            ClusterSettings.namesVoters(system),
            !system
                .settings()
                .config()
                .getString("troupe.raft.membership.founding-wait")
                .equals("forever"));
    this.claim = new VoterClaim(system, settings, keep);
    this.known = settings.known();
  }

  Cancellable start() {
    return system
        .scheduler()
        .scheduleWithFixedDelay(TICK, TICK, this::tick, system.executionContext());
  }

  KnownVoters known() {
    return known;
  }

  Surveyor surveyor() {
    return surveyor;
  }

  private void tick() {
    boolean hurries = !waiting.isEmpty() && concluded == rounds.get();
    if (ticks.incrementAndGet() % TICKS_WHEN_CALM == 0 || hurries) {
      check();
    }
  }

  /** Rounds overlap, so that a node which did not listen yet delays no start. */
  void check() {
    round(this::whomToAsk);
  }

  CompletionStage<Survey> surveyAll() {
    return round(Report::cluster);
  }

  private CompletionStage<Survey> round(Function<Report, Set<String>> whom) {
    long round = rounds.incrementAndGet();
    return report()
        .thenCompose(own -> surveyor.ask(own, claim.whomToAsk(own, whom.apply(own))))
        .thenApplyAsync(survey -> conclude(round, survey), DiskJobs.of(system));
  }

  /** Usually only the nodes with members, so that traffic grows linearly with the cluster. */
  private Set<String> whomToAsk(Report own) {
    Set<String> all = new HashSet<>(known.voters().values());
    all.addAll(askers());
    List<String> empty = own.emptyGroups();
    empty.forEach(group -> waiting.putIfAbsent(group, System.nanoTime()));
    if (empty.isEmpty()) {
      all.retainAll(own.cluster());
      return searching.isPresent() ? own.cluster() : all;
    }
    all.addAll(rules.whomToAsk(own));
    searching.ifPresent(all::addAll);
    return all;
  }

  private Set<String> askers() {
    synchronized (askers) {
      askers.values().removeIf(at -> System.nanoTime() - at > ASKER_COUNTS.toNanos());
      return Set.copyOf(askers.keySet());
    }
  }

  void answer(Ask ask) {
    met.add(ask.name());
    claim.on(ask);
    if (ask.hasMembers()) {
      synchronized (askers) {
        askers.put(ask.from(), System.nanoTime());
      }
    }
    report().thenAccept(ask.replyTo()::tell);
  }

  private CompletionStage<Report> report() {
    return groups
        .report(STATUS_LIMIT)
        .thenApply(
            own ->
                new Report(
                    settings.name(),
                    system.address().toString(),
                    settings.isVoter() && !settings.joins(),
                    known,
                    surveyor.members(),
                    own));
  }

  private synchronized Survey conclude(long round, Survey all) {
    Survey related = withoutForeign(all);
    if (round >= concluded) {
      concluded = round;
      Set<String> plain = bystanders.lasting(related.bystanders(), System.nanoTime());
      claim.conclude(known, related, plain).ifPresent(view -> adopt(view, related, plain));
    }
    return AddressRules.withoutNamesakes(known, related);
  }

  private void adopt(KnownVoters placed, Survey related, Set<String> plain) {
    KnownVoters before = known;
    known = placed;
    if (placed.hasElsewhere(settings.name(), related.own().address())) {
      onChange(before);
    } else {
      serve(before, AddressRules.withoutNamesakes(placed, related), plain);
    }
    groups.route(AddressRules.routes(known, related.reports()));
    claim.opensGate(known);
  }

  private void serve(KnownVoters before, Survey survey, Set<String> plain) {
    FoundingRules.Decision decision = decide(survey, plain);
    List<String> empty = survey.own().emptyGroups();
    waiting.keySet().retainAll(empty);
    decision.obstacles().forEach(this::explain);
    onChange(before);
    decision.founded().forEach((group, voters) -> Raft.get(system).control(group).found(voters));
    groups.connect(known, survey);
    searching =
        empty.isEmpty() && isInTouch(survey) ? Optional.empty() : Optional.of(survey.cluster());
  }

  private Survey withoutForeign(Survey all) {
    Survey related = LineageRules.withoutForeign(known, all);
    for (Report node : all.reports()) {
      if (!related.hasReport(node.address()) && foreign.add(node.name())) {
        LOG.error(
            "{} ignores {}, whose groups were founded apart by {} and have other data: restart one side with empty folders",
            settings.name(),
            node.name(),
            LineageRules.of(node));
      }
    }
    return related;
  }

  private Set<String> takeMet(Survey survey) {
    Set<String> names = new HashSet<>(met);
    met.removeAll(names);
    names.addAll(survey.addresses().keySet());
    return names;
  }

  /** Only nodes with members search for a leader: the others hear of it from them. */
  private boolean isInTouch(Survey survey) {
    return settings.isVoter()
        ? survey.groups().isEmpty() || !survey.led().isEmpty()
        : known.voters().values().stream().anyMatch(survey::hasReport);
  }

  /** A rival has either asked before, and is then in the survey, or will hear this decision. */
  private FoundingRules.Decision decide(Survey survey, Set<String> plain) {
    Set<String> names = takeMet(survey);
    synchronized (askers) {
      FoundingRules.Decision decision = rules.decide(known, survey, askers(), plain);
      KnownVoters next = AddressRules.follow(known, decision.known(), survey);
      known = next.isProposal() ? next : next.meeting(names);
      return decision;
    }
  }

  private void explain(String group, String why) {
    Raft.get(system).control(group).explain(why);
    long now = System.nanoTime();
    if (now - waiting.getOrDefault(group, now) > WARN_AFTER.toNanos()) {
      waiting.put(group, now);
      LOG.warn("{} cannot serve the group {} yet: {}", settings.name(), group, why);
    }
  }

  private void onChange(KnownVoters before) {
    if (!known.equals(before)) {
      var unused = keep.test(known);
    }
    if (!known.voters().equals(before.voters())) {
      LOG.info("the cluster's voters are {}", known.voters());
      groups.onVoters();
      if (!settings.isVoter() && known.voters().containsKey(settings.name())) {
        LOG.warn("{} is a voter, but has started as none: restart it", settings.name());
      }
    }
  }
}
