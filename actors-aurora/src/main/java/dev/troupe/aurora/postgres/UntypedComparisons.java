package dev.troupe.aurora.postgres;

import static dev.troupe.aurora.types.AmbiguityCheck.FUNCTION;
import static dev.troupe.aurora.types.AmbiguityCheck.NUMBER;
import static dev.troupe.aurora.types.AmbiguityCheck.PARAMETER_BITS;
import static dev.troupe.aurora.types.AmbiguityCheck.TEXT;

import dev.troupe.aurora.expressions.Declarations;
import dev.troupe.aurora.postgres.Comparisons.Bound;
import dev.troupe.aurora.postgres.Comparisons.Comparison;
import dev.troupe.aurora.postgres.Comparisons.Operand;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Rewrites the comparisons of a parameter that may be 7 or "7", so that it takes the type of the
 * other operand. Each row tells the engine its type. The statement fails if the reading matters,
 * and the rows have numbers both as numbers and as text.
 */
final class UntypedComparisons {
  private final Binding.Rewrite statement;
  private int guards;

  UntypedComparisons(Binding.Rewrite statement) {
    this.statement = statement;
  }

  /** Empty if it stays as it is. */
  String rewritten(Comparison it) {
    List<Integer> left = open(Stream.of(it.left()));
    List<Integer> right = open(it.others().stream());
    boolean rows = it.left().elements().size() > 1;
    if (!it.bounds().isEmpty()) {
      List<String> all = it.bounds().stream().map(this::ordered).toList();
      return (it.negated() ? "NOT (" : "(") + String.join(" AND ", all) + ")";
    } else if (it.operator().equals("CASE") || (rows && !it.operator().equals("IN"))) {
      Map<Integer, String> picks = new HashMap<>();
      it.others().forEach(other -> pick(it.left(), other, !rows, picks));
      return statement.text(it, picks);
    }
    List<Integer> places = open(it.operands());
    if ((!left.isEmpty() && !right.isEmpty()) || (rows && places.size() > 1)) {
      requireSettled(places);
      return "";
    }
    String text = statement.text(it, asText(places));
    String number = statement.text(it, asNumber(places));
    String guard;
    if (rows || (right.isEmpty() && it.operator().equals("IN"))) {
      String found = it.negated() ? "0" : "1";
      guard =
          "%s(%s, CASE (%3$s IS %5$s) - (%4$s IS %5$s) WHEN 1 THEN %6$s WHEN -1 THEN %7$s END)"
              .formatted(FUNCTION, parameter(places), text, number, found, TEXT, NUMBER);
    } else {
      Operand peer = left.isEmpty() ? it.left() : it.others().get(0);
      guard = guard(places, text(peer), text + " IS NOT " + number);
    }
    return guard + " AND (" + text + (it.negated() ? " AND " : " OR ") + number + ")";
  }

  /** Numbers sort before all text, so an index serves both readings. */
  private String ordered(Bound bound) {
    List<Integer> small = open(Stream.of(bound.small()));
    List<Integer> great = open(Stream.of(bound.great()));
    Map<Integer, String> widest = asNumber(small);
    widest.putAll(asText(great));
    if (!bound.small().elements().isEmpty() || small.isEmpty() == great.isEmpty()) {
      Map<Integer, String> picks = new HashMap<>();
      pick(bound.small(), bound.great(), true, picks);
      return text(bound, widest) + " AND " + text(bound, picks);
    }
    List<Integer> places = small.isEmpty() ? great : small;
    Operand own = small.isEmpty() ? bound.great() : bound.small();
    String peer = text(small.isEmpty() ? bound.small() : bound.great());
    return "%s AND %s(%3$s AND %5$s < %6$s OR %4$s AND %5$s >= %6$s)"
        .formatted(
            guard(places, peer, differs(own, peer, true)),
            small.isEmpty() ? "" : text(bound, widest) + " AND ",
            text(bound, asNumber(places)),
            text(bound, asText(places)),
            peer,
            Declarations.FIRST_TEXT);
  }

  /** Lets each parameter of two values or rows choose its reading by its counterpart. */
  private void pick(Operand one, Operand other, boolean ordered, Map<Integer, String> picks) {
    if (!one.elements().isEmpty() && one.elements().size() == other.elements().size()) {
      for (int i = 0; i < one.elements().size(); i++) {
        pick(one.elements().get(i), other.elements().get(i), ordered, picks);
      }
      return;
    }
    Operand own = open(Stream.of(one)).isEmpty() ? other : one;
    List<Integer> places = open(Stream.of(one, other));
    if (places.isEmpty()) {
      return;
    } else if (places.size() > open(Stream.of(own)).size()
        || one.elements().size() != other.elements().size()) {
      requireSettled(places);
      return;
    }
    String peer = text(own.equals(one) ? other : one);
    String isText =
        guard(places, peer, differs(own, peer, ordered)) + " AND typeof(" + peer + ") = 'text'";
    Map<Integer, String> numbers = asNumber(places);
    asText(places)
        .forEach(
            (at, text) ->
                picks.put(at, "iif(%s, %s, %s)".formatted(isText, text, numbers.get(at))));
  }

  private String differs(Operand own, String peer, boolean ordered) {
    List<Integer> places = open(Stream.of(own));
    String test =
        ordered
            ? "(%1$s < %2$s, %1$s > %2$s) IS NOT (%1$s < %3$s, %1$s > %3$s)"
            : "(%1$s = %2$s) IS NOT (%1$s = %3$s)";
    return test.formatted(
        peer, statement.text(own, asText(places)), statement.text(own, asNumber(places)));
  }

  /**
   * The parameter's own key gets the rows for which its reading matters. Two further keys set such
   * a row against any row of the other type in this comparison.
   */
  private String guard(List<Integer> places, String peer, String differs) {
    List<String> notes = new ArrayList<>();
    for (int key : new int[] {0, ++guards, ++guards}) {
      notes.add(FUNCTION + "(" + ((key << PARAMETER_BITS) + parameter(places)) + ", ");
    }
    String type = "iif(typeof(%s) = 'text', %s, %s))".formatted(peer, TEXT, NUMBER);
    return "CASE WHEN %1$s THEN %2$s WHEN typeof(%3$s) IN ('integer', 'real') THEN %4$s WHEN CAST(%3$s AS NUMERIC) = %3$s THEN %5$s ELSE 1 END"
        .formatted(
            differs,
            String.join(type + " AND ", notes) + type,
            peer,
            notes.get(1) + NUMBER + ")",
            notes.get(2) + TEXT + ")");
  }

  /** Where no row can tell, other uses must have given them a type. */
  private void requireSettled(List<Integer> places) {
    for (int at : places) {
      if (!statement.argument(at).remedy().isEmpty()) {
        throw statement.argument(at).ambiguous("$" + statement.tokens.parameter(at));
      }
    }
  }

  private int parameter(List<Integer> places) {
    return statement.tokens.parameter(places.get(0));
  }

  private List<Integer> open(Stream<Operand> operands) {
    return statement.places(operands, it -> it.either() != null);
  }

  private Map<Integer, String> asText(List<Integer> places) {
    return statement.chosen(places, it -> it.either().text());
  }

  private Map<Integer, String> asNumber(List<Integer> places) {
    return statement.chosen(places, it -> it.either().number());
  }

  private String text(Operand it) {
    return statement.text(it, Map.of());
  }

  private String text(Bound it, Map<Integer, String> chosen) {
    return statement.text(it.small(), chosen)
        + (it.strict() ? " < " : " <= ")
        + statement.text(it.great(), chosen);
  }
}
