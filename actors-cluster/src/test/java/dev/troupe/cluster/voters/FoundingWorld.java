package dev.troupe.cluster.voters;

import static dev.troupe.cluster.voters.FoundingRulesTest.known;
import static dev.troupe.cluster.voters.FoundingRulesTest.names;

import dev.troupe.cluster.voters.VoterProtocol.GroupReport;
import dev.troupe.cluster.voters.VoterProtocol.Report;
import dev.troupe.cluster.voters.VoterProtocol.Stage;
import dev.troupe.raft.Configuration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Runs the founding rules on four nodes, which start, join, ask and answer in a seeded order. A is
 * the first seed of all.
 */
final class FoundingWorld {
  private static final String GROUP = "kv";

  /** The precautions, of which a test may leave one out. */
  enum Precaution {
    OPEN_PORTS,
    EARLY_START
  }

  private final Random random;
  private final Set<Precaution> precautions;
  private final SortedMap<String, Node> nodes = new TreeMap<>();
  private final Set<String> cluster = new TreeSet<>();
  private final List<Runnable> underWay = new ArrayList<>();
  private final Set<Set<String>> groups = new HashSet<>();
  private boolean calm;

  FoundingWorld(long seed, Set<Precaution> precautions) {
    this.random = new Random(new SplittableRandom(seed).nextLong());
    this.precautions = precautions;
    boolean named = random.nextBoolean();
    List<String> proposals = List.of("A", "AB", "ABC", "ABC", "ABCD");
    for (String name : names("ABCD")) {
      nodes.put(name, new Node(name, proposals.get(random.nextInt(proposals.size())), named));
    }
    Node first = nodes.get("A");
    first.runs = named; // nothing tells a named voter that is down from one that has never run
    if (random.nextBoolean()) {
      first.known = known(1, "A", GROUP);
      first.member =
          new GroupReport(Stage.LOGGED, 1, Configuration.of(first.known.voters()), false);
      groups.add(names("A"));
    }
  }

  /** The first voters of each group that exists in the end. */
  Set<Set<String>> run() {
    List<Node> all = List.copyOf(nodes.values());
    for (int step = 0; step < 300; step++) {
      if (!underWay.isEmpty() && random.nextInt(3) > 0) {
        underWay.remove(random.nextInt(underWay.size())).run();
      } else {
        all.get(random.nextInt(all.size())).step();
      }
    }
    calm = true;
    for (int step = 0; step < 1000 && (groups.isEmpty() || !underWay.isEmpty()); step++) {
      if (underWay.isEmpty()) {
        all.forEach(Node::step);
      } else {
        underWay.remove(0).run();
      }
    }
    return groups;
  }

  private final class Node {
    final String name;
    final FoundingRules rules;
    final boolean mayFound;
    final int slowness = 1 + random.nextInt(12);
    final Set<String> askers = new TreeSet<>();
    KnownVoters known;
    GroupReport member = new GroupReport(Stage.EMPTY, 0, Configuration.NONE, false);
    Set<String> view = Set.of();
    Set<String> heardOf = Set.of();
    boolean runs;
    boolean started;
    int rounds;
    int concluded;

    Node(String name, String proposal, boolean named) {
      this.name = name;
      rules = new FoundingRules(names(proposal), named, true);
      mayFound = proposal.contains(name);
      known = known(0, proposal);
    }

    void step() {
      runs |= calm || random.nextInt(slowness) < 3;
      started |= calm || (runs && random.nextInt(slowness) == 0);
      if (runs && random.nextInt(4) == 0 && (name.equals("A") || !cluster.isEmpty())) {
        cluster.add(name);
        view = new TreeSet<>(cluster);
      }
      if (started && member.stage() == Stage.EMPTY) {
        survey();
      }
    }

    boolean answers() {
      return started || (!known.isProposal() && precautions.contains(Precaution.EARLY_START));
    }

    Report report() {
      return new Report(
          name, name, mayFound, known, view, started ? Map.of(GROUP, member) : Map.of());
    }

    void survey() {
      int round = ++rounds;
      Report own = report();
      Survey survey =
          new Survey(
              own,
              new ArrayList<>(List.of(own)),
              new TreeSet<>(),
              new TreeSet<>(),
              Set.of(),
              Set.of());
      Set<String> open = rules.whomToAsk(own);
      open.addAll(askers);
      open.addAll(heardOf);
      open.add(name);
      for (String other : open) {
        underWay.add(
            () -> {
              if (!other.equals(name)) {
                nodes.get(other).answer(survey);
              }
              open.remove(other);
              if (open.isEmpty()) {
                underWay.add(() -> conclude(round, survey));
              }
            });
      }
    }

    void answer(Survey survey) {
      if (!runs) {
        return;
      }
      if (!calm && random.nextInt(5) == 0) {
        if (precautions.contains(Precaution.OPEN_PORTS)) {
          survey.listening().add(name);
        }
      } else if (answers()) {
        askers.add(survey.own().name());
        survey.reports().add(report());
      } else {
        survey.bystanders().add(name);
      }
    }

    void conclude(int round, Survey all) {
      if (round < concluded) {
        return;
      }
      concluded = round;
      Survey survey = LineageRules.withoutForeign(known, all);
      // A bystander's time to start is longer than gossip takes.
      Set<String> plain = new TreeSet<>(survey.bystanders());
      plain.removeIf(it -> !nodes.get(it).view.contains(name) || nodes.get(it).answers());
      FoundingRules.Decision decision = rules.decide(known, survey, askers, plain);
      known = decision.known();
      heardOf = survey.cluster();
      for (SortedMap<String, String> voters : decision.founded().values()) {
        member = new GroupReport(Stage.FOUNDING, 0, Configuration.of(voters), false);
        groups.add(voters.keySet());
      }
    }
  }
}
