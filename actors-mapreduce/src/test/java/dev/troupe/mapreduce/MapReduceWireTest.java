package dev.troupe.mapreduce;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.kryo.KryoCodec;
import dev.troupe.kryo.KryoTables;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.jobs.WordCount;
import dev.troupe.mapreduce.migration.CoordinatorSnapshot;
import dev.troupe.mapreduce.protocol.JobSnapshot;
import dev.troupe.mapreduce.protocol.MapReduceEvent;
import dev.troupe.mapreduce.protocol.RegisteredJob;
import dev.troupe.mapreduce.protocol.RegistrySnapshot;
import dev.troupe.mapreduce.protocol.TaskTrouble;
import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.TaskId;
import dev.troupe.net.Address;
import dev.troupe.net.NetKryo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * What registry and coordinators have on disk is read for ever: the numbers of classes stand in
 * {@code src/test/resources/wire/ids}, the bytes of the first version of what they journal in
 * {@code wire/v1}. {@code -Dmapreduce.rewrite-wire=true} writes both anew.
 */
class MapReduceWireTest {

  private static final Path WIRE = Path.of("src/test/resources/wire");
  private static final KryoCodec CODEC = KryoCodec.of(new MapReduceKryo(), new NetKryo());

  private static Map<String, Object> samples() {
    JobSpec spec =
        JobBuilder.describe(
                new WordCount(), List.of("/in"), "/out", Map.of(), Optional.of("/x.jar"))
            .withParameters(Map.of("a", "b"));
    var accepted =
        new MapReduceEvent.JobAccepted(
            "job", spec, List.of(new Split("/in", 0, 5, 9)), 7, 0, null, 0);
    TreeMap<String, Long> counters = new TreeMap<>(Map.of("records", 3L));
    JobStatus status =
        new JobStatus(
            "job",
            "word count",
            "/out",
            JobPhase.DONE,
            new TaskCount(1, 0, 1, 1),
            new TaskCount(4, 0, 4, 1),
            3,
            1,
            counters,
            "",
            7,
            9);
    var map =
        new MapReduceEvent.MapFinished(
            0, 10_000, new Address("n1", "host", 1, "worker"), new long[] {1, 0, 2}, counters);
    var reduce = new MapReduceEvent.ReduceFinished(2, counters);
    Fault fault = new Fault(Fault.Kind.USER_CODE, "it throws", "at X.map", 5, -1);
    var end = new MapReduceEvent.JobFinished("", 9);
    TaskTrouble trouble = new TaskTrouble(TaskId.map(0), List.of(0, 1), -1, List.of(5L));
    Map<String, Object> samples = new LinkedHashMap<>();
    samples.put("accepted", accepted);
    samples.put("started", new MapReduceEvent.JobStarted("job", 2, null));
    samples.put("killed", new MapReduceEvent.JobKilled("job"));
    samples.put("ended", new MapReduceEvent.JobEnded("job", status));
    samples.put(
        "registry",
        new RegistrySnapshot(
            List.of(new RegisteredJob(accepted, 2, false)),
            List.of(status),
            Map.of(),
            List.of(),
            Map.of(),
            Map.of()));
    samples.put("began", new MapReduceEvent.CoordinatorBegan("job"));
    samples.put("map", map);
    samples.put("lost", new MapReduceEvent.MapsLost(List.of(0, 4)));
    samples.put("reduce", reduce);
    samples.put("failed", new MapReduceEvent.AttemptFailed(TaskId.map(0), 1, fault));
    samples.put("finished", end);
    samples.put(
        "coordinator",
        new CoordinatorSnapshot(
            "job", 1, List.of(map), List.of(map), List.of(reduce), List.of(trouble), 2, end));
    var there = new JobSnapshot.MapsOn(map.worker(), new int[] {0, 4}, new int[] {10_000, 1});
    samples.put(
        "job",
        new JobSnapshot(
            "job",
            1,
            List.of(there),
            List.of(there),
            List.of(2),
            counters,
            List.of(trouble),
            2,
            end));
    return samples;
  }

  private static List<String> ids() {
    MapReduceKryo module = new MapReduceKryo();
    return KryoTables.lines(
        CODEC.rows().stream()
            .filter(row -> row.id() >= module.firstId() && row.id() <= module.lastId())
            .toList());
  }

  private static List<String> bytes() {
    return samples().entrySet().stream()
        .map(each -> each.getKey() + " " + HexFormat.of().formatHex(CODEC.toBytes(each.getValue())))
        .toList();
  }

  @Test
  void whatWasWrittenOnceIsReadForEver() throws IOException {
    if (Boolean.getBoolean("mapreduce.rewrite-wire")) {
      Files.createDirectories(WIRE);
      Files.write(WIRE.resolve("ids"), ids());
      Files.write(WIRE.resolve("v1"), bytes());
    }
    assertThat(ids()).containsAll(Files.readAllLines(WIRE.resolve("ids")));
    assertThat(ids()).as("retired").noneMatch(line -> line.matches("(406|418|420|421|422) .*"));
    Map<String, Object> samples = samples();
    List<String> lines = Files.readAllLines(WIRE.resolve("v1"));
    assertThat(lines).hasSize(samples.size());
    for (String line : lines) {
      int space = line.indexOf(' ');
      Object read = CODEC.fromBytes(HexFormat.of().parseHex(line.substring(space + 1)));
      assertThat(read).usingRecursiveComparison().isEqualTo(samples.get(line.substring(0, space)));
    }
  }
}
