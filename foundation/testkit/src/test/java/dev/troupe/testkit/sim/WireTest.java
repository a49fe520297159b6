package dev.troupe.testkit.sim;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class WireTest {

  @Test
  void aPathIsFoundExactlyWhereTheTextHasIt() {
    Wire wire = new Wire(null, "kk");
    List<String> pieces =
        List.of("pekko://kk/", "pekko://kk", "pekko:/", "ekko://kk/", "/", "k", "\u00ff");
    Random random = new Random(1);
    for (int round = 0; round < 5_000; round++) {
      String text =
          String.join(
              "", random.ints(random.nextInt(6), 0, pieces.size()).mapToObj(pieces::get).toList());

      assertThat(wire.carriesActorRef(new Wire.Packed(0, "", text.getBytes(ISO_8859_1))))
          .as(text)
          .isEqualTo(text.contains("pekko://kk/"));
    }
  }
}
