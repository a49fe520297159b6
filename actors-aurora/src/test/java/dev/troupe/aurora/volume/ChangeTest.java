package dev.troupe.aurora.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ChangeTest {
  @Test
  void aChangeTurnsOneImageIntoTheOtherAndIsNeverMuchLongerThanAPage() {
    Random random = new Random(1);
    for (int round = 0; round < 2_000; round++) {
      byte[] before = new byte[Volume.PAGE_BYTES];
      random.nextBytes(before);
      byte[] after = before.clone();
      int stride = 1 + random.nextInt(round % 2 == 0 ? 8 : 900);
      for (int at = random.nextInt(stride); at < after.length; at += stride) {
        after[at]++;
      }

      for (Change change : List.of(Change.between(1, before, after), Change.replace(1, after))) {
        byte[] image = before.clone();
        change.applyTo(image);
        assertThat(Arrays.mismatch(image, after)).as("round %d", round).isEqualTo(-1);
        assertThat(change.runs().length).isLessThanOrEqualTo(Volume.PAGE_BYTES + 4);
      }
    }
  }

  @Test
  void anEqualPageIsNoChangeAndAnErasedOneIs() {
    assertThat(Change.between(1, Change.ZEROS, Change.ZEROS).isEmpty()).isTrue();
    assertThat(Change.erase(1).isEmpty()).isFalse();
  }

  @Test
  void anImageOfAnotherSizeIsRefused() {
    assertThatThrownBy(() -> Change.replace(1, new byte[512])).hasMessageContaining("4096 bytes");
  }
}
