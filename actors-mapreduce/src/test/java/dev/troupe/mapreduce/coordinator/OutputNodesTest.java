package dev.troupe.mapreduce.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.protocol.MapReduceActors;
import dev.troupe.mapreduce.protocol.MapReduceMessage.OutputNode;
import dev.troupe.mapreduce.protocol.MapReduceMessage.OutputsAt;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.TaskId;
import dev.troupe.net.Address;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class OutputNodesTest {

  private static final AttemptId REDUCE = new AttemptId("job", TaskId.reduce(0), 0);

  private static Address worker(int number) {
    return new Address("n" + number, "", 0, MapReduceActors.WORKER);
  }

  @Test
  void manyMapTasksAreAFewRoundsOfNews() {
    OutputNodes nodes = new OutputNodes(80_000, 0);
    Set<Long> rounds = new TreeSet<>();
    for (int map = 0; map < 80_000; map++) {
      nodes.add(worker(map % 3));
      rounds.add(nodes.announced());
    }
    assertThat(rounds).hasSize(1 + OutputNodes.ROUNDS);
    assertThat(nodes.after(0, REDUCE).nodes()).hasSize(3);
  }

  @Test
  void manyNodesComeInPagesOfWhichOnlyTheLastSaysAll() {
    OutputNodes nodes = new OutputNodes(1_500, 0);
    for (int node = 0; node < 1_500; node++) {
      nodes.add(worker(node));
    }
    OutputsAt first = nodes.after(0, REDUCE);
    OutputsAt second = nodes.after(first.version(), REDUCE);
    assertThat(first.all()).isFalse();
    assertThat(second.all()).isTrue();
    assertThat(first.nodes().size() + second.nodes().size()).isEqualTo(1_500);
    assertThat(nodes.isKnown("n1499", first.version())).isFalse();
  }

  @Test
  void aCoordinatorThatBeginsAgainHasNewsForEveryReduceTask() {
    OutputNodes before = new OutputNodes(2, 0);
    before.add(worker(1));
    before.add(worker(2));
    OutputNodes again = new OutputNodes(2, 1);
    again.add(worker(2));
    assertThat(again.after(before.announced(), REDUCE).nodes()).hasSize(1);
  }

  @Test
  void aNodeThatHasLostAllItsOutputIsNews() {
    OutputNodes nodes = new OutputNodes(2, 0);
    nodes.add(worker(1));
    nodes.add(worker(2));
    long known = nodes.announced();
    nodes.remove(worker(1));
    OutputsAt news = nodes.after(known, REDUCE);
    assertThat(news.all()).isFalse();
    assertThat(news.nodes()).extracting(OutputNode::maps).containsExactly(0);
  }
}
