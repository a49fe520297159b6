package dev.troupe.raft.kv.value;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/** A set. */
public final class SetValue extends Unordered {
  public static final SetValue EMPTY = new SetValue(Tree.BY_NAME, 0, 0);

  /** Redis keeps up to so many integers in their order. */
  private static final int MAX_INTEGERS = 512;

  private static final Pattern INTEGER = Pattern.compile("0|-?[1-9][0-9]{0,17}");
  private static final int LONGEST_INTEGER = 19;

  SetValue(Tree tree, long bytes, long nextPlace) {
    super(tree, bytes, nextPlace);
  }

  /** Of names that all differ. */
  public static SetValue of(List<Element> members) {
    List<Element> placed = new ArrayList<>(members.size());
    members.forEach(e -> placed.add(new Element(e.name(), null, placed.size(), e.hash())));
    placed.sort(Element.BY_NAME);
    return new SetValue(Tree.BY_NAME.append(placed), Element.bytes(placed), placed.size());
  }

  @Override
  public ValueType type() {
    return ValueType.SET;
  }

  @Override
  SetValue create(Tree elements, long bytes, long next) {
    return new SetValue(elements, bytes, next);
  }

  @Override
  public List<Element> shown() {
    return size() <= MAX_INTEGERS && elements().stream().allMatch(SetValue::isInteger)
        ? sorted(
            elements(),
            Comparator.comparingLong(e -> Long.parseLong(new String(e.name(), ISO_8859_1))))
        : super.shown();
  }

  private static boolean isInteger(Element e) {
    return e.name().length <= LONGEST_INTEGER
        && INTEGER.matcher(new String(e.name(), ISO_8859_1)).matches();
  }
}
