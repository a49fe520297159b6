package dev.troupe.mapreduce.task.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.jobs.Sum;
import dev.troupe.mapreduce.task.LocalRunner;
import dev.troupe.mapreduce.task.Split;
import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Appended records as the input of a job. */
class RecordsSplitTest {

  @TempDir Path folder;

  public static final class Count implements Job, Mapper<Long, byte[], String, Long> {
    @Override
    public void define(JobBuilder job) {
      job.input(InputKind.RECORDS).mapper(Count.class).reducer(Sum.class);
    }

    @Override
    public void map(Long number, byte[] record, Context<String, Long> context) {
      context.emit("records", 1L);
    }
  }

  private JobSpec job() {
    return JobBuilder.describe(
        new Count(),
        List.of(folder.toString()),
        folder.resolve("out").toString(),
        Map.of("job.split-bytes", "5000"),
        Optional.empty());
  }

  @Test
  void eachChunkIsASplitHoweverShort() {
    assertThat(Inputs.splits(job(), "/log", 201, 100))
        .extracting(Split::start)
        .containsExactly(0L, 100L, 200L);
  }

  @Test
  void aLocalRunIsRefused() {
    assertThatThrownBy(() -> LocalRunner.run(job(), Count.class.getClassLoader()))
        .hasMessageContaining("in GFS only");
  }

  @Test
  void aRecordOverTheLimitIsRefusedOrSkipped() {
    assertThatThrownBy(() -> reader(new BadInput("/log", false)).next())
        .hasMessageContainingAll("/log, at byte 100", "record 0", "record.max-bytes");
    BadInput lenient = new BadInput("/log", true);
    FramesReader reader = reader(lenient);
    assertThat(reader.next()).isTrue();
    assertThat(reader.key()).isEqualTo(1);
    assertThat(reader.value()).containsExactly(9);
    assertThat(reader.next()).isFalse();
    assertThat(lenient.skipped()).isEqualTo(1);
  }

  private static FramesReader reader(BadInput bad) {
    byte[] frames = {0, 0, 0, 2, 7, 8, 0, 0, 0, 1, 9};
    return new FramesReader(
        new ByteArrayInputStream(frames), new Split("/log", 100, 200, 200), 1, bad);
  }
}
