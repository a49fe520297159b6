package dev.troupe.aurora.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.aurora.volume.storage.PageStore;
import dev.troupe.kryo.KryoCodec;
import dev.troupe.kryo.KryoTable;
import dev.troupe.testkit.forms.StoredForms;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What is on disks and wires keeps its meaning; {@link StoredForms} tells how to add to it. */
class VolumeFormsTest {
  @Test
  void recordsRunsAndRowsStayAsTheyAre() throws IOException {
    List<String> forms = new ArrayList<>();
    for (KryoTable.Row row : KryoCodec.of(new VolumeKryo()).rows()) {
      if (row.id() >= new VolumeKryo().firstId()) {
        forms.add(StoredForms.of(row.id(), row.type()));
      }
    }
    byte[] image = new byte[Volume.PAGE_BYTES];
    image[258] = 9;
    HexFormat hex = HexFormat.of();
    forms.add("runs " + hex.formatHex(Change.replace(0, image).runs()) + ";");
    forms.add("key " + hex.formatHex(PageStore.key(1, 2)) + ";");
    forms.add("page " + hex.formatHex(StoredPage.of(2, 3, image).bytes(), 0, 14) + ";");
    forms.add("groups " + IntStream.range(0, 8).mapToObj(new Layout(3, 2)::groupOf).toList());
    forms.add("allocation limit " + Epoch.ALLOCATION_LIMIT + ";");

    assertThat(StoredForms.changed(Path.of("src/test/resources/volume-forms.txt"), forms))
        .isEmpty();
  }
}
