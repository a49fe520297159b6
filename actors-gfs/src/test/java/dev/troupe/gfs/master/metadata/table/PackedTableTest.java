package dev.troupe.gfs.master.metadata.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.common.Packer;
import dev.troupe.gfs.common.Unpacker;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A packed table against a TreeMap, while it grows to several levels and shrinks to nothing. */
class PackedTableTest {

  private record Key(long number, String name) {}

  private static final Comparator<Key> ORDER =
      Comparator.comparingLong(Key::number).thenComparing(Key::name);
  private static final String LETTERS = "ab\0ü\ud83d\uffff";

  private final TreeMap<Key, String> model = new TreeMap<>(ORDER);
  private PackedTable table = PackedTable.EMPTY;

  @Test
  void itHoldsWhatASortedMapHolds() {
    Random random = new Random(1);
    for (int step = 0; step < 12_000; step++) {
      set(key(random), step % 4 == 0 ? null : text(random, step % 97 == 0 ? 700 : 40));
    }
    PackedTable full = table;
    TreeMap<Key, String> all = new TreeMap<>(model);
    assertHolds(full, all, random);

    table = PackedTable.of(pages(full), full.size());
    assertThat(table.heapBytes()).isEqualTo(full.heapBytes());
    while (!model.isEmpty()) {
      Key next = model.ceilingKey(key(random));
      set(next == null ? model.firstKey() : next, null);
      if (model.size() % 1_500 == 7) {
        set(key(random), "late");
        assertHolds(table, model, random);
        set(model.lastKey(), null);
        set(model.firstKey(), null);
      }
    }
    assertThat(table.heapBytes()).isZero();
    assertThat(pages(table)).isEmpty();
    assertHolds(full, all, random);
  }

  private void set(Key key, String value) {
    byte[] bytes = value == null ? null : Packer.encode(value);
    table = table.with(key.number(), Packer.encode(key.name()), bytes);
    model.compute(key, (same, old) -> value);
    assertThat(Arrays.equals(table.get(key.number(), Packer.encode(key.name())), bytes)).isTrue();
  }

  private static void assertHolds(
      PackedTable table, NavigableMap<Key, String> model, Random random) {
    assertThat(table.size()).isEqualTo(model.size());
    assertThat(table.lastNumber()).isEqualTo(model.lastKey().number());
    for (Key from : List.of(new Key(0, ""), key(random))) {
      List<Map.Entry<Key, String>> rows = new ArrayList<>();
      for (PackedTable.Row row : table.from(from.number(), Packer.encode(from.name()))) {
        Key key = new Key(row.number(), Unpacker.decode(row.name()));
        rows.add(Map.entry(key, Unpacker.decode(table.get(row.number(), row.name()))));
      }
      assertThat(rows).isEqualTo(List.copyOf(model.tailMap(from).entrySet()));
    }
  }

  private static List<byte[]> pages(PackedTable table) {
    List<byte[]> pages = new ArrayList<>();
    table.pages().forEachRemaining(pages::add);
    return pages;
  }

  private static Key key(Random random) {
    return new Key((long) random.nextInt(40) << (random.nextBoolean() ? 0 : 56), text(random, 7));
  }

  private static String text(Random random, int max) {
    StringBuilder text = new StringBuilder();
    for (int left = random.nextInt(max); left > 0; left--) {
      text.append(LETTERS.charAt(random.nextInt(LETTERS.length())));
    }
    return text.toString();
  }
}
