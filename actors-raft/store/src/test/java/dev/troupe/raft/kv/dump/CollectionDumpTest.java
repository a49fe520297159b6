package dev.troupe.raft.kv.dump;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.command.Rebuild;
import dev.troupe.raft.kv.value.Aggregate;
import dev.troupe.raft.kv.value.Fragment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class CollectionDumpTest {
  private static final int LIMIT = 1 << 16;

  /** Redis 8 has made the dumps, in its packed encodings. */
  static Stream<String> dumps() {
    return Stream.of(
        "LIST a 1 -4000 70000 5000000000=1201021e1e00000005008161020101d06002f270110104f400f2052a0100000009ff0e00c067fb91f90b1367",
        "SET -1 3 70000=0b140400000003000000ffffffff03000000701101000e0088a2df14f231ef65",
        "SET b a=140d0d0000000200816202816102ff0e00ffc3354f452101bb",
        "HASH f 1 e v=10121200000004008166020101816502817602ff0e00d7a3a60a15ff8966",
        "ZSET -inf b 1.5 a=1118180000000400816202842d696e660581610283312e3504ff0e0010d8641d28fa53f0",
        "STREAM 1-1 f v 3-0 g u 3-0 MAXDELETEDID 1-2 ENTRIESADDED 3=1b0110000000000000000100000000000000013939000000160002010101010181660200010201000100018176020401030100010101817702040100010201dfff0201018167028175020601ff020300010101020300406440640000000e00221a352ac1c663e3",
        "STREAM 1-1 f v  g 0 MKSTREAM 1-1 MAXDELETEDID 0-0 ENTRIESADDED 1  g 1-1 ENTRIESREAD 1 g c SEEN 1798992288007 1798992288007 g c 1-1 1798992288007 1 1-1 MAXDELETEDID 0-0 ENTRIESADDED 1=1b0110000000000000000100000000000000011d1d0000000a0001010001010181660200010201000100018176020401ff0101010101000001010167010101010000000000000001000000000000000107d94bdca20100000101016307d94bdca201000007d94bdca2010000010000000000000001000000000000000100406440640000000e0070845bbe5773c613");
  }

  private static byte[] dump(String sample) {
    return HexFormat.of().parseHex(sample.substring(sample.indexOf('=') + 1));
  }

  private static String shown(Aggregate value) {
    return Rebuild.commands(new byte[0], Fragment.whole(value)).stream()
        .flatMap(words -> Stream.of(words).skip(2))
        .map(word -> new String(word, ISO_8859_1))
        .collect(Collectors.joining(" ", value.type() + " ", "="));
  }

  @ParameterizedTest
  @MethodSource("dumps")
  void readsRedisAndItself(String sample) throws CommandException {
    Aggregate value = DumpFormat.readCollection(dump(sample), LIMIT, LIMIT, true);
    assertThat(sample).startsWith(shown(value));
    assertThat(sample)
        .startsWith(shown(DumpFormat.readCollection(DumpFormat.write(value), LIMIT, LIMIT, true)));
  }

  /** A script can restore, so an unchecked exception would stop every member. */
  @ParameterizedTest
  @MethodSource("dumps")
  void damageUnderARightChecksumIsRefusedOrGivesASoundValue(String sample) throws CommandException {
    Random random = new Random(sample.length());
    List<byte[]> sound =
        List.of(
            dump(sample),
            DumpFormat.write(DumpFormat.readCollection(dump(sample), LIMIT, LIMIT, true)));
    int refused = 0;
    for (int i = 0; i < 1_600; i++) {
      byte[] dump = sound.get(i % 2).clone();
      random
          .ints(1 + random.nextInt(3), 0, dump.length)
          .forEach(at -> dump[at] = (byte) random.nextInt(at == 0 ? 30 : 256));
      ByteBuffer.wrap(dump)
          .order(ByteOrder.LITTLE_ENDIAN)
          .putLong(dump.length - Long.BYTES, DumpFormat.crc(dump));
      try {
        Aggregate value = DumpFormat.readCollection(dump, LIMIT, LIMIT, true);
        assertThat(shown(Fragment.fromBytes(Fragment.whole(value).toBytes()).orElseThrow().value()))
            .isEqualTo(shown(value));
      } catch (CommandException e) {
        refused++;
      }
    }
    assertThat(refused).isBetween(200, 1_560);
  }
}
