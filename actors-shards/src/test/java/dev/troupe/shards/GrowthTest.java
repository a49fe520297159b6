package dev.troupe.shards;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An application's cluster grows, and keeps its store. */
@Timeout(400)
@Tag("slow")
class GrowthTest {
  @TempDir Path folder;

  private static void assertSeat(Application shop, char member, String holder) {
    String found = shop.redis(member, it -> it.get("seat"));
    assertThat(found).as("the seat at " + member).isEqualTo(holder);
  }

  @Test
  void membersWithMoreSeedsServeTheStoreThatExists() {
    try (Application shop = new Application(folder)) {
      shop.start('A', "A");
      shop.redis('A', it -> it.set("seat", "ada"));
      shop.start('B', "ABC");
      shop.start('C', "ABC");
      assertSeat(shop, 'B', "ada");
      assertSeat(shop, 'C', "ada");
      shop.redis('C', it -> it.set("seat", "bob"));
      assertSeat(shop, 'A', "bob");
    }
  }
}
