package dev.troupe.bench.gfs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.troupe.bench.profile.Profiler;
import dev.troupe.bench.work.Stints;
import dev.troupe.bench.work.Work;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The floor beside itself, on a few bytes. */
class GfsBenchTest {

  @TempDir private Path folder;

  private final List<String> progress = new ArrayList<>();

  private GfsPlan plan() {
    return plan(EnumSet.allOf(FileWork.class));
  }

  private GfsPlan plan(Set<FileWork> works) {
    GfsPlan.Amounts amounts = new GfsPlan.Amounts(2 * Content.BLOCK + 17, 150, 130, Duration.ZERO);
    return new GfsPlan(works, List.of(1, 3), List.of(64), amounts, 2, Duration.ofMillis(1), folder);
  }

  /** Plain files under another name. */
  private static class Other extends PlainDisk {
    @Override
    public String name() {
      return "other";
    }
  }

  @Test
  void measuresEachWorkOfBothInEachRun() throws Exception {
    Stints stints =
        new GfsBench(plan(), List.of(new Other(), new PlainDisk()), Profiler.NONE, progress::add)
            .run();
    List<String> works = stints.works().stream().map(Work::name).toList();
    assertThat(works)
        .containsExactly(
            "write x1",
            "first-read x1",
            "read x1",
            "random x1",
            "local-read x1",
            "local-random x1",
            "write x3",
            "first-read x3",
            "read x3",
            "random x3",
            "local-read x3",
            "local-random x3",
            "append x64",
            "create",
            "fetch",
            "stat",
            "list",
            "rename",
            "delete");
    assertThat(stints.summary(List.of("other", "plain"))).containsOnlyKeys(works);
    assertThat(stints.samples()).hasSize(2 * 2 * works.size());
    assertThat(progress).hasSize(2 * 2 * works.size());
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void singleWorksGetTheFilesThatTheyNeed() throws Exception {
    GfsPlan plan = plan(EnumSet.of(FileWork.RANDOM, FileWork.DELETE));
    Stints stints =
        new GfsBench(plan, List.of(new PlainDisk()), Profiler.NONE, progress::add).run();
    assertThat(stints.works()).map(Work::name).containsExactly("random x1", "random x3", "delete");
    assertThat(stints.table(stints.works(), List.of("plain")).lines()).hasSize(1 + 3);
  }

  @Test
  void aDamagedCopyEndsTheMeasurement() {
    FileSystems damaging =
        new Other() {
          @Override
          public MeasuredFiles start(Path own, int clients) throws IOException {
            return new PlainFiles(own) {
              @Override
              public void write(int client, String name, Content content) throws IOException {
                super.write(client, name, content);
                Files.writeString(own.resolve(name.substring(1) + "-2"), "something else");
              }
            };
          }
        };
    GfsBench bench = new GfsBench(plan(), List.of(damaging), Profiler.NONE, progress::add);
    assertThatIllegalStateException().isThrownBy(bench::run).withMessageContaining("was written");
  }
}
