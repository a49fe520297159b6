package dev.troupe.mapreduce.formats.parquet;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.task.table.Rows;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PlainTextsTest {
  private static final List<String> LETTERS = List.of("a", "a", "\0", "ü", "€", "😀", "\ufffd");

  @Test
  void itTakesAPageJustIfAllValuesAreTextsAndWhole() {
    Random random = new Random(1);
    int taken = 0;
    for (int round = 0; round < 3_000; round++) {
      ByteBuffer page = ByteBuffer.allocate(8_000).order(ByteOrder.LITTLE_ENDIAN);
      List<Object> values = new ArrayList<>();
      for (int left = random.nextInt(1, 6); left > 0; left--) {
        byte[] bytes = draw(random);
        page.putInt(bytes.length).put(bytes);
        values.add(Rows.text(bytes));
      }
      boolean isCut = random.nextInt(10) == 0;
      page.flip().limit(page.limit() - (isCut ? 1 : 0));
      PlainTexts texts = new PlainTexts();

      boolean takes = texts.takes(page, values.size());

      assertThat(takes).isEqualTo(!isCut && values.stream().allMatch(String.class::isInstance));
      assertThat(page.position()).isEqualTo(takes ? page.limit() : 0);
      if (takes) {
        taken++;
        assertThat(IntStream.range(0, values.size()).mapToObj(texts).toList()).isEqualTo(values);
      }
    }
    assertThat(taken).isBetween(1_000, 2_900);
  }

  /** Some end within a character, which the next value's length might seem to complete. */
  private static byte[] draw(Random random) {
    StringBuilder text = new StringBuilder();
    for (int left = random.nextInt(random.nextBoolean() ? 4 : 200); left > 0; left--) {
      text.append(LETTERS.get(random.nextInt(LETTERS.size())));
    }
    byte[] bytes = text.toString().getBytes(UTF_8);
    return Arrays.copyOf(bytes, Math.max(0, bytes.length - (random.nextInt(8) == 0 ? 1 : 0)));
  }
}
