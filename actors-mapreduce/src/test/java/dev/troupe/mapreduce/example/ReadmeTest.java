package dev.troupe.mapreduce.example;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.JobLoader;
import dev.troupe.mapreduce.task.LocalRunner;
import dev.troupe.mapreduce.task.SplitRun;
import dev.troupe.mapreduce.task.child.ChildSettings;
import dev.troupe.mapreduce.task.child.ProcessTaskRunner;
import dev.troupe.mapreduce.task.child.TestRunners;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual's example is compiled here, and does what the manual says. */
class ReadmeTest {

  @TempDir Path folder;
  private Path input;

  @BeforeEach
  void writeInput() throws IOException {
    input = Files.writeString(folder.resolve("input"), "The cat\nand the Dog");
  }

  @Test
  void itRunsInOneThread() throws Exception {
    Path output = folder.resolve("output");
    RunLocally.main(new String[] {input.toString(), output.toString()});
    StringBuilder parts = new StringBuilder();
    for (int i = 0; i < 4; i++) {
      parts.append(Files.readString(output.resolve(LocalRunner.partName(i))));
    }
    assertThat(parts.toString().lines()).containsExactlyInAnyOrder("a\t1", "c\t1", "d\t1", "t\t2");
  }

  @Test
  void itRunsFromItsJar() throws Exception {
    Path jar = jar();
    ChildSettings settings = ChildSettings.of(ConfigFactory.parseResources("reference.conf"));
    try (JobLoader loader = new JobLoader(Optional.of(jar));
        ProcessTaskRunner runner = TestRunners.of(folder.resolve("children"), settings)) {
      JobSpec job =
          loader.describe(
              Initials.class.getName(),
              List.of(input.toString()),
              "/unused",
              Map.of("job.reducers", "1"),
              Optional.empty());
      assertThat(new SplitRun(runner, folder, 1 << 20, jar).run(job))
          .containsExactly("a\t1\nc\t1\nd\t1\nt\t2\n");
    }
  }

  private Path jar() throws IOException {
    Path jar = folder.resolve("initials.jar");
    String name = Initials.class.getName().replace('.', '/') + ".class";
    try (OutputStream file = Files.newOutputStream(jar);
        JarOutputStream out = new JarOutputStream(file);
        InputStream type = Initials.class.getClassLoader().getResourceAsStream(name)) {
      out.putNextEntry(new JarEntry(name));
      type.transferTo(out);
    }
    return jar;
  }
}
