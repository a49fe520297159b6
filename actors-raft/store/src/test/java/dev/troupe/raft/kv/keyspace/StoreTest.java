package dev.troupe.raft.kv.keyspace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.raft.kv.Key;
import dev.troupe.raft.kv.keyspace.SlotTable.Entry;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoreTest {

  private record Frozen(SlotTable[] slots, SortedMap<String, String> expected) {}

  private final Store store = new Store();
  private final SortedMap<String, String> model = new TreeMap<>();
  private final List<Frozen> captures = new ArrayList<>();

  /** Few keys or many in one slot, so that its table grows, shrinks, and has chains. */
  @ParameterizedTest
  @ValueSource(ints = {3, 40, 2_000})
  void whatIsHeldFastStaysAsItWas(int keys) {
    Random random = new Random(keys);
    store.versions().keep();
    for (int step = 0; step < 40_000; step++) {
      change(random, "{tag}" + random.nextInt(keys), step);
      if (random.nextInt(400) == 0) {
        captures.add(new Frozen(store.freeze(), new TreeMap<>(model)));
      }
    }
    captures.add(new Frozen(store.freeze(), model));
    for (Frozen capture : captures) {
      assertThat(content(capture.slots())).isEqualTo(capture.expected());
    }
    assertThat(store.size()).isEqualTo(model.size());
  }

  @Test
  void ofWhatExpiresTogetherNoMoreIsRemovedAtATimeThanTakesMilliseconds() {
    int keys = 2 * Store.MOST_EXPIRED + 1;
    for (int i = 0; i < keys; i++) {
      store.put(new Key().set(("k" + i).getBytes(StandardCharsets.UTF_8)), new byte[1], 1_000);
    }
    store.expireUntil(999);
    assertThat(store.size()).isEqualTo(keys);
    store.expireUntil(1_000);
    assertThat(store.size()).isEqualTo(Store.MOST_EXPIRED + 1);
    assertThat(store.nextDeadline()).as("so that the rest is not forgotten").isEqualTo(1_000);
    store.expireUntil(1_001);
    store.expireUntil(1_002);
    assertThat(store.size()).isZero();
    assertThat(store.nextDeadline()).isEqualTo(Store.NEVER);
  }

  private void change(Random random, String name, int step) {
    Key key = new Key().set(name.getBytes(StandardCharsets.UTF_8));
    store.versions().at(step);
    int kind = random.nextInt(10);
    if (kind < 5) {
      long deadline = kind == 0 ? 1_000_000 + step : Store.NEVER;
      store.put(key, ("v" + step).getBytes(StandardCharsets.UTF_8), deadline);
      model.put(name, "v" + step + " " + deadline + " " + step);
    } else if (kind < 6 && store.find(key) != null) {
      store.expireAt(key, 2_000_000 + step);
      String value = model.get(name).split(" ")[0];
      model.put(name, value + " " + (2_000_000 + step) + " " + step);
    } else {
      assertThat(store.remove(key)).isEqualTo(model.remove(name) != null);
    }
  }

  private static SortedMap<String, String> content(SlotTable[] slots) {
    SortedMap<String, String> content = new TreeMap<>();
    for (SlotTable table : slots) {
      for (Entry e = table == null ? null : table.first(); e != null; e = table.after(e)) {
        String value = new String(e.value(), StandardCharsets.UTF_8);
        content.put(
            new String(e.key, StandardCharsets.UTF_8), value + " " + e.deadline + " " + e.version);
      }
    }
    return content;
  }
}
