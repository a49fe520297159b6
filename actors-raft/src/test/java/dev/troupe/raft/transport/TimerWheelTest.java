package dev.troupe.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.raft.ClientWorld;
import dev.troupe.raft.protocol.MemberProtocol;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The timers of a node's members as one, by a clock that is set by hand. */
class TimerWheelTest {

  private static final Duration HEARTBEAT = Duration.ofMillis(100);

  private final ClientWorld world = new ClientWorld(""); // its clock
  private final TimerWheel wheel = new TimerWheel(world, HEARTBEAT);
  private final AtomicInteger begun = new AtomicInteger();

  @BeforeEach
  void begin() {
    wheel.begin();
  }

  private Runnable add(TestInbox<MemberProtocol.Command> leader) {
    return wheel.add(
        leader.getRef(), MemberProtocol.Timeout.HEARTBEAT, HEARTBEAT, begun::incrementAndGet);
  }

  private void add(TestInbox<MemberProtocol.Command> follower, Duration after) {
    wheel.add(follower.getRef(), MemberProtocol.Timeout.SILENCE, after, () -> {});
  }

  private boolean after(long millis) {
    world.millis += millis;
    return wheel.turn();
  }

  private static int told(TestInbox<MemberProtocol.Command> leader) {
    return leader.getAllReceived().size();
  }

  @Test
  void aLeaderIsToldOnceAHeartbeatIntervalLater() {
    TestInbox<MemberProtocol.Command> leader = TestInbox.create();
    add(leader);
    for (int i = 0; i < 9; i++) {
      after(10);
      assertThat(leader.hasMessages()).isFalse();
    }
    after(10);
    assertThat(leader.getAllReceived()).containsExactly(MemberProtocol.Timeout.HEARTBEAT);
    after(1_000);
    assertThat(leader.hasMessages()).isFalse();
  }

  @Test
  void itKeepsTimeThoughItIsTurnedSeldomAndUnevenly() {
    TestInbox<MemberProtocol.Command> leader = TestInbox.create();
    int beats = 0;
    add(leader);
    for (int i = 0; i < 1_000; i++) {
      after(i % 2 == 0 ? 3 : 19); // 11 s in all
      if (told(leader) == 1) {
        beats++;
        add(leader);
      }
    }
    assertThat(beats).isBetween(90, 110);
  }

  @Test
  void eachHasItsOwnPlaceInTime() {
    TestInbox<MemberProtocol.Command> first = TestInbox.create();
    TestInbox<MemberProtocol.Command> second = TestInbox.create();
    add(first);
    after(40);
    add(second);
    after(60);
    assertThat(told(first)).isEqualTo(1);
    assertThat(told(second)).isZero();
    after(40);
    assertThat(told(second)).isEqualTo(1);
  }

  @Test
  void whoHasTakenItBackIsNotTold() {
    TestInbox<MemberProtocol.Command> leader = TestInbox.create();
    add(leader).run();
    after(200);
    assertThat(leader.hasMessages()).isFalse();
  }

  @Test
  void afterItWasHeldUpNobodyIsToldTwice() {
    TestInbox<MemberProtocol.Command> leader = TestInbox.create();
    add(leader);
    after(5_000);
    assertThat(told(leader)).isEqualTo(1);
    add(leader);
    after(0);
    after(90);
    assertThat(told(leader)).isZero();
    after(10);
    assertThat(told(leader)).isEqualTo(1);
  }

  @Test
  void whoAsksWhileItIsHeldUpWaitsForAsLong() {
    TestInbox<MemberProtocol.Command> leader = TestInbox.create();
    TestInbox<MemberProtocol.Command> follower = TestInbox.create();
    add(leader);
    world.millis += 700; // a garbage collection
    add(follower, Duration.ofMillis(100));
    after(0);
    assertThat(told(leader)).isEqualTo(1);
    assertThat(told(follower)).isZero();
    after(90);
    assertThat(told(follower)).isZero();
    after(10);
    assertThat(told(follower)).isEqualTo(1);
  }

  @Test
  void whatItStoodStillDoesNotCount() {
    TimerWheel fresh = new TimerWheel(world, HEARTBEAT);
    TestInbox<MemberProtocol.Command> leader = TestInbox.create();
    world.millis += 100_000;
    fresh.add(leader.getRef(), MemberProtocol.Timeout.HEARTBEAT, HEARTBEAT, () -> {});
    fresh.begin();
    world.millis += 100;
    fresh.turn();
    assertThat(told(leader)).isEqualTo(1);
  }

  @Test
  void itStandsStillOnlyWhenNobodyHasWaitedForAWhile() {
    TestInbox<MemberProtocol.Command> leader = TestInbox.create();
    add(leader);
    assertThat(begun).hasValue(1);
    for (int i = 0; i < 20; i++) {
      assertThat(after(100)).isTrue();
      told(leader);
      add(leader);
    }
    boolean turning = true;
    for (int i = 0; i < 40; i++) {
      turning = after(10);
    }
    assertThat(turning).isFalse();
    world.millis += 100_000; // and stands still
    begun.set(0);
    told(leader);
    add(leader);
    assertThat(begun).as("to be set going").hasValue(1);
    wheel.begin();
    assertThat(after(90)).isTrue();
    assertThat(told(leader)).isZero();
    after(10);
    assertThat(told(leader)).isEqualTo(1);
  }

  @Test
  void whoWaitsForLongerThanARoundIsPassedBy() {
    TestInbox<MemberProtocol.Command> follower = TestInbox.create();
    add(follower, Duration.ofMillis(4_500));
    for (int i = 0; i < 449; i++) {
      after(10);
      assertThat(follower.hasMessages()).isFalse();
    }
    after(10);
    assertThat(follower.getAllReceived()).containsExactly(MemberProtocol.Timeout.SILENCE);
  }

  @Test
  void afterItWasHeldUpAllAreToldWhoseTimeHasPassed() {
    TestInbox<MemberProtocol.Command> soon = TestInbox.create();
    TestInbox<MemberProtocol.Command> late = TestInbox.create();
    TestInbox<MemberProtocol.Command> later = TestInbox.create();
    add(soon, Duration.ofMillis(1));
    add(late, Duration.ofMillis(4_500));
    add(later, Duration.ofMillis(5_010));
    after(5_000);
    assertThat(told(soon)).isEqualTo(1);
    assertThat(told(late)).isEqualTo(1);
    assertThat(told(later)).isZero();
    after(10);
    assertThat(told(later)).isEqualTo(1);
  }
}
