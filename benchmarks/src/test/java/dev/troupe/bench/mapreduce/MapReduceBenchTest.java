package dev.troupe.bench.mapreduce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.troupe.bench.mapreduce.Method.Figure;
import dev.troupe.bench.profile.Profiler;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.jobs.Sort;
import dev.troupe.mapreduce.task.LocalRunner;
import dev.troupe.mapreduce.task.TaskFailure;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The hand-written thread beside the engine of MapReduce in one thread, on short inputs. */
@Tag("slow")
class MapReduceBenchTest {

  private static final int BYTES = 60_000;

  private static Path jobs;

  @TempDir private Path folder;
  private final List<String> progress = new ArrayList<>();
  private final List<String> partial = new ArrayList<>();

  @BeforeAll
  static void compileJobs(@TempDir Path shared) throws IOException {
    jobs = JobSources.jar(shared.resolve("jar"));
  }

  private JobTimes measure(int runs, String stray) throws Exception {
    return measure(new Method(Set.of(Figure.RESTED), true, runs, runs), stray, "data");
  }

  private JobTimes measure(Method method, String stray, String inputs) throws Exception {
    MapReducePlan plan =
        new MapReducePlan(
            List.of(JobKind.WORD_COUNT, JobKind.SORT),
            BYTES,
            0,
            0,
            method,
            folder.resolve(inputs),
            folder.resolve("data"));
    JobSystem ours = new InThisThread(jobs, stray);
    return new MapReduceBench(
            plan, List.of(ours, new OneThread(BYTES)), Profiler.NONE, progress::add)
        .run(times -> partial.add(times.table() + times.summary()));
  }

  @Test
  void theThreadHasTheResultsOfTheRealJobs() throws Exception {
    JobTimes times = measure(2, "");
    assertThat(times.summary()).containsOnlyKeys("word count", "sort");
    assertThat(times.summary().get("sort").toString()).contains("ratio=", "seconds=");
    assertThat(times.samples()).hasSize(2 * 2 * 2);
    assertThat(times.table()).hasLineCount(5).contains("ratio of troupe");
    assertThat(folder.resolve("data")).doesNotExist();
  }

  @Test
  void aSeriesIsToldAsItComesAndKeptInputsServeTheNextCall() throws Exception {
    JobTimes times = measure(new Method(Set.of(Figure.STEADY), true, 1, 1), "", "kept");
    assertThat(times.table()).contains("first s", "* still getting faster");
    assertThat(times.summary().get("sort").toString()).contains("steadySeconds=", "level=false");
    assertThat(partial).hasSize(2 * 2);
    assertThat(partial.get(0)).contains("word count").doesNotContain("sort", OneThread.NAME);
    assertThat(progress).anyMatch(line -> line.startsWith("generating"));

    progress.clear();
    Method first = new Method(Set.of(Figure.FIRST), true, 1, 1);
    assertThatIllegalStateException()
        .isThrownBy(() -> measure(first, "stray\t1\n", "kept"))
        .withMessageContaining("another result");
    assertThat(progress).noneMatch(line -> line.startsWith("generating"));
  }

  @Test
  void anotherResultEndsTheMeasurement() {
    assertThatIllegalStateException()
        .isThrownBy(() -> measure(1, "stray\t1\n"))
        .withMessageContaining("another result");
  }

  @Test
  void aPeerThatFailsEndsTheMeasurementAndNamesItsLog() throws Exception {
    try (JobRunner runner = new OneThread(BYTES).start(folder.resolve("plain"))) {
      runner.put(folder.resolve("missing"));
      assertThatIOException()
          .isThrownBy(() -> runner.run(JobKind.SORT))
          .withMessageContaining(folder.resolve("plain/log").toString());
    }
    assertThat(folder.resolve("plain/log")).content().contains("NoSuchFileException");
  }

  /** Runs the jobs that nodes would run, and adds some text to their output. */
  private record InThisThread(Path jar, String stray) implements JobSystem {

    @Override
    public String name() {
      return TroupeJobs.NAME;
    }

    @Override
    public boolean ours() {
      return true;
    }

    @Override
    public String version() {
      return "";
    }

    @Override
    public String setup() {
      return "";
    }

    @Override
    public JobRunner start(Path folder) throws IOException {
      Files.createDirectories(folder);
      return new Runner(this, folder.resolve("result"));
    }
  }

  private static final class Runner implements JobRunner {
    private final InThisThread system;
    private final Path output;
    private Path input;

    Runner(InThisThread system, Path output) {
      this.system = system;
      this.output = output;
    }

    @Override
    public void put(Path file) {
      input = file;
    }

    @Override
    public void run(JobKind kind) throws IOException {
      String name = kind == JobKind.SORT ? Sort.class.getName() : JobSources.program(kind);
      URL[] jar = {system.jar().toUri().toURL()};
      try (URLClassLoader loader = new URLClassLoader(jar, getClass().getClassLoader())) {
        JobSpec job =
            JobBuilder.describe(
                loader.loadClass(name).asSubclass(Job.class).getConstructor().newInstance(),
                List.of(input.toString()),
                output.toString(),
                Map.of(),
                Optional.empty());
        LocalRunner.run(job, loader);
        Files.writeString(output.resolve("part-stray"), system.stray());
      } catch (ReflectiveOperationException | TaskFailure e) {
        throw new IOException(e);
      }
    }

    @Override
    public void ask(Question question) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void restart() {
      // nothing stays from job to job
    }

    @Override
    public Path output() {
      return output;
    }

    @Override
    public List<ProcessHandle> servers() {
      return List.of();
    }

    @Override
    public void close() {
      // nothing runs
    }
  }
}
