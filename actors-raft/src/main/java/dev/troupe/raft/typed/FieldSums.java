package dev.troupe.raft.typed;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.pekko.annotation.InternalApi;

/**
 * The sums of the plain values below each field of a value. Stored with its bytes, they show when a
 * later version drops a field in silence, as Jackson does with one that was renamed.
 */
@InternalApi
public final class FieldSums {
  /** Paths or aliases of one field, among which all choices are tried. */
  private static final int MAX_PARTS = 16;

  /** Behind a field's name, a key of its own: the field has a sum, but holds only its default. */
  private static final String AT_DEFAULT = "=";

  /** Likewise: the field has no sum, but holds something else than its default. */
  private static final String CHOSEN = "!";

  private FieldSums() {}

  /** Leaves out the fields that are null, zero or empty. */
  static SortedMap<String, Long> of(Object value) {
    return Fingerprint.byField(value);
  }

  /**
   * Gives those fields the sum 0, so that a later version can tell them from its new ones. It also
   * marks the fields of which the sum does not tell whether an earlier version may drop them.
   */
  public static SortedMap<String, Long> withEmptyFields(Object value) {
    Set<String> fields = new HashSet<>();
    SortedMap<String, Long> sums =
        Fingerprint.byField(value, (field, part, hash) -> fields.add(field));
    fields.removeIf(field -> !isNamed(field));
    Set<String> chosen = Fingerprint.chosenFields(value);
    for (String field : fields) {
      boolean hasSum = sums.putIfAbsent(field, 0L) != null;
      if (hasSum != chosen.contains(field)) {
        sums.put(field + (hasSum ? AT_DEFAULT : CHOSEN), 0L);
      }
    }
    return sums;
  }

  private static List<String> namedFieldsOf(Object value) {
    return fieldsOf(value).keySet().stream().filter(FieldSums::isNamed).toList();
  }

  /** False for the name that stands for the whole value. */
  private static boolean isNamed(String field) {
    return field.contains(".");
  }

  /** Tells for each field whether it has a value anywhere. */
  private static Map<String, Boolean> fieldsOf(Object value) {
    Map<String, Boolean> filled = new TreeMap<>();
    Fingerprint.visit(
        value, (field, part, hash) -> filled.merge(field, hash != 0, Boolean::logicalOr));
    return filled;
  }

  /**
   * The fields whose values this version has lost in its reading. A version without fields of its
   * own is an earlier one, which may drop a field at its default, since the writer's restores that.
   */
  public static List<String> lostIn(Object value, Map<String, Long> before) {
    List<String> lost = lostSums(value, before);
    if (before.keySet().stream().noneMatch(it -> it.endsWith(AT_DEFAULT) || it.endsWith(CHOSEN))) {
      return lost;
    }
    List<String> now = namedFieldsOf(value);
    if (!before.keySet().containsAll(now)) {
      return lost;
    }
    return Stream.concat(
            lost.stream().filter(it -> now.contains(it) || !before.containsKey(it + AT_DEFAULT)),
            before.keySet().stream()
                .filter(it -> !now.contains(it) && before.containsKey(it + CHOSEN)))
        .toList();
  }

  /**
   * A new field may hold a default of a class that occurs elsewhere, and so add to the sums of that
   * class. An enum's constant may have been stored under a name that is now its alias.
   */
  private static List<String> lostSums(Object value, Map<String, Long> before) {
    Map<String, Long> after = before.isEmpty() ? before : of(value);
    List<String> lost = lost(before, after);
    if (lost.isEmpty()) {
      return lost;
    }
    Map<String, Long> byPath = Fingerprint.byPath(value);
    return lost.stream()
        .filter(it -> !isSumOfSome(before.get(it), pathsTo(it, byPath)))
        .filter(
            it -> !isSumOfSome(before.get(it) - after.getOrDefault(it, 0L), aliasesIn(it, value)))
        .toList();
  }

  /**
   * Finds a rename that a migration has left out. It may convert or drop any field, so only a lost
   * field that is gone, beside a new one that stays empty, gives that away.
   *
   * @param before from {@link #withEmptyFields}
   */
  public static Optional<String> gapInMigration(
      Object value, Map<String, Long> before, List<String> lost) {
    Map<String, Boolean> now = fieldsOf(value);
    List<String> gone = lost.stream().filter(it -> !occursIn(now, it, before)).toList();
    List<String> empty =
        now.keySet().stream().filter(it -> !now.get(it) && !occursIn(before, it, now)).toList();
    return gone.isEmpty() || empty.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "loses %s, and leaves the new %s empty"
                .formatted(String.join(", ", gone), String.join(", ", empty)));
  }

  /** A migration may rename the field's class too. */
  private static boolean occursIn(Map<String, ?> version, String field, Map<String, ?> ownVersion) {
    String name = field.substring(Math.max(0, field.indexOf('.')));
    return version.containsKey(field)
        || version.keySet().stream()
            .anyMatch(it -> it.endsWith(name) && !ownVersion.containsKey(it));
  }

  private static List<Long> pathsTo(String field, Map<String, Long> byPath) {
    return byPath.entrySet().stream()
        .filter(path -> path.getKey().endsWith(Fingerprint.STEP + field))
        .map(Map.Entry::getValue)
        .toList();
  }

  /** For each alias of a constant in the field, by how much that name would change the sum. */
  private static Collection<Long> aliasesIn(String field, Object value) {
    Map<String, Long> changes = new TreeMap<>();
    Fingerprint.visit(
        value,
        (place, part, hash) -> {
          if (part instanceof Enum<?> constant && place.equals(field)) {
            for (String alias : Fields.aliasesOf(constant)) {
              changes.merge(
                  alias, Fingerprint.mix(Shape.of(String.class).plain(alias)) - hash, Long::sum);
            }
          }
        });
    return changes.values();
  }

  private static boolean isSumOfSome(long sum, Collection<Long> parts) {
    if (parts.size() > MAX_PARTS) {
      return false;
    }
    LongStream sums = LongStream.of(0);
    for (long part : parts) {
      sums = sums.flatMap(without -> LongStream.of(without, without + part));
    }
    return sums.anyMatch(it -> it == sum);
  }

  /** A field may have another name by now, so a new field with its sum will do, for one. */
  static List<String> lost(Map<String, Long> before, Map<String, Long> after) {
    List<Long> ofNewFields = new ArrayList<>();
    after.forEach(
        (field, sum) -> {
          if (sum != 0 && !before.containsKey(field)) {
            ofNewFields.add(sum);
          }
        });
    List<String> lost = new ArrayList<>();
    before.forEach(
        (field, sum) -> {
          if (sum != 0 && !sum.equals(after.get(field)) && !ofNewFields.remove(sum)) {
            lost.add(field);
          }
        });
    return lost;
  }
}
