package dev.troupe.kryo;

import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The order of the components of an application's record, or of the constants of its enum. It
 * travels in Pekko's manifest, so that a version with another order reads the bytes by name.
 * Journals keep it, so its text never changes.
 *
 * @param names two characters of each name's hash
 * @param text its entry in a manifest
 * @param flat whether no other record or enum can stand in a value
 */
record Layout(List<String> names, String text, boolean flat) {
  /** The place of a name that the reader lacks. */
  static final int UNKNOWN = -1;

  private static final String DIGITS =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

  private Layout(int id, List<String> names, boolean flat) {
    this(names, names.isEmpty() ? "" : id + ":" + String.join("", names) + ";", flat);
  }

  static Layout of(int id, Class<?> type) {
    if (type.isEnum()) {
      Stream<String> names = Stream.of(type.getEnumConstants()).map(it -> ((Enum<?>) it).name());
      return new Layout(id, names.map(name -> hash(type, name)).toList(), true);
    }
    RecordComponent[] components = type.getRecordComponents();
    return new Layout(
        id,
        Stream.of(components).map(RecordComponent::getName).map(name -> hash(type, name)).toList(),
        Stream.of(components)
            .map(RecordComponent::getType)
            .allMatch(it -> it.isPrimitive() || it == String.class || it == byte[].class));
  }

  private static String hash(Class<?> type, String field) {
    String name =
        Stream.of(type.getDeclaredFields())
            .filter(it -> it.getName().equals(field) && it.isAnnotationPresent(StoredAs.class))
            .map(it -> it.getAnnotation(StoredAs.class).value())
            .findFirst()
            .orElse(field);
    int bits = (name.hashCode() * 0x9E3779B9) >>> 20;
    return "" + DIGITS.charAt(bits >> 6) + DIGITS.charAt(bits & 63);
  }

  /**
   * Gives each of a writer's names its place here. Names that the writer has appended are left out.
   */
  int[] placesOf(String written) {
    List<String> theirs =
        IntStream.range(0, written.length() / 2)
            .mapToObj(at -> written.substring(2 * at, 2 * at + 2))
            .toList();
    int[] places = IntStream.range(0, theirs.size()).map(at -> placeOf(at, theirs)).toArray();
    int known = places.length;
    while (known > names.size() && places[known - 1] == UNKNOWN) {
      known--;
    }
    return Arrays.copyOf(places, known);
  }

  private int placeOf(int at, List<String> theirs) {
    String name = theirs.get(at);
    if (at < names.size() && names.get(at).equals(name)) {
      return at;
    }
    int moved = names.indexOf(name);
    boolean unique =
        moved == names.lastIndexOf(name) && theirs.indexOf(name) == theirs.lastIndexOf(name);
    return unique ? moved : UNKNOWN;
  }
}
