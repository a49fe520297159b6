package dev.troupe.mapreduce.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.task.sort.Values;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.Codec;
import dev.troupe.mapreduce.task.type.Codecs;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What a combiner sees of a value that was only counted. */
class ValueStreamTest {

  private static final class Counted implements Values.Repeated {
    private final ByteSink bytes = new ByteSink(64);
    private int left;

    @Override
    public boolean next() {
      boolean more = left > 0;
      left -= more ? 1 : 0;
      return more;
    }

    @Override
    public int skipRest() {
      int rest = left;
      left = 0;
      return rest;
    }

    @Override
    public byte[] array() {
      return bytes.array();
    }

    @Override
    public int offset() {
      return 0;
    }

    @Override
    public int length() {
      return bytes.length();
    }
  }

  private static ValueStream repeated(Object value, int times) {
    Codec<Object> codec = Codecs.of(value.getClass());
    Counted values = new Counted();
    codec.write(value, values.bytes);
    values.left = times;
    return new ValueStream(codec, values);
  }

  static Stream<Object> values() {
    return Stream.of(1L, -1000, "a");
  }

  @ParameterizedTest
  @MethodSource("values")
  void itComesAsOftenAsItWasCounted(Object value) {
    for (int times = 1; times <= 3; times++) {
      ValueStream stream = repeated(value, times);
      Iterator<Object> each = stream.iterator();
      for (int taken = 1; taken <= times; taken++) {
        assertThat(each.hasNext()).isTrue();
        assertThat(each.next()).isEqualTo(value);
        assertThat(stream.count()).isEqualTo(taken);
      }
      assertThat(each.hasNext()).isFalse();
      assertThatThrownBy(each::next).isInstanceOf(NoSuchElementException.class);
    }
  }

  @Test
  void aValueThatCanBeChangedIsMadeAnewEachTime() {
    Iterator<Object> each = repeated(new byte[] {1}, 2).iterator();
    ((byte[]) each.next())[0] = 2;
    assertThat((byte[]) each.next()).containsExactly(1);
  }
}
