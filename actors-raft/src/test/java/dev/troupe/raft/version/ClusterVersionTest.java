package dev.troupe.raft.version;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.journal.TroupeJournal;
import dev.troupe.raft.version.Roster.Role;
import dev.troupe.testing.Await;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Real ActorSystems. An older program is played by a system that has only that program's actors.
 */
class ClusterVersionTest {
  private static final Standing RISEN_TO_6 = new Standing(6, 6, 6, 6, false, 0);

  private final Queue<Standing> heardByOlder = new ConcurrentLinkedQueue<>();
  private final List<ActorSystem<?>> systems = new ArrayList<>();

  @TempDir Path folder;

  @AfterEach
  void stopAll() {
    systems.forEach(ClusterVersionTest::stop);
  }

  private static void stop(ActorSystem<?> system) {
    system.terminate();
    system.getWhenTerminated().toCompletableFuture().join();
  }

  private ActorSystem<?> start(String name, String settings, String... actors) {
    String all =
        """
        pekko.actor.provider = remote
        pekko.remote.warn-about-direct-use = off
        pekko.remote.artery.canonical { hostname = 127.0.0.1, port = 0 }
        troupe.journal.dir = "%s"
        %s
        """
            .formatted(folder.resolve(name), settings);
    ActorSystem<?> system =
        ActorSystem.create(
            Behaviors.empty(), "app", ConfigFactory.load(ConfigFactory.parseString(all)));
    systems.add(system);
    List.of(actors).forEach(it -> system.systemActorOf(Behaviors.ignore(), it, Props.empty()));
    return system;
  }

  /** Answers every report with this standing, and keeps the reports that it hears. */
  private ActorSystem<?> older(String name, Standing standing) {
    ActorSystem<?> system = start(name, "", "raft-heartbeats", "the-cluster-needs-troupe-0.6");
    system.systemActorOf(
        Behaviors.<VersionReport>receiveMessage(
            report -> {
              heardByOlder.add(report.standing());
              if (report.asks()) {
                ActorRefResolver.get(system)
                    .resolveActorRef(report.from() + "/system/" + VersionExchange.NAME)
                    .tell(new VersionReport(system.address().toString(), standing, false));
              }
              return Behaviors.same();
            }),
        VersionExchange.NAME,
        Props.empty());
    return system;
  }

  private static ClusterVersion beside(ActorSystem<?> self, ActorSystem<?> other) {
    Map<String, String> voters = Map.of("other", other.address().toString());
    ClusterVersion version = ClusterVersion.get(self);
    version.include(() -> Roster.of("self", Role.FOUNDER, voters, voters));
    return version;
  }

  @Test
  void aHoldKeepsTheVersionUntilItIsReleasedAndARestartKeepsTheRise() {
    ActorSystem<?> n1 = start("n1", "");
    ActorSystem<?> held = start("n2", "troupe.hold-cluster-version = on");
    List.of(n1, held).forEach(TroupeJournal::get);
    beside(held, n1);
    ClusterVersion first = beside(n1, held);
    Await.until(first::isKnown);
    assertThat(first.refusal(7, "a feature"))
        .contains("a feature needs the cluster version 0.7, but that is still 0.6: other holds it");

    List.of(n1, held).forEach(ClusterVersionTest::stop);
    ActorSystem<?> again = start("n1", "");
    ActorSystem<?> released = start("n2", "");
    beside(released, again);
    ClusterVersion second = beside(again, released);
    Await.until(() -> second.current() == 7);

    stop(again);
    assertThat(ClusterVersion.get(start("n1", "")).current()).isEqualTo(7);
  }

  @Test
  void aVoterWaitsForTheMembersThatAreOlderOrHoldButForNoOthers() {
    ActorSystem<?> older = older("older", RISEN_TO_6);
    ActorSystem<?> held = start("held", "troupe.hold-cluster-version = on");
    ActorSystem<?> upgraded = start("upgraded", "");
    List.of(held, upgraded).forEach(ClusterVersion::get);
    Map<String, Long> members = new ConcurrentHashMap<>();
    List.of(older, held, upgraded, start("plain", ""))
        .forEach(member -> members.put(member.address().toString(), 1L));
    ActorSystem<?> before = start("voter", "");
    TroupeJournal.get(before); // an old folder, so that the voter founds no new cluster
    stop(before);
    ClusterVersion version = ClusterVersion.get(start("voter", ""));
    version.watchMembers(() -> Map.copyOf(members));
    version.include(() -> new Roster(Role.VOTER, Map.of(), Map.of()));

    Await.asserted(
        Await.LIMIT,
        () ->
            assertThat(version.whyBehind().orElseThrow().split(", ", -1))
                .containsExactlyInAnyOrder(
                    older.address() + " runs an older Troupe", held.address() + " holds it"));
    List.of(older, held).forEach(gone -> members.remove(gone.address().toString()));
    Await.until(() -> version.current() == 7);
  }

  @Test
  void afterTheRiseOnlyThisProgramGetsMessages() {
    ActorSystem<?> risen = start("n1", "");
    ClusterVersion version = ClusterVersion.get(risen);
    version.include(() -> new Roster(Role.FOUNDER, Map.of(), Map.of()));
    ActorSystem<?> older = older("n2", RISEN_TO_6);
    ActorSystem<?> newer = start("n3", "");
    var unused = ClusterVersion.get(newer);

    assertThat(heardAt(older, risen)).containsExactly("plain");
    assertThat(heardAt(newer, risen)).containsExactly("fenced", "plain");
    beside(risen, older);
    Await.until(() -> heardByOlder.stream().anyMatch(it -> it.floor() == 7)); // so that it ends
  }

  private static Queue<String> heardAt(ActorSystem<?> receiver, ActorSystem<?> sender) {
    Queue<String> heard = new ConcurrentLinkedQueue<>();
    receiver.systemActorOf(
        Behaviors.<String>receiveMessage(
            text -> {
              heard.add(text);
              return Behaviors.same();
            }),
        "member",
        Props.empty());
    String address = receiver.address().toString();
    ActorRefResolver resolver = ActorRefResolver.get(sender);
    resolver
        .resolveActorRef(ClusterVersion.get(sender).systemActorsAt(address) + "member")
        .tell("fenced");
    resolver.resolveActorRef(address + "/system/member").tell("plain");
    Await.until(() -> heard.contains("plain"));
    return heard;
  }

  @Test
  void aNodeWaitsForTheProgramBeforeAndAddressesNoEarlierOne() {
    ActorSystem<?> node = start("n1", "");
    ActorSystem<?> older = older("n2", RISEN_TO_6);
    ClusterVersion waits = beside(node, older);

    Await.until(waits::isKnown);
    assertThat(waits.whyEnded()).isEmpty();
    assertThat(waits.whyBehind()).contains("other runs an older Troupe");
    assertThat(heardAt(older, node)).containsExactly("fenced", "plain");
    assertThat(heardAt(start("n3", "", "raft-heartbeats"), node)).containsExactly("plain");
  }

  @Test
  void aNodeEndsBesideAClusterThatHasNotRisenAndSendsItNothing() {
    ActorSystem<?> node = start("n1", "");
    ActorSystem<?> held = older("n2", new Standing(5, 5, 5, 5, false, 0));
    assertThat(heardAt(held, node)).containsExactly("plain");

    for (ClusterVersion ends :
        List.of(beside(node, held), beside(start("n3", ""), start("n4", "", "raft-heartbeats")))) {
      Await.until(() -> ends.whyEnded().isPresent());
      assertThat(ends.whyEnded().orElseThrow()).contains("other runs an older", "Stop all nodes");
    }
    assertThat(heardByOlder).isNotEmpty().allMatch(it -> it.floor() < 6);
  }
}
