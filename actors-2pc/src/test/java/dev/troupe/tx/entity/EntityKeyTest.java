package dev.troupe.tx.entity;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class EntityKeyTest {
  private static final List<String> PIECES =
      List.of("a", "%", "%0025", "|", "~", "\0", "\ud83d", "\ude00", "ä", "/", "x".repeat(79));

  @Test
  void theKeysThatJournalsHaveStay() {
    assertThat(EntityKey.of("row 7/ä")).isEqualTo("row 7/ä");
    assertThat(EntityKey.of("a|b%\n")).isEqualTo("a%007cb%0025%000a");
    assertThat(EntityKey.of(""))
        .isEqualTo("~e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855");
  }

  @Test
  void eachIdHasAKeyOfItsOwnThatAllCanCarry() {
    Random random = new Random(1);
    Map<String, String> ids = new HashMap<>();
    for (int round = 0; round < 20_000; round++) {
      StringBuilder id = new StringBuilder();
      random.ints(random.nextInt(8), 0, PIECES.size()).forEach(i -> id.append(PIECES.get(i)));
      String key = EntityKey.of(id.toString());
      assertThat(key).hasSizeBetween(1, 160).doesNotContain("|", "\0");
      assertThat(new String(key.getBytes(UTF_8), UTF_8)).isEqualTo(key);
      assertThat(ids.computeIfAbsent(key, any -> id.toString())).isEqualTo(id.toString());
    }
  }
}
