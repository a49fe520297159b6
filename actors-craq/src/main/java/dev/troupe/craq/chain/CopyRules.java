package dev.troupe.craq.chain;

import dev.troupe.craq.CraqAdmin.Entry;
import dev.troupe.craq.CraqAdmin.Page;
import dev.troupe.craq.Item;
import dev.troupe.craq.Key;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides which items a joiner needs. A store holds only committed writes, and a token never stands
 * for two values of a key, so items of any age can be compared without their values.
 */
final class CopyRules {
  private static final byte[] NO_VALUE = {};
  private static final Comparator<Key> ORDER =
      Comparator.comparing(Key::bytes, Arrays::compareUnsigned);

  private CopyRules() {}

  static Page withoutValues(Page page) {
    List<Entry> entries = new ArrayList<>();
    for (Entry entry : page.entries()) {
      Item item = entry.item();
      entries.add(
          new Entry(entry.key(), new Item(NO_VALUE, 0, item.expiresAtMillis(), item.token())));
    }
    return new Page(entries, page.next());
  }

  /**
   * What turns the joiner's page into the tail's, as far as both reach. They begin behind the same
   * key. An entry without an item deletes its key.
   */
  static Page differences(Page ofTail, Page ofJoiner) {
    Map<Key, Item> known = new LinkedHashMap<>();
    ofJoiner.entries().forEach(entry -> known.put(entry.key(), entry.item()));
    List<Entry> changes = new ArrayList<>();
    for (Entry entry : ofTail.entries()) {
      if (!isSame(known.remove(entry.key()), entry.item())) {
        changes.add(entry);
      }
    }
    known.keySet().forEach(deleted -> changes.add(new Entry(deleted, null)));
    Optional<Key> end = Stream.concat(ofTail.next().stream(), ofJoiner.next().stream()).min(ORDER);
    end.ifPresent(last -> changes.removeIf(entry -> ORDER.compare(entry.key(), last) > 0));
    return new Page(changes, end);
  }

  /** A touch changes the expiry and keeps the token. */
  private static boolean isSame(Item known, Item item) {
    return known != null
        && known.token() == item.token()
        && known.expiresAtMillis() == item.expiresAtMillis();
  }
}
