package dev.troupe.mapreduce.task.type;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.task.generated.RecordCode;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** The generated code of a record does what the codecs of its components do. */
class GeneratedCodecTest {
  private record Inner(Long boxed, List<String> words) {}

  private record Outer(
      long id,
      int small,
      double ratio,
      float share,
      boolean open,
      String name,
      BigDecimal total,
      Optional<LocalDate> day,
      Inner inner) {}

  private record Even(long number, String name) {
    Even {
      if (number % 2 != 0) {
        throw new ArithmeticException("odd");
      }
    }
  }

  private static Outer outer(SplittableRandom random) {
    return new Outer(
        random.nextLong() >> random.nextInt(64),
        random.nextInt() >> random.nextInt(32),
        random.nextInt(3) * -0.5,
        random.nextInt(3) * -0.5f,
        random.nextBoolean(),
        "a\0é".substring(random.nextInt(4)),
        BigDecimal.valueOf(random.nextLong() >> random.nextInt(64), random.nextInt(-3, 9)),
        Optional.of(LocalDate.ofEpochDay(random.nextInt())).filter(day -> random.nextBoolean()),
        new Inner(random.nextLong(), List.of("b", "").subList(0, random.nextInt(3))));
  }

  private static RecordCode generated(Class<?> type) {
    var unused = RecordCode.of(type).use(RecordCode.Lazy.GENERAL_USES);
    return RecordCode.of(type).use(1);
  }

  @Test
  void bytesAndRecordsEqualThoseOfTheComponents() throws Throwable {
    SplittableRandom random = new SplittableRandom(1);
    RecordCode code = generated(Outer.class);
    RecordAccess access = RecordAccess.of(Outer.class);
    for (Codec<Object> codec : List.of(Codecs.of(Outer.class), Codecs.ofTableKey(Outer.class))) {
      Codec<?>[] codecs = codec.components().toArray(Codec<?>[]::new);
      for (int round = 0; round < 2_000; round++) {
        Outer record = outer(random);
        ByteSink expected = new ByteSink(1 << 10);
        Object[] spread = new Object[codecs.length + 1];
        code.spread(record, spread, 1);
        for (int i = 0; i < codecs.length; i++) {
          assertThat(spread[i + 1]).isEqualTo(access.get(record, i));
          codec.components().get(i).writePart(access.get(record, i), expected);
        }
        ByteSource in = new ByteSource(expected.toBytes());
        Object[] parts = codec.components().stream().map(part -> part.readPart(in)).toArray();

        ByteSink out = new ByteSink(expected.length());
        code.write(record, codecs, out);
        assertThat(out.toBytes()).isEqualTo(expected.toBytes());
        assertThat(code.read(codecs, new ByteSource(out.toBytes()))).isEqualTo(access.make(parts));
      }
    }
  }

  @Test
  void wholeNumbersAreTheSameAtAnArraysEndAsBeforeIt() {
    for (int bits = 0; bits < Long.SIZE; bits++) {
      for (long number : new long[] {1L << bits, (1L << bits) - 1, -(1L << bits), ~(1L << bits)}) {
        ByteSink roomy = new ByteSink(100);
        WholeNumbers.write(number, roomy);
        ByteSink tight = new ByteSink(roomy.length());
        WholeNumbers.write(number, tight);
        assertThat(roomy.toBytes()).isEqualTo(tight.toBytes());
        roomy.putLong(0x5555555555555555L);
        assertThat(WholeNumbers.read(new ByteSource(roomy.toBytes()))).isEqualTo(number);
        assertThat(WholeNumbers.read(new ByteSource(tight.toBytes()))).isEqualTo(number);
      }
    }
  }

  @Test
  void failuresKeepTheirWords() {
    assertThat(generated(Even.class)).isNotNull();
    Codec<Object> codec = Codecs.of(Even.class);

    assertThatThrownBy(() -> codec.write(new Even(2, null), new ByteSink(100)))
        .hasMessage(
            "the field name of %s is null; make it an Optional if it may be missing",
            Even.class.getName());
    assertThatThrownBy(() -> codec.write(new Even(2, "long"), new ByteSink(4)))
        .isInstanceOf(TooLargeException.class);
    assertThatThrownBy(() -> codec.read(new ByteSource(new byte[] {(byte) 0x81, 3, 0, 0})))
        .hasMessage("the constructor of %s fails", Even.class)
        .hasRootCauseMessage("odd");
  }
}
