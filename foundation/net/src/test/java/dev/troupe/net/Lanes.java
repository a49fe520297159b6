package dev.troupe.net;

import static dev.troupe.testing.TimeFactor.dilated;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.testing.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;

/** Lanes of one test, all in one actor system, and an inbox. */
final class Lanes implements AutoCloseable {

  static final byte[] NOTHING = {};
  static final Duration SOON = dilated(Duration.ofSeconds(60));

  private final ActorTestKit kit;
  private final List<DataLane> open = new ArrayList<>();
  private final TestProbe<Parcel> inbox;

  /** With these settings before those of the tests; HOCON. */
  Lanes(String settings) {
    Config tests = ConfigFactory.parseResources("application-test.conf");
    kit = ActorTestKit.create(ConfigFactory.parseString(settings).withFallback(tests));
    inbox = kit.createTestProbe(Parcel.class);
  }

  DataLane open(LaneSettings settings) {
    DataLane lane = DataLane.open(kit.system(), settings);
    open.add(lane);
    return lane;
  }

  DataLane server(String name) {
    return open(LaneSettings.server(name, "127.0.0.1", 0));
  }

  /** The inbox as an actor of this lane. */
  Address inboxOf(DataLane lane) {
    return lane.register("inbox", Parcel.class, inbox.ref());
  }

  <M> TestProbe<M> probe(Class<M> type) {
    return kit.createTestProbe(type);
  }

  static Parcel parcel(int number) {
    return new Parcel(number, NOTHING, new Address("", "", 0, ""));
  }

  /** What comes into the inbox next. */
  Parcel next() {
    return inbox.receiveMessage(SOON);
  }

  void awaitParcel(int number) {
    assertThat(next().number()).isEqualTo(number);
  }

  void await(Runnable assertion) {
    Await.asserted(SOON, assertion::run);
  }

  /** Does this every 100 ms, until it fails or the test is over. */
  void often(Runnable task) {
    kit.scheduler()
        .scheduleWithFixedDelay(
            Duration.ZERO, Duration.ofMillis(100), task, kit.system().executionContext());
  }

  @Override
  public void close() {
    open.forEach(DataLane::close);
    kit.shutdownTestKit();
  }
}
