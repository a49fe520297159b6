package dev.troupe.mapreduce.task.side;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.streaming.StreamingJob;
import dev.troupe.mapreduce.task.LocalRunner;
import dev.troupe.mapreduce.task.TestJobs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SideFoldersTest {
  @TempDir Path folder;

  @Test
  void aProgramFindsAShippedFolder() throws Exception {
    Path inner = Files.createDirectories(folder.resolve("tools/inner/empty")).getParent();
    Path text = Files.writeString(folder.resolve("text"), "a\tb\n");
    Files.createSymbolicLink(inner.resolve("link"), text);
    Files.writeString(inner.resolve("tools"), "#!/bin/sh\ncd tools/inner/empty && cat ../link\n");
    Map<String, String> parameters =
        Map.of(
            StreamingJob.MAPPER,
            "tools/inner/tools",
            "job.file.tools",
            inner.getParent().toString());

    LocalRunner.run(
        TestJobs.spec(new StreamingJob(), text, folder.resolve("out"), parameters),
        getClass().getClassLoader());

    assertThat(folder.resolve("out/part-r-00000")).hasContent("a\tb");
  }

  @ParameterizedTest
  @ValueSource(strings = {".", "nowhere"})
  void aLinkThatCannotBeFollowedIsNamed(String target) throws IOException {
    Path link = Files.createSymbolicLink(folder.resolve("link"), Path.of(target));
    assertThatThrownBy(() -> SideFolders.pack(folder, folder.resolve("zip")))
        .hasMessageContainingAll(link.toString(), "cannot be shipped");
  }
}
