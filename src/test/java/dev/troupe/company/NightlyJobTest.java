package dev.troupe.company;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.troupe.net.Daemons;
import dev.troupe.testing.Shared;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of the page "A nightly job" in a shell. */
@Tag("slow")
@Tag("mapreduce")
@Tag("client")
@Tag("processes")
@Order(SharedNode.LAST)
class NightlyJobTest {
  @RegisterExtension static final Shared<SharedNode> NODE = SharedNode.INSTANCE;

  private static final String UP = "./troupe up --detach --with s3\n";
  private static final Path DUCKDB =
      ProjectFiles.ROOT.resolve("target/test-drivers/duckdb/bin/duckdb");

  @Test
  void theQueriesGiveWhatThePageSays(@TempDir Path folder) throws IOException {
    assumeTrue(Files.isExecutable(DUCKDB), "scripts/install-test-drivers needs micromamba for it");
    String commands =
        Pattern.compile("(?s)```sh\\R(.*?)```")
            .matcher(
                Files.readString(ProjectFiles.ROOT.resolve("docs/systems/mapreduce-nightly.md")))
            .results()
            .map(block -> block.group(1))
            .collect(Collectors.joining());
    assertThat(commands).startsWith(UP);

    TestCluster node = NODE.get().cluster;
    String s3 = node.status().at("/nodes/0/ports/s3").asText();
    String java =
        QuickStart.java(QuickStart.LATE_COMPILER).stream()
            .map(word -> "'" + word + "'")
            .collect(Collectors.joining(" "));
    Path troupe = folder.resolve("troupe");
    WarmCommands warm = WarmCommands.in(folder.resolve("warm"));
    Files.writeString(
        troupe,
        """
        #!/bin/sh
        exec >&2
        set -- "$@" --data '%s'
        %s
        exec %s "$@"
        """
            .formatted(node.data(), warm.script(), java));
    assertThat(troupe.toFile().setExecutable(true)).isTrue();
    // conda-forge's DuckDB does not load its extension for S3 by itself, nor is that signed.
    String script =
        "trap '%s' EXIT\n".formatted(warm.end())
            + "duckdb() { '%s' -unsigned -cmd 'LOAD httpfs' \"$@\"; }\n".formatted(DUCKDB)
            + commands.substring(UP.length()).replace("17413", s3);
    ProcessBuilder shell = new ProcessBuilder("bash", "-euo", "pipefail", "-c", script);
    Daemons.start("warm-commands", warm::serve);
    String out = Cli.start(shell.directory(folder.toFile())).await().expect(0).out();

    String first = "2026-12-01,19.50";
    assertThat(out.lines().filter(line -> line.startsWith("2026-")))
        .containsExactly(
            first, "2026-12-02,300.00", first, "2026-12-02,30.00", first, "2026-12-02,35.00");
    assertThat(node.execute("gfs", "head", "/shop/wrong-day").expect(0).out()).contains("300.00");
    List<String> files =
        node.execute("gfs", "ls", "/shop/sales/*/*").expect(0).out().lines().toList();
    assertThat(files).hasSize(2);
  }
}
