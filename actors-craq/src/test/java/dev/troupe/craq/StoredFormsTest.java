package dev.troupe.craq;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.craq.manager.Placement;
import dev.troupe.craq.protocol.Chain;
import dev.troupe.craq.protocol.Chain.Copy;
import dev.troupe.craq.protocol.Configuration;
import dev.troupe.craq.store.Rows;
import dev.troupe.craq.store.Store.Row;
import dev.troupe.kryo.KryoCodec;
import dev.troupe.kryo.KryoTable;
import dev.troupe.testkit.forms.StoredForms;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What is on disks and wires keeps its meaning; {@link StoredForms} tells how to add to it. */
class StoredFormsTest {
  @Test
  void recordsRowsAndHashesStayAsTheyAre() throws IOException {
    List<String> forms = new ArrayList<>();
    for (KryoTable.Row row : KryoCodec.of(new CraqKryo()).rows()) {
      if (row.id() >= new CraqKryo().firstId()) {
        forms.add(StoredForms.of(row.id(), row.type()));
      }
    }
    Row row = Rows.row(258, Key.of("k"), new Item(new byte[] {9}, 1, 2, 3));
    HexFormat hex = HexFormat.of();
    forms.add("row " + hex.formatHex(row.key()) + " " + hex.formatHex(row.value()) + ";");
    forms.add(
        "chains " + IntStream.range(0, 8).mapToObj(key -> Key.of("k" + key).chain(64)).toList());
    forms.add("order " + Stream.of("n1", "n2", "n3", "n4").sorted(Placement.order(5)).toList());
    Copy member = new Copy("n1", 7, 1);
    Chain chain = Chain.found(0, 1, List.of(member)).withLeaving(Optional.of(member));
    Configuration configuration =
        new Configuration(1, 2, 3, List.of(chain), Set.of("n2"), List.of());
    forms.add("fingerprint " + configuration.fingerprint() + ";");

    assertThat(StoredForms.changed(Path.of("src/test/resources/forms.txt"), forms)).isEmpty();
  }
}
