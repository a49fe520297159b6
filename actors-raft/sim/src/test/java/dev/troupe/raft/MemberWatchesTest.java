package dev.troupe.raft;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.raft.log.Entries;
import dev.troupe.raft.log.Entry;
import dev.troupe.raft.protocol.RaftMessage.AppendEntries;
import dev.troupe.raft.protocol.RaftMessage.ReadIndex;
import dev.troupe.raft.protocol.RaftMessage.ReadIndexReply;
import dev.troupe.testkit.sim.SimFailure;
import dev.troupe.testkit.sim.SimNode;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What goes wrong in a member fails the run at once, though no client would notice. */
class MemberWatchesTest {

  private final List<ReadIndex> questions = new ArrayList<>();
  private String deaf = "nobody";
  private RaftWorld world;
  private SimNode leader;
  private SimNode follower;

  @BeforeEach
  void elect() {
    world =
        new RaftWorld(
            1,
            3,
            new WorldParts() {
              @Override
              public String settings() {
                return "troupe.raft.read.at = member";
              }

              @Override
              public boolean carries(String from, String to, Object message) {
                if (message instanceof ReadIndex question) {
                  questions.add(question);
                }
                return !to.equals(deaf);
              }
            });
    world.watchMembers();
    world.sim.runFor(ofSeconds(5));
    leader = world.sim.node(world.properties.lastLeader());
    follower = world.sim.node(leader.name().equals("n1") ? "n2" : "n1");
    write();
    world.sim.runFor(ofSeconds(1));
  }

  @AfterEach
  void close() {
    world.close();
  }

  private void write() {
    SimCall call = world.append(leader, "written");
    world.sim.runUntil(() -> call.reply != null, ofSeconds(5));
  }

  private long term() {
    return world.properties.states().get(leader.name()).term();
  }

  @Test
  @Tag("slow")
  void anAssertionThatTheSupervisorWouldHideIsFound() {
    Entries conflicting = Entries.of(List.of(Entry.tick(term() + 1, 0)));
    follower.tell(new AppendEntries(leader.name(), term() + 1, 0, 0, conflicting, 0, 0));
    assertThatThrownBy(() -> world.sim.runFor(ofMillis(1)))
        .isInstanceOf(SimFailure.class)
        .hasMessageStartingWith("only its disk makes a member fail")
        .hasMessageContaining("would cut committed entries");
  }

  @Test
  void aFailingDiskIsNoFinding() {
    follower.disk().failNext(1);
    write();
    world.finish("written");
    assertThat(world.exercised().diskFailures()).isPositive();
  }

  @Test
  void aStaleStateIsFoundByAReadOfAKeyThatNobodyWrites() {
    deaf = follower.name();
    write();
    world.read(follower, "never written");
    world.sim.runUntil(() -> !questions.isEmpty(), ofMillis(100));
    follower.tell(new ReadIndexReply(leader.name(), term(), questions.get(0).number(), 1));
    assertThatThrownBy(() -> world.sim.runFor(ofMillis(1)))
        .isInstanceOf(SimFailure.class)
        .hasMessageStartingWith("reads see what is committed");
  }
}
