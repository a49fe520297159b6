package dev.troupe.mapreduce.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.kryo.KryoCodec;
import dev.troupe.mapreduce.MapReduceKryo;
import dev.troupe.mapreduce.protocol.JobSnapshot;
import dev.troupe.mapreduce.protocol.MapReduceEvent.CoordinatorBegan;
import dev.troupe.mapreduce.protocol.MapReduceEvent.MapFinished;
import dev.troupe.mapreduce.protocol.MapReduceEvent.MapsLost;
import dev.troupe.mapreduce.protocol.MapReduceEvent.ReduceFinished;
import dev.troupe.mapreduce.task.Counters;
import dev.troupe.mapreduce.task.TaskId;
import dev.troupe.net.Address;
import dev.troupe.net.NetKryo;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class StateTest {

  private static final KryoCodec CODEC = KryoCodec.of(new MapReduceKryo(), new NetKryo());

  private static State begun() {
    return new State().apply(new CoordinatorBegan("job"));
  }

  private static SortedMap<String, Long> one(String counter) {
    return new TreeMap<>(Map.of(counter, 1L));
  }

  private static MapFinished done(int map, int attempt, String counter) {
    Address worker = new Address("n" + map % 2_000, "node.example.com", 7413, "mapreduce-worker");
    return new MapFinished(map, attempt, worker, new long[0], one(counter));
  }

  private static State restored(State state) {
    return State.of((JobSnapshot) CODEC.fromBytes(CODEC.toBytes(state.toSnapshot())));
  }

  @Test
  void eachTaskCountsOnceThroughLossesAndSnapshots() {
    State state = begun();
    state.apply(done(0, 0, "records")).apply(done(1, 0, "records")).apply(new MapsLost(List.of(1)));
    state.apply(new ReduceFinished(0, one("keys")));
    state = restored(state);
    assertThat(state.isDone(TaskId.map(1))).isFalse();

    state.apply(done(1, 10_000, "records")).apply(new ReduceFinished(0, one("keys")));
    state = restored(state);
    assertThat(state.counters()).isEqualTo(Map.of("records", 2L, "keys", 1L));
    assertThat(state.maps().get(1).attempt()).isEqualTo(10_000);
    assertThat(state.maps().get(1).worker().node()).isEqualTo("n1");
    assertThat(state.isDone(TaskId.reduce(0))).isTrue();
  }

  @Test
  void theSnapshotOfThePapersJobIsUnderTwoMegabytes() {
    State state = begun();
    for (int map = 0; map < 200_000; map++) {
      state.apply(done(map, 0, "map input records"));
    }
    for (int reduce = 0; reduce < 5_000; reduce++) {
      state.apply(new ReduceFinished(reduce, one("reduce output records")));
    }
    assertThat(CODEC.toBytes(state.toSnapshot())).hasSizeLessThan(2_000_000);
  }

  @Test
  void countersOfEverNewNamesStillFitIntoAMessage() {
    State state = begun();
    for (int map = 0; map < 30_000; map++) {
      state.apply(done(map, 0, "x".repeat(100) + map));
    }
    assertThat(CODEC.toBytes(state.counters())).hasSizeLessThan(256 << 10);
    assertThat(state.counters().get(State.LEFT_OUT))
        .isEqualTo(30_000 - (state.counters().size() - 1));

    state.apply(done(30_000, 0, Counters.SKIPPED_RECORDS));
    state = restored(state).apply(new ReduceFinished(0, one(Counters.REDUCE_OUTPUT_RECORDS)));
    assertThat(state.counters())
        .as("the engine's own, which come late")
        .containsEntry(Counters.SKIPPED_RECORDS, 1L)
        .containsEntry(Counters.REDUCE_OUTPUT_RECORDS, 1L);
  }
}
