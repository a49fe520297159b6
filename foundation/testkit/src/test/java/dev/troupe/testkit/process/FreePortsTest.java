package dev.troupe.testkit.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("processes")
class FreePortsTest {
  /** More than a block. */
  private static final int COUNT = 220;

  static final class Other {
    private Other() {}

    public static void main(String[] arguments) {
      FreePorts.find(COUNT).forEach(port -> System.out.println("port " + port));
      System.out.println("found");
    }
  }

  @Test
  void aPortThatIsStillUnboundIsNotGivenAgainHereOrInAnotherJvm(@TempDir Path folder)
      throws Exception {
    List<Integer> all = new ArrayList<>(FreePorts.find(COUNT));
    try (JavaProcess other = JavaProcess.of(Other.class).in(folder, "other").start()) {
      other.awaitLine("found", Duration.ofSeconds(60));
      other.lines().stream()
          .filter(line -> line.startsWith("port "))
          .forEach(line -> all.add(Integer.valueOf(line.substring("port ".length()))));
    }
    all.add(FreePorts.one());

    assertThat(all).hasSize(2 * COUNT + 1).doesNotHaveDuplicates();
  }

  @Test
  void aServerCanListenAtAPortThatWasFound() throws IOException {
    int port = FreePorts.one();
    try (ServerSocket server = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      assertThat(server.getLocalPort()).isEqualTo(port);
    }
  }
}
