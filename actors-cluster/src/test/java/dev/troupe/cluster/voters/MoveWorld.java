package dev.troupe.cluster.voters;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.cluster.voters.VoterProtocol.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Runs the rules for claims and addresses on voters that crash, freeze and move, alone and all at
 * once, also to each other's addresses. Second members claim the names of living voters, with
 * copied and with empty folders. Surveys overlap, gossip lags, and disks fill.
 */
final class MoveWorld {
  private final SplittableRandom random;
  private final List<Folder> voters = new ArrayList<>();
  private final List<Folder> copies = new ArrayList<>();
  private final SortedMap<String, Node> running = new TreeMap<>();
  private final Set<String> cluster = new TreeSet<>();

  /** Addresses whose machine is gone, so that a connection is not even refused. */
  private final Set<String> dark = new TreeSet<>();

  private final List<String> used = new ArrayList<>();
  private final List<Runnable> underWay = new ArrayList<>();
  private final KnownVoters first;
  private boolean calm;
  private int moves;
  private int refusals;

  /** The faults that a run has had. */
  record Counts(int moves, int refusals) {}

  private static final class Folder {
    final String name;
    final Set<String> addresses = new TreeSet<>();
    KnownVoters known;
    Node node;

    Folder(String name, KnownVoters known) {
      this.name = name;
      this.known = known;
    }
  }

  MoveWorld(long seed) {
    random = new SplittableRandom(seed);
    SortedMap<String, String> addresses = new TreeMap<>();
    for (int size = 1 + 2 * random.nextInt(3); addresses.size() < size; ) {
      addresses.put("n" + addresses.size(), newAddress());
    }
    first = new KnownVoters(1, addresses, Set.of());
    addresses.forEach(
        (name, address) -> {
          Folder folder = new Folder(name, first);
          voters.add(folder);
          start(folder, address);
        });
  }

  Counts run() {
    for (int step = 0; step < 4000; step++) {
      if (random.nextInt(60) == 0) {
        injectFault();
      } else if (!underWay.isEmpty() && random.nextInt(8) > 0) {
        underWay.remove(random.nextInt(underWay.size())).run();
      } else if (!running.isEmpty()) {
        any(List.copyOf(running.values())).step();
      }
    }
    heal();
    Map<String, String> truth = new TreeMap<>();
    voters.forEach(it -> truth.put(it.name, it.node.address));
    assertThat(running.keySet()).as("no second member runs on").hasSameElementsAs(truth.values());
    voters.forEach(
        it -> assertThat(it.node.routes).as("the routes of " + it.name).isEqualTo(truth));
    return new Counts(moves, refusals);
  }

  private void heal() {
    calm = true;
    voters.stream().filter(it -> it.node == null).forEach(it -> start(it, newAddress()));
    // No downing provider: a dead member stays in the cluster while its port refuses connections.
    cluster.removeAll(dark);
    for (int round = 0; round < 12; round++) {
      List.copyOf(running.values()).forEach(Node::step);
      while (!underWay.isEmpty()) {
        underWay.remove(0).run();
      }
    }
  }

  private void injectFault() {
    Folder voter = any(voters);
    switch (random.nextInt(9)) {
      case 0, 1 -> {
        if (!isContested(voter)) {
          kill(voter);
        }
      }
      case 2, 3 -> voters.stream().filter(it -> it.node == null).forEach(this::restart);
      case 4 -> moveAll();
      case 5 -> claimName(voter);
      case 6 -> {
        if (voter.node != null && isKnownToAll(voter.node.address)) {
          voter.node.frozen = !voter.node.frozen;
        }
      }
      case 7 -> cluster.retainAll(running.keySet());
      default -> {
        if (!copies.isEmpty()) {
          Folder copy = any(copies);
          kill(copy);
          start(copy, newAddress());
        }
      }
    }
  }

  private boolean isKnownToAll(String address) {
    return cluster.contains(address)
        && running.values().stream().allMatch(it -> it.view.contains(address));
  }

  /** Nothing tells a copy from a move until there are other voters that have heard its refusal. */
  private boolean isContested(Folder voter) {
    return copies.stream()
        .filter(copy -> copy.name.equals(voter.name))
        .anyMatch(
            copy ->
                copy.known.isProposal()
                    || voters.size() == 1
                    || voters.stream()
                        .anyMatch(
                            it ->
                                it.known.generation(copy.name)
                                    <= copy.known.generation(copy.name)));
  }

  private void claimName(Folder voter) {
    if (voter.node != null && voter.node.speaks() && copies.size() < 3) {
      String address = newAddress();
      KnownVoters proposal =
          new KnownVoters(0, first.voters(), Set.of()).at(Map.of(voter.name, address));
      Folder copy = new Folder(voter.name, random.nextInt(3) > 0 ? voter.known : proposal);
      if (copy.known.isProposal() && voters.stream().anyMatch(it -> !agrees(it, voter))) {
        return; // it could adopt a former address, and replace the voter as after a lost disk
      }
      copies.add(copy);
      start(copy, address);
    }
  }

  private static boolean agrees(Folder one, Folder voter) {
    return one.known.generation(voter.name) == voter.known.generation(voter.name);
  }

  private void moveAll() {
    if (voters.stream().noneMatch(this::isContested)) {
      voters.forEach(this::kill);
      copies.forEach(this::kill);
      cluster.clear();
      voters.forEach(it -> start(it, freeAddress(it)));
    }
  }

  private void restart(Folder voter) {
    String last = voter.known.voters().get(voter.name);
    boolean stays = random.nextInt(3) == 0 && !running.containsKey(last);
    start(voter, stays ? last : freeAddress(voter));
  }

  private String freeAddress(Folder voter) {
    String old = any(used);
    boolean taken = running.containsKey(old) || voter.addresses.contains(old);
    return (random.nextBoolean() || taken) ? newAddress() : old;
  }

  private String newAddress() {
    String address = random.nextInt(10) + "." + used.size();
    used.add(address);
    return address;
  }

  private void start(Folder folder, String address) {
    dark.remove(address);
    folder.addresses.add(address);
    folder.node = new Node(folder, address);
    running.put(address, folder.node);
  }

  private void kill(Folder folder) {
    if (folder.node != null) {
      running.remove(folder.node.address);
      if (random.nextBoolean()) {
        dark.add(folder.node.address);
      }
      folder.node = null;
    }
  }

  private <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  /** One process, which does with the rules as {@link VoterWatch} and {@link VoterClaim} do. */
  private final class Node {
    final Folder folder;
    final String address;
    final ClaimRules rules = new ClaimRules(false);
    final Set<String> askers = new TreeSet<>();
    Set<String> view = Set.of();
    List<Report> last = List.of();
    Map<String, String> routes = Map.of();
    boolean frozen;
    int rounds;
    int concluded;

    Node(Folder folder, String address) {
      this.folder = folder;
      this.address = address;
    }

    boolean speaks() {
      return !folder.known.isProposal() && !report().isMoving();
    }

    Report report() {
      return new Report(folder.name, address, true, folder.known, view, Map.of());
    }

    void step() {
      frozen &= !calm;
      if (frozen) {
        return;
      }
      if (calm || random.nextInt(3) == 0) {
        cluster.add(address);
        view = new TreeSet<>(cluster);
      }
      Report own = report();
      Set<String> open = new TreeSet<>(own.isMoving() ? rules.whomToAsk(own, last) : view);
      open.addAll(askers);
      askers.clear();
      open.add(address);
      survey(own, open);
    }

    void survey(Report own, Set<String> open) {
      int round = ++rounds;
      Survey survey =
          new Survey(
              own,
              new ArrayList<>(List.of(own)),
              Set.of(),
              Set.of(),
              new TreeSet<>(),
              new TreeSet<>());
      for (String other : List.copyOf(open)) {
        underWay.add(
            () -> {
              if (folder.node == this && !other.equals(address)) {
                ask(other, survey);
              }
              open.remove(other);
              if (open.isEmpty() && folder.node == this && round > concluded && !frozen) {
                concluded = round;
                conclude(survey);
              }
            });
      }
    }

    void ask(String other, Survey survey) {
      Node there = running.get(other);
      if (there != null && !there.frozen) {
        there.askers.add(address);
        survey.reports().add(there.report());
        return;
      }
      survey.unanswered().add(other);
      if (there == null && !dark.contains(other)) {
        survey.closed().add(other);
      }
    }

    void conclude(Survey survey) {
      last = survey.reports();
      KnownVoters known = folder.known;
      ClaimRules.Claim claim = rules.decide(known, survey, Set.of());
      if (claim instanceof ClaimRules.Loses loses) {
        assertThat(voters)
            .as("a voter with its own folder stays: " + loses.why())
            .doesNotContain(folder);
        refusals++;
        kill(folder);
        cluster.remove(address);
        return;
      }
      if (claim instanceof ClaimRules.Takes takes && (calm || random.nextInt(5) > 0)) {
        moves += speaks() ? 0 : 1;
        known = takes.view();
      } else {
        known = AddressRules.follow(known, known, survey);
      }
      if (!known.hasElsewhere(folder.name, address)) {
        Survey related = AddressRules.withoutNamesakes(known, survey);
        known = AddressRules.follow(known, VoterRules.view(known, related), related);
      }
      folder.known = known.isProposal() ? folder.known : known;
      routes = AddressRules.routes(folder.known, survey.reports());
      check(survey);
    }

    void check(Survey survey) {
      assertThat(speaks() && copies.contains(folder))
          .as("a second member takes the place of " + folder.name)
          .isFalse();
      for (Report other : survey.reports()) {
        routes.forEach(
            (name, route) ->
                assertThat(route.equals(other.address()) && !name.equals(other.name()))
                    .as("%s gets the messages for %s", other.name(), name)
                    .isFalse());
      }
    }
  }
}
