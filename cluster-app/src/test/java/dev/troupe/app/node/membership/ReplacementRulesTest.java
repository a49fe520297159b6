package dev.troupe.app.node.membership;

import static dev.troupe.app.status.Statuses.address;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.app.node.membership.ReplacementRules.Change;
import dev.troupe.app.node.membership.ReplacementRules.Stage;
import dev.troupe.app.node.membership.ReplacementRules.Step;
import dev.troupe.app.status.Statuses;
import dev.troupe.cluster.voters.Handover.State;
import org.junit.jupiter.api.Test;

class ReplacementRulesTest {
  private static Step next(Statuses cluster, int old, int machine) {
    return new ReplacementRules("n" + old, address(machine))
        .next(cluster.view(), cluster.of(machine).map(it -> it), group -> true);
  }

  private static void assertStops(Step step, State state, String why) {
    assertThat(step.change()).isEqualTo(Change.NONE);
    assertThat(step.progress().state()).isEqualTo(state);
    assertThat(step.progress().words()).contains(why);
  }

  @Test
  void aDeadNodeLosesItsVoteBeforeTheSuccessorGetsOneAndThenTheDataMove() {
    Statuses dead = new Statuses(1, 2, 3).silent(1);
    assertStops(next(dead, 1, 4), State.WAITING, "no node answers at 10.0.0.4:7412");
    assertThat(next(dead.with(4), 1, 4).change()).isEqualTo(Change.REMOVE_OLD);
    assertThat(next(new Statuses(2, 3).formerly(1).with(4), 1, 4).change())
        .isEqualTo(Change.ADD_SUCCESSOR);
    assertThat(next(new Statuses(2, 3, 4).formerly(1), 1, 4).stage()).isEqualTo(Stage.DATA);
  }

  @Test
  void theDataWaitForEveryGroupOfARoleThatTheSuccessorHas() {
    Statuses cluster = new Statuses(2, 3, 4).formerly(1);
    var voters = cluster.service(2, "zookeeper").put("term", 1).putObject("voters").put("n1", "");
    assertStops(next(cluster, 1, 4), State.MOVING, "zookeeper");
    voters.removeAll().put("n2", "");
    assertThat(next(cluster, 1, 4).stage()).isEqualTo(Stage.DATA);
    cluster.service(4, "zookeeper");
    assertStops(next(cluster, 1, 4), State.MOVING, "zookeeper");
    voters.put("n4", "");
    assertThat(next(cluster, 1, 4).stage()).isEqualTo(Stage.DATA);
  }

  @Test
  void aLiveNodeKeepsItsVoteUntilTheSuccessorTakesItAndWhileTheMajorityNeedsIt() {
    assertThat(next(new Statuses(1, 2, 3).with(4), 1, 4).change()).isEqualTo(Change.SWAP);
    assertStops(next(new Statuses(1, 2, 3).with(4).silent(3), 1, 4), State.WAITING, "n3 is away");
  }

  @Test
  void aNewDiskChangesNoMember() {
    Statuses cluster = new Statuses(1, 2, 3);
    cluster.store(1).put("role", "learner");
    assertStops(next(cluster, 1, 1), State.MOVING, "n1 catches up");
    assertThat(next(new Statuses(1, 2, 3), 1, 1).stage()).isEqualTo(Stage.DATA);
  }

  @Test
  void aWrongNameOrHostChangesNothing() {
    Statuses dead = new Statuses(1, 2, 3).silent(1).with(4).with(7, 7, 8, 9);
    assertStops(next(dead, 6, 4), State.REFUSED, "n6 is none of the voters");
    assertStops(next(dead, 1, 3), State.REFUSED, "the address of the voter n3");
    assertStops(next(dead, 1, 7), State.REFUSED, "n7, cannot succeed n1");
    dead.of(4).orElseThrow().put("name", "n1");
    assertStops(next(dead, 1, 4), State.REFUSED, "n1, cannot succeed n1");
  }

  @Test
  void aSuccessorThatWasAddedFirstIsTakenAsItIs() {
    assertThat(next(new Statuses(1, 2, 3, 4).silent(1), 1, 4).change())
        .isEqualTo(Change.REMOVE_OLD);
  }
}
