package dev.troupe.aurora.postgres.values;

import dev.troupe.aurora.postgres.wire.PgError;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * The value of a parameter or a literal, as {@code Binding} puts it into its statement.
 *
 * @param forms the one to store, and then others under which rows may have the same value
 * @param remedy the cast for its other reading, if it needs one outside comparisons; else empty
 * @param either its two readings for a value without a type; mostly null
 * @param cast the type that only its value shows; mostly empty
 */
public record Argument(List<Object> forms, String remedy, Either either, String cast) {
  public record Either(String text, Object number) {}

  public static Argument of(Object value) {
    return ofForms(Collections.singletonList(value));
  }

  public static Argument ofForms(List<Object> forms) {
    return new Argument(forms, "", null, "");
  }

  static Argument cast(String text, String type) {
    return new Argument(List.of(text), "", null, type);
  }

  public Object value() {
    return forms.get(0);
  }

  /** The first or last of the forms next to its value. One such as 2024/3/1 sorts elsewhere. */
  public Object outermost(boolean last) {
    if (!(value() instanceof String own)) {
      return value();
    }
    Comparator<String> order = last ? Comparator.naturalOrder() : Comparator.reverseOrder();
    return forms.stream()
        .filter(String.class::isInstance)
        .map(String.class::cast)
        .filter(it -> it.startsWith(own) || own.startsWith(it))
        .max(order)
        .orElseThrow();
  }

  /** Its form of this class, or else its value. */
  public Object as(Class<?> kind) {
    return forms.stream().filter(kind::isInstance).findFirst().orElse(value());
  }

  /** Whether it needs no change of the statement. */
  public boolean isPlain() {
    return forms.size() == 1 && remedy.isEmpty() && either == null && cast.isEmpty();
  }

  /** The error for a place where its readings differ, and no row tells which one is meant. */
  public PgError ambiguous(String name) {
    return new PgError(
        "42P18",
        "%1$s has no type, and its value can be read in two ways; CAST it, as CAST(%1$s AS TEXT) or %2$s"
            .formatted(name, remedy.formatted(name)));
  }
}
