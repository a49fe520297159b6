package dev.troupe.vmft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testkit.forms.StoredForms;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What is on disks and wires keeps its meaning; {@link StoredForms} tells how to add to it. */
class StoredFormsTest {
  @Test
  void recordsStayAsTheyAre() throws IOException {
    List<String> forms =
        VmKryo.CODEC.rows().stream()
            .filter(row -> row.id() >= new VmKryo().firstId())
            .map(row -> StoredForms.of(row.id(), row.type()))
            .toList();

    assertThat(StoredForms.changed(Path.of("src/test/resources/forms.txt"), forms)).isEmpty();
  }
}
