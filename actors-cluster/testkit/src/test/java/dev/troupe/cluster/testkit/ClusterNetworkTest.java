package dev.troupe.cluster.testkit;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.Directory;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.DataLane;
import dev.troupe.net.Fenced;
import dev.troupe.net.LaneSettings;
import dev.troupe.testing.Await;
import dev.troupe.testkit.process.FreePorts;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** n1 and n2 send on the remoting, n3 sends on the lane, and w1 is as a node of release 0.2. */
@Timeout(180)
@Tag("cluster")
class ClusterNetworkTest {
  private static final String INBOX = "inbox";
  private static final int OLD_PORT = FreePorts.find(1).get(0);

  @RegisterExtension
  static final TroupeCluster CLUSTER =
      TroupeCluster.ofVoters(3)
          .workers(1)
          .config(Parcel.SETTING)
          .config("pekko.remote.artery.advanced.maximum-frame-size = 256 KiB")
          .config("pekko.actor.testkit.typed.single-expect-default = 60s")
          .configOfNode(ClusterNetworkTest::settings);

  private static String settings(String node) {
    return switch (node) {
      case "n2" -> "troupe.net.connect-within = 1s";
      case "n3" -> "troupe.net.between-members = lane";
      case "w1" ->
          "pekko.cluster.roles = [\"%s\"]"
              .formatted(Directory.laneRole("w1", "127.0.0.1", OLD_PORT));
      default -> "";
    };
  }

  @BeforeAll
  static void meet() {
    CLUSTER.names().subList(0, 3).stream()
        .map(name -> node(name).directory())
        .toList()
        .forEach(ClusterNetworkTest::awaitAll);
  }

  private static void awaitAll(Directory directory) {
    CompletableFuture<Void> all = new CompletableFuture<>();
    directory.subscribe(
        nodes -> {
          if (nodes.size() == 4) {
            all.complete(null);
          }
        });
    assertThat(all).succeedsWithin(ofSeconds(60));
  }

  @AfterEach
  void heal() {
    CLUSTER.heal();
  }

  private static ClusterNode node(String name) {
    return CLUSTER.on(name, ClusterNode::get);
  }

  private static TestProbe<Parcel> inbox(String name) {
    TestProbe<Parcel> inbox = TestProbe.create(CLUSTER.system(name));
    node(name).network().register(INBOX, Parcel.class, inbox.ref());
    return inbox;
  }

  private static void send(String from, String to, KryoMessage message) {
    node(from).network().send(node(to).address(INBOX), message);
  }

  private static String path(String from, Address to, KryoMessage message) {
    TestProbe<Parcel> inbox = inbox(to.node());
    ClusterNode there = node(to.node());
    long lane = there.lane().counters().messagesIn();
    long remoting = there.remotingCounters().messagesIn();
    node(from).network().send(to, message);
    inbox.receiveMessage();
    return "lane".repeat((int) (there.lane().counters().messagesIn() - lane))
        + "remoting".repeat((int) (there.remotingCounters().messagesIn() - remoting));
  }

  @Test
  void onlyBulkTakesTheLaneBetweenMembers() {
    Address n2 = node("n2").address(INBOX);
    assertThat(path("n1", n2, Parcel.note(1))).isEqualTo("remoting");
    assertThat(path("n1", n2, Parcel.bulk(2))).isEqualTo("lane");
    assertThat(path("n1", n2, new Fenced("a", 1, Parcel.note(3)))).isEqualTo("remoting");
    assertThat(path("n1", n2, new Fenced("a", 1, Parcel.bulk(4)))).isEqualTo("lane");
  }

  @Test
  void aNodeThatIsSetToTheLaneStillReceivesBothWays() {
    assertThat(path("n3", node("n1").address(INBOX), Parcel.note(1))).isEqualTo("lane");
    assertThat(path("n1", node("n3").address(INBOX), Parcel.note(2))).isEqualTo("remoting");
  }

  @Test
  void anAddressWithAnOutdatedPortReachesAMember() {
    Address outdated = new Address("n2", "127.0.0.1", node("n3").lane().port(), INBOX);
    assertThat(path("n1", outdated, Parcel.note(1))).isEqualTo("remoting");
    assertThat(path("n1", outdated, Parcel.bulk(2))).isEqualTo("lane");
    assertThat(path("n3", outdated, Parcel.note(3))).isEqualTo("lane");
  }

  @Test
  void aMemberOfTheEarlierReleaseAndAnOutsiderSpeakOnTheLane() {
    var system = CLUSTER.system("w1");
    for (LaneSettings other :
        new LaneSettings[] {
          LaneSettings.server("w1", "127.0.0.1", OLD_PORT), LaneSettings.client("outsider")
        }) {
      try (DataLane lane = DataLane.open(system, other)) {
        TestProbe<Parcel> there = TestProbe.create(system);
        Address address = lane.register(INBOX, Parcel.class, there.ref());
        TestProbe<Parcel> here = inbox("n1");
        lane.send(node("n1").address(INBOX), Parcel.note(1));
        assertThat(here.receiveMessage().number()).isEqualTo(1);
        node("n1").network().send(address, Parcel.note(2));
        assertThat(there.receiveMessage().number()).isEqualTo(2);
      }
    }
  }

  @Test
  void aTokenSeenOnOnePathFencesTheOther() {
    TestProbe<Parcel> inbox = inbox("n2");
    send("n1", "n2", new Fenced("b", 2, Parcel.bulk(1)));
    assertThat(inbox.receiveMessage().number()).isEqualTo(1);
    long dropped = node("n2").remotingCounters().dropped();

    send("n1", "n2", new Fenced("b", 1, Parcel.note(2)));
    send("n1", "n2", node("n1").address("of another type"));
    send("n1", "n2", new Fenced("b", 3, Parcel.note(3)));
    assertThat(inbox.receiveMessage().number()).isEqualTo(3);
    assertThat(node("n2").remotingCounters().dropped()).isEqualTo(dropped + 2);

    send("n1", "n2", new Fenced("b", 2, Parcel.bulk(4)));
    send("n1", "n2", Parcel.bulk(5));
    assertThat(inbox.receiveMessage().number()).isEqualTo(5);
  }

  @Test
  void aMessageMayBeLargerThanArterysFrameButNotThanTheLanesLimit() {
    TestProbe<Parcel> inbox = inbox("n2");
    byte[] content = new byte[2_000_000];
    new Random(1).nextBytes(content);
    long dropped = node("n1").remotingCounters().dropped();

    send("n1", "n2", new Parcel(1, new byte[3_000_000], false));
    send("n1", "n2", new Parcel(2, content, false));

    assertThat(inbox.receiveMessage().content()).isEqualTo(content);
    assertThat(node("n1").remotingCounters().dropped()).isEqualTo(dropped + 1);
  }

  @Test
  void whatWaitsForASilentMemberIsGivenUpAndTheLinkOutlastsIt() {
    TestProbe<Parcel> inbox = inbox("n1");
    long dropped = node("n2").remotingCounters().dropped();
    CLUSTER.cut("n1", "n2");
    send("n2", "n1", new Parcel(1, new byte[2_000_000], false));
    Await.asserted(
        Await.LIMIT,
        () -> assertThat(node("n2").remotingCounters().dropped()).isEqualTo(dropped + 1));
    Await.asserted(
        Await.LIMIT, () -> assertThat(node("n2").remotingCounters().waitingBytes()).isZero());

    CLUSTER.heal();
    // Until the newest note has come, so that none is left for the inbox of the next test.
    List<Integer> received = new ArrayList<>();
    AtomicInteger newest = new AtomicInteger(1);
    Await.success(
        Await.LIMIT,
        () -> {
          send("n2", "n1", Parcel.note(newest.incrementAndGet()));
          do {
            received.add(inbox.receiveMessage(ofSeconds(1)).number());
          } while (!received.contains(newest.get()));
          return received;
        });
    assertThat(received).doesNotContain(1);
  }

  @Test
  void aBurstFarBeyondArterysQueueArrivesWholeAndInOrder() {
    TestProbe<Parcel> inbox = inbox("n2");
    for (int number = 0; number < 50_000; number++) {
      send("n1", "n2", Parcel.note(number));
    }
    for (int number = 0; number < 50_000; number++) {
      assertThat(inbox.receiveMessage().number()).isEqualTo(number);
    }
  }
}
