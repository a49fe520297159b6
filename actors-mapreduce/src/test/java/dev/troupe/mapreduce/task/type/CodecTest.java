package dev.troupe.mapreduce.task.type;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.api.Nothing;
import java.lang.Thread.State;
import java.lang.reflect.Type;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each value comes back from its bytes, and these are in the order of the values. */
class CodecTest {

  /** A user's own key, with something of each kind. */
  record Visit(String page, List<Integer> path, boolean isNew) {}

  /** A generic one. */
  record Pair<A, B>(A first, B second) {}

  /** A type that nobody can write. */
  record Price(BigInteger amount) {}

  /** Gives types with their arguments. */
  @SuppressWarnings("unused") // Only their types are asked for.
  private static final class Types {
    List<String> texts;
    Pair<String, Long> pair;
    Map<String, Long> map;
    Optional<byte[]> optional;
  }

  private static Type type(String field) throws NoSuchFieldException {
    return Types.class.getDeclaredField(field).getGenericType();
  }

  private static <T> byte[] bytes(Codec<T> codec, T value) {
    ByteSink sink = new ByteSink(1 << 20);
    codec.write(value, sink);
    return sink.toBytes();
  }

  /** The values are given in their order. */
  @SafeVarargs
  private static <T> void check(Type type, T... values) {
    Codec<T> codec = Codecs.of(type);
    for (int i = 0; i < values.length; i++) {
      byte[] bytes = bytes(codec, values[i]);
      assertThat(codec.read(new ByteSource(bytes))).isEqualTo(values[i]);
      ByteSink part = new ByteSink(1 << 20);
      codec.writePart(values[i], part);
      part.put(77);
      ByteSource source = new ByteSource(part.toBytes());
      assertThat(codec.readPart(source)).isEqualTo(values[i]);
      assertThat(source.next()).as("what follows %s", values[i]).isEqualTo(77);
      if (i > 0) {
        assertThat(Arrays.compareUnsigned(bytes(codec, values[i - 1]), bytes))
            .as("%s before %s", values[i - 1], values[i])
            .isNegative();
      }
    }
  }

  @Test
  void numbersAreInTheOrderOfTheirValues() {
    Long[] longs =
        Stream.of(0L, 1L, 127L, 128L, 255L, 256L, 65_535L, 65_536L, 1L << 40, Long.MAX_VALUE)
            .flatMap(value -> Stream.of(value, ~value))
            .sorted()
            .toArray(Long[]::new);
    check(Long.class, longs);
    check(Integer.class, Integer.MIN_VALUE, -300, -2, -1, 0, 1, 300, Integer.MAX_VALUE);
    check(
        Double.class,
        Double.NEGATIVE_INFINITY,
        -1e300,
        -1.5,
        -Double.MIN_VALUE,
        -0.0,
        0.0,
        1e-9,
        2.0,
        Double.POSITIVE_INFINITY,
        Double.NaN);
    check(Duration.class, Duration.ofNanos(-1), Duration.ZERO, Duration.ofNanos(1_000_000_001));
  }

  @Test
  void textIsInTheOrderOfCodePoints() {
    // A char of the surrogates' range is below U+FFFD, but stands for a code point above it.
    check(String.class, "", "\0", "\0a", "a", "a\0", "ab", "b", "ß", "€", "\ufffd", "😀", "😀a");
  }

  @Test
  void whatHasPartsIsOrderedByTheFirstDifference() throws Exception {
    check(type("texts"), List.of(), List.of(""), List.of("", ""), List.of("a"), List.of("a\0"));
    check(type("texts"), List.of("a", "z"), List.of("a\0", "b"), List.of("ab"));
    check(type("pair"), new Pair<>("a", 5L), new Pair<>("a", 6L), new Pair<>("a\0", 1L));
    check(
        Visit.class,
        new Visit("a", List.of(1, 2), true),
        new Visit("a", List.of(1, 3), false),
        new Visit("a", List.of(1, 3), true),
        new Visit("b", List.of(), true));
    check(Boolean.class, false, true);
    check(State.class, State.NEW, State.RUNNABLE, State.TERMINATED);
  }

  @Test
  void mapsAndOptionalsComeBack() throws Exception {
    check(type("map"), Map.of(), Map.of("a", 1L, "b", 2L), Map.of("a", 1L, "c", 0L));
    Codec<Optional<byte[]>> codec = Codecs.of(type("optional"));
    byte[] bytes = {0, 1, 0, (byte) 255, 0};
    assertThat(codec.read(new ByteSource(bytes(codec, Optional.of(bytes)))))
        .hasValueSatisfying(value -> assertThat(value).isEqualTo(bytes));
    assertThat(codec.read(new ByteSource(bytes(codec, Optional.empty())))).isEmpty();
  }

  @Test
  void textOfAValueIsWhatPeopleWouldWrite() throws Exception {
    assertThat(text(Long.class, -42L)).isEqualTo("-42");
    assertThat(text(type("texts"), List.of("a", "b"))).isEqualTo("a b");
    assertThat(text(type("pair"), new Pair<>("a", 5L))).isEqualTo("a 5");
    assertThat(text(Double.class, 1.5)).isEqualTo("1.5");
    assertThat(text(byte[].class, new byte[] {65})).isEqualTo("A");
    assertThat(text(Nothing.class, Nothing.NOTHING)).isEmpty();
  }

  private static <T> String text(Type type, T value) {
    ByteSink sink = new ByteSink(1 << 10);
    Codecs.<T>of(type).writeText(value, sink);
    return new String(sink.toBytes(), StandardCharsets.UTF_8);
  }

  @Test
  void typesThatCannotBeWrittenAreNamed() {
    assertThatThrownBy(() -> Codecs.of(Price.class))
        .isInstanceOf(UnknownTypeException.class)
        .hasMessageContaining("java.math.BigInteger")
        .hasMessageContaining("String, Long");
    assertThatThrownBy(() -> Codecs.of(Comparator.class)).isInstanceOf(UnknownTypeException.class);
    assertThatThrownBy(() -> Codecs.of(SortedMap.class)).isInstanceOf(UnknownTypeException.class);
  }

  @Test
  void aNullFieldIsNamed() {
    Codec<Visit> visits = Codecs.of(Visit.class);
    assertThatThrownBy(() -> bytes(visits, new Visit(null, List.of(), true)))
        .hasMessageContainingAll("the field page of", "Visit is null", "Optional");
    assertThatThrownBy(() -> bytes(visits, new Visit("", Arrays.asList(1, null), true)))
        .hasMessageContainingAll("the field path of", "has a null element");
    assertThatThrownBy(() -> visits.writeText(new Visit("", null, true), new ByteSink(100)))
        .hasMessageContaining("the field path of");
  }

  @Test
  void halfACharacterAndWhatIsTooLargeAreRefused() {
    Codec<String> codec = Codecs.of(String.class);
    assertThatThrownBy(() -> bytes(codec, "ab\ud83d")).hasMessageContaining("U+D83D");
    assertThatThrownBy(() -> codec.write("abc", new ByteSink(2)))
        .hasMessageContaining("record.max-bytes");
  }
}
