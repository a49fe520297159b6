package dev.troupe.mapreduce.registry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.kryo.KryoCodec;
import dev.troupe.mapreduce.MapReduceKryo;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.jobs.WordCount;
import dev.troupe.mapreduce.protocol.MapReduceEvent;
import dev.troupe.mapreduce.protocol.MapReduceEvent.JobAccepted;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.net.NetKryo;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AcceptedJobsTest {

  private static final KryoCodec CODEC = KryoCodec.of(new MapReduceKryo(), new NetKryo());
  private static final long CHUNK = 64 << 20;

  private static JobSpec spec(int reducers) {
    return JobBuilder.describe(
        new WordCount(),
        List.of("/in"),
        "/out",
        Map.of("job.reducers", "" + reducers),
        Optional.empty());
  }

  private static List<Split> chunks(int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> new Split("/in/crawl", i * CHUNK, (i + 1) * CHUNK, count * CHUNK))
        .toList();
  }

  @Test
  void packedSplitsComeBackAsTheyWere() {
    for (int seed = 1; seed <= 200; seed++) {
      Random random = new Random(seed);
      List<Split> splits = new ArrayList<>();
      long end = 0;
      for (int left = random.nextInt(30); left > 0; left--) {
        long start = random.nextBoolean() ? end : random.nextLong(1L << 50);
        end = start + random.nextLong(1L << 40);
        String path = List.of("/a", "list:/b", "/日本/\0", "").get(random.nextInt(4));
        splits.add(new Split(path, start, end, random.nextBoolean() ? end : Long.MAX_VALUE));
      }
      JobAccepted job = AcceptedJobs.of("job", spec(4), splits, 7);
      JobAccepted read = (JobAccepted) CODEC.fromBytes(CODEC.toBytes(job));
      assertThat(AcceptedJobs.splits(read)).as("seed %s", seed).isEqualTo(splits);
      assertThat(AcceptedJobs.mapTasks(read)).isEqualTo(splits.size());
    }
  }

  /** Journals hold these bytes. */
  @Test
  void splitsThatWerePackedOnceAreReadForEver() {
    byte[] packed =
        HexFormat.of().parseHex("00000002789c636060d6cfcc6340052c509a951126000024b00118");
    assertThat(AcceptedJobs.splits(new JobAccepted("job", spec(4), List.of(), 7, 3, packed, 0)))
        .containsExactly(new Split("/in", 0, 5, 9), new Split("/in", 5, 9, 9));
  }

  @Test
  void theSplitsOfThePapersJobFitIntoOneWrite() {
    assertThat(CODEC.toBytes(AcceptedJobs.of("job", spec(5_000), chunks(200_000), 7)))
        .hasSizeLessThan(20_000);

    Random random = new Random(1);
    List<Split> files = new ArrayList<>();
    for (int i = 0; i < 200_000; i++) {
      long length = random.nextLong(CHUNK);
      UUID name = new UUID(random.nextLong(), random.nextLong());
      files.add(new Split("/warehouse/events/dt=2026-12-01/part-" + name, 0, length, length));
    }
    JobAccepted job = AcceptedJobs.of("job", spec(5_000), files, 7);
    assertThat(AcceptedJobs.bytes(job))
        .isLessThan(AcceptedJobs.MAX_BYTES)
        .isGreaterThan(CODEC.toBytes(job).length - 1_000L);
  }

  @Test
  void aSecondJobOfThePapersSizeWaitsButASmallOneDoesNot() {
    JobAccepted large = AcceptedJobs.of("first", spec(4), chunks(200_000), 7);
    RegistryState state =
        new RegistryState(10).apply(large).apply(new MapReduceEvent.JobStarted("first", 0, null));
    assertThat(state.freeCoordinator(4, large)).isEmpty();
    assertThat(state.freeCoordinator(4, AcceptedJobs.of("b", spec(4), chunks(20_000), 7)))
        .hasValue(1);
  }
}
