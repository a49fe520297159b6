package dev.troupe.raft.kv.dump;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.raft.kv.CommandException;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DumpFormatTest {

  /** Replies of Redis 7.0 to DUMP: plain, integers of three widths, compressed. */
  @ParameterizedTest
  @CsvSource({
    "hi, 1, 000268690a00af6b9fe88e311b14",
    "-5, 1, 00c0fb0a0049c4c6f4d7263f68",
    "300, 1, 00c12c010a00954261f265825c10",
    "70000, 1, 00c2701101000a0001a408fe953095a5",
    "abc, 40, 00c30b40780361626361e069020162630a00c494a1702ae23e06"
  })
  void readsWhatRedisWrites(String text, int times, String hex) throws CommandException {
    assertThat(DumpFormat.read(HexFormat.of().parseHex(hex), 120))
        .asString(ISO_8859_1)
        .isEqualTo(text.repeat(times));
  }

  @Test
  void readsItsOwnUnlessTooLargeOrDamaged() throws CommandException {
    byte[] dump = DumpFormat.write(new byte[] {1, 2});
    assertThat(DumpFormat.read(dump, 2)).containsExactly(1, 2);
    assertThatThrownBy(() -> DumpFormat.read(dump, 1)).hasMessageContaining("max-value-bytes");
    dump[6]++;
    assertThatThrownBy(() -> DumpFormat.read(dump, 2)).hasMessageContaining("checksum");
  }
}
