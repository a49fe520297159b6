package dev.troupe.mapreduce.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.Refusal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@Tag("processes")
class GfsJobFilesTest {

  @TempDir Path folder;

  private static void copy(Source<ByteString, NotUsed> bytes, Path to) {
    ActorTestKit kit = ActorTestKit.create();
    try {
      new GfsJobFiles(null, kit.system()).toFile(bytes, to).toCompletableFuture().join();
    } finally {
      kit.shutdownTestKit();
    }
  }

  /** Writes one piece of 1 MiB to the file of the argument. */
  public static void main(String[] arguments) {
    copy(Source.single(ByteString.fromArray(new byte[1 << 20])), Path.of(arguments[0]));
  }

  /** A limit on the size of files cuts a write short as a full disk does. */
  @Test
  @Tag("slow")
  void aLastPieceThatFitsOnlyInPartFailsTheCopy() throws Exception {
    Path java = Path.of(System.getProperty("java.home"), "bin", "java");
    Path input = folder.resolve("input");
    Process limited =
        new ProcessBuilder(
                "sh",
                "-c",
                "ulimit -f 256 && exec \"$@\"",
                "sh",
                java.toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                getClass().getName(),
                input.toString())
            .redirectErrorStream(true)
            .start();
    String printed = new String(limited.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(printed).contains("JobFilesException");
    assertThat(input).isNotEmptyFile();
  }

  @Test
  void aFileThatIsGoneIsNamedAndNotTriedAgain() {
    GfsException gone = new GfsException(Refusal.NOT_FOUND, "/in", "there is no such file");
    assertThatThrownBy(() -> copy(Source.failed(gone), folder.resolve("input")))
        .matches(JobFilesException::isLasting)
        .cause()
        .hasMessage("/in: there is no such file");
  }
}
