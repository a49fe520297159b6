package dev.troupe.net;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testing.OtherAccount;
import dev.troupe.testing.OtherListener;
import io.netty.buffer.UnpooledByteBufAllocator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LaneAccountsTest {
  /** A length that makes the lane end the connection. */
  private static final String TOO_LONG = "\177\177\177\177";

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLaneSpeaksWithAnotherAccountOnlyIfThatIsListed(boolean listed) throws Exception {
    String hello =
        new LaneHello(new LanePeer("other", "", 0), 1)
            .encode(new UnpooledByteBufAllocator(false))
            .toString(ISO_8859_1);
    try (OtherListener other = new OtherListener(0);
        Lanes lanes = new Lanes(listed ? "troupe.allowed-accounts = [65534]" : "")) {
      DataLane lane = lanes.server("a");
      String answer = OtherAccount.exchange("127.0.0.1", lane.port(), hello + TOO_LONG);
      assertThat(answer.contains("TROUPE")).isEqualTo(listed);

      lane.send(new Address("b", "127.0.0.1", other.port(), "inbox"), Lanes.parcel(1));
      assertThat(other.nextClientSends()).isEqualTo(listed);
    }
  }
}
