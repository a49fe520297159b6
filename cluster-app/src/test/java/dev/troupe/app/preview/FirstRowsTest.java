package dev.troupe.app.preview;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.task.LocalFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A preview reads as many files as its rows need, or tells how many it has left. */
class FirstRowsTest {
  @Test
  void rowsMayLieBehindManyEmptyFiles(@TempDir Path table) throws IOException {
    for (int part = 100; part < 203; part++) {
      Files.writeString(table.resolve(part + ".csv"), part < 201 ? "id,n\n" : "id,n\n1,2\n");
    }

    FirstRows all = FirstRows.read(LocalFiles.source(), table.toString(), Map.of(), 20);
    FirstRows some = FirstRows.read(LocalFiles.source(), table.toString(), Map.of(), 20, 100);

    assertThat(all.head().rows()).hasSize(2);
    assertThat(some.head().rows()).isEmpty();
    assertThat(some.unreadFiles()).isEqualTo(3);
  }
}
