package dev.troupe.frangipani.layout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.frangipani.petal.Put;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Petal writes each block whole, so a crash leaves any subset of a log record's blocks. */
class LogHolesTest {
  private static final int BLOCKS = 4;

  private static List<byte[]> blocks(long lease, long sequence) {
    List<Put> metadata = Collections.nCopies(BLOCKS, new Put(1, new byte[50_000]));
    return new LogRecord(
            lease, sequence, metadata, List.of(), List.of(), List.of(), Optional.empty())
        .blocks(0).stream().map(Put::bytes).toList();
  }

  @Test
  void aRecordCountsOnlyWithAllItsBlocks() {
    List<byte[]> written = blocks(2, 5);
    assertThat(written).hasSize(BLOCKS);
    assertThat(LogRecord.of(written)).isPresent();
    List<byte[]> erased = written.stream().map(block -> new byte[0]).toList();
    for (List<byte[]> before : List.of(erased, blocks(2, 3), blocks(1, 5))) {
      for (int kept = 1; kept < (1 << BLOCKS) - 1; kept++) {
        List<byte[]> found = new ArrayList<>();
        for (int block = 0; block < BLOCKS; block++) {
          found.add(((kept & (1 << block)) == 0 ? before : written).get(block));
        }
        assertThat(LogRecord.of(found)).as("blocks %s", Integer.toBinaryString(kept)).isEmpty();
      }
    }
  }
}
