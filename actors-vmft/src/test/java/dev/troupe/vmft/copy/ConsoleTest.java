package dev.troupe.vmft.copy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.vmft.GuestLog;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class ConsoleTest {
  private final Console console = new Console();

  @Test
  void aCharacterInTwoWritesIsReadWhole() {
    byte[] bytes = "aä".getBytes(UTF_8);
    console.append(Arrays.copyOf(bytes, 2));
    assertThat(console.read(0)).isEqualTo(new GuestLog("a", 0, 1));
    console.append(new byte[] {bytes[2]});
    assertThat(console.read(1)).isEqualTo(new GuestLog("ä", 0, 3));
  }

  @Test
  void aReaderLearnsHowMuchItHasMissed() {
    console.append("x".repeat(100).getBytes(UTF_8));
    console.append("y".repeat(64 << 10).getBytes(UTF_8));

    assertThat(console.read(40))
        .isEqualTo(new GuestLog("y".repeat(64 << 10), 60, 100 + (64 << 10)));
  }

  @Test
  void aReaderOfAGuestThatBeganAnewGetsTheBeginning() {
    console.append("new".getBytes(UTF_8));

    assertThat(console.read(500)).isEqualTo(new GuestLog("new", 0, 3));
  }
}
