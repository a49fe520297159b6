package dev.troupe.kryo;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** In a JVM of its own, whose heap has room for a message but not for its bytes as well. */
@Tag("processes")
class OutOfMemoryTest {

  @Test
  void aBufferThatCouldNotGrowGrowsForTheNextMessage() throws Exception {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    Process child =
        new ProcessBuilder(
                java,
                "-Xmx64m",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                getClass().getName())
            .redirectErrorStream(true)
            .start();
    assertThat(new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
        .containsSubsequence("out of memory", "read back 1500000");
  }

  public static void main(String[] args) {
    KryoCodec codec = KryoCodec.of();
    List<byte[]> ballast = new ArrayList<>();
    byte[] message = new byte[1_500_000];
    codec.toBytes(new byte[1_000]);
    try {
      while (true) {
        ballast.add(new byte[100_000]);
      }
    } catch (OutOfMemoryError full) {
      ballast.set(0, null);
      ballast.set(1, null);
    }
    try {
      codec.toBytes(message);
    } catch (OutOfMemoryError expected) {
      ballast.clear();
      System.out.println("out of memory");
    }
    System.out.println("read back " + ((byte[]) codec.fromBytes(codec.toBytes(message))).length);
  }
}
