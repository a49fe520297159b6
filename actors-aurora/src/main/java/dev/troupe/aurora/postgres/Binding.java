package dev.troupe.aurora.postgres;

import dev.troupe.aurora.postgres.Comparisons.Bound;
import dev.troupe.aurora.postgres.Comparisons.Comparison;
import dev.troupe.aurora.postgres.Comparisons.Operand;
import dev.troupe.aurora.postgres.values.Argument;
import dev.troupe.aurora.postgres.values.Parameters;
import dev.troupe.aurora.tokens.TokenEditor;
import dev.troupe.aurora.types.Signature;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Puts arguments into their statement. Rows may have {@code 2024-01-02 +01} for a date and {@code
 * true} for 1, and must still be found. So the first form is stored, and comparisons are rewritten
 * to accept all, in ways that keep their index. The engine does that for timestamps.
 */
final class Binding {
  private final List<Object> values = new ArrayList<>();
  private final List<Argument> arguments;
  private final Map<Object, String> added = new HashMap<>();
  private final Signature signature;
  private final Literals literals;

  /** The number of the client's parameters. The others stand for literals. */
  private final int own;

  /** For each value, the number of the parameter of which it is a form. */
  private final List<Integer> origins = new ArrayList<>();

  private boolean inView;

  Binding(List<Argument> given, ParameterTypes types) {
    signature = types.signature;
    literals = types.literals;
    own = given.size();
    IntStream.rangeClosed(1, own).forEach(origins::add);
    given.forEach(it -> values.add(it.value()));
    arguments = new ArrayList<>(given);
    if (own == literals.before()) {
      arguments.addAll(types.ofLiterals());
    }
  }

  /** The client's, and behind them those that {@link #rewrite} has added. */
  List<Object> arguments() {
    return values;
  }

  List<Integer> origins() {
    return origins;
  }

  Command rewrite(Command command) {
    if (!(command instanceof Command.Sql sql) || sql.statements().size() != 1) {
      return command;
    }
    String text = sql.statements().get(0);
    inView = sql.tag().equals(Probe.VIEW);
    if (IntStream.range(0, arguments.size()).anyMatch(this::changesText)) {
      text = new Rewrite(arguments.size() > own ? literals.sql() : text, true).run();
      TokenEditor tokens = new TokenEditor(text);
      int used = IntStream.range(0, tokens.size()).map(tokens::parameter).max().orElse(0);
      values.subList(Math.min(used, values.size()), values.size()).clear();
    }
    return new Command.Sql(
        List.of(text), sql.kind(), sql.tag(), Math.max(sql.parameters(), values.size()));
  }

  private boolean changesText(int index) {
    Argument it = arguments.get(index);
    return !it.isPlain() || (index >= own && !it.value().equals(literals.texts().get(index - own)));
  }

  /** The SQL for one of a parameter's forms. */
  private String sql(int parameter, Object form) {
    if (parameter > own) {
      // The plus tells later writes that the view does not depend on this text.
      return (inView && form instanceof String ? "+" : "") + Casts.literal(form);
    } else if (Objects.equals(form, values.get(parameter - 1))) {
      return "?" + parameter;
    }
    return added.computeIfAbsent(
        List.of(parameter, form),
        key -> {
          values.add(form);
          origins.add(parameter);
          return "?" + values.size();
        });
  }

  /** Rewrites a statement, or the lookup of one of its parameters. */
  final class Rewrite {
    final TokenEditor tokens;
    private final boolean isStatement;

    private Rewrite(String sql, boolean isStatement) {
      this.isStatement = isStatement;
      tokens = new TokenEditor(sql);
    }

    private String run() {
      List<Comparison> all = Comparisons.of(tokens);
      Set<Integer> compared = new HashSet<>();
      all.forEach(it -> it.operands().forEach(side -> compared.addAll(side.values())));
      for (int at = 0; at < tokens.size(); at++) {
        if (argument(at) != null) {
          tokens.replace(at, at, alone(at, compared));
        }
      }
      UntypedComparisons untyped = new UntypedComparisons(this);
      for (Comparison it : all) {
        boolean open =
            isStatement && !places(it.operands(), side -> side.either() != null).isEmpty();
        String text =
            it.operator().equals("NULL") ? "" : open ? untyped.rewritten(it) : inAllForms(it);
        if (!text.isEmpty()) {
          tokens.replace(it.first(), it.last(), "(" + text + ")");
        }
      }
      return tokens.edited();
    }

    /** Null unless the token is a parameter. */
    Argument argument(int at) {
      int parameter = tokens.parameter(at);
      return parameter > 0 && parameter <= arguments.size() ? arguments.get(parameter - 1) : null;
    }

    /** The SQL for a parameter, unless its comparison has a better one. */
    private String alone(int at, Set<Integer> operands) {
      int parameter = tokens.parameter(at);
      boolean compared = operands.contains(at);
      Argument it = argument(at);
      Signature.Parameter place = signature.parameter(parameter - 1);
      String sql = sql(parameter, it.value());
      if (!isStatement) {
        return sql;
      } else if (!compared && !it.remedy().isEmpty()) {
        throw it.ambiguous(parameter > own ? Parameters.shown(sql) : "$" + parameter);
      } else if (it.forms().size() > 1 && !place.lookup().isEmpty()) {
        // In a unique key and a row value it takes the form that a row has.
        sql = "coalesce((%s), %s)".formatted(new Rewrite(place.lookup(), false).run(), sql);
      }
      return it.cast().isEmpty() ? sql : "CAST(" + sql + " AS " + it.cast() + ")";
    }

    /** The tokens of the operands' parameters that are of a kind. */
    List<Integer> places(Stream<Operand> operands, Predicate<Argument> kind) {
      return operands
          .flatMap(it -> it.values().stream())
          .filter(at -> argument(at) != null && kind.test(argument(at)))
          .toList();
    }

    /** The SQL for these parameters, each in the form that is chosen for it. */
    Map<Integer, String> chosen(List<Integer> places, Function<Argument, Object> form) {
      Map<Integer, String> all = new HashMap<>();
      places.forEach(at -> all.put(at, sql(tokens.parameter(at), form.apply(argument(at)))));
      return all;
    }

    String text(Operand it, Map<Integer, String> chosen) {
      return "(" + tokens.edited(it.first(), it.last(), chosen) + ")";
    }

    String text(Comparison it, Map<Integer, String> chosen) {
      return "(" + tokens.edited(it.first(), it.last(), chosen) + ")";
    }

    private List<Integer> withForms(Stream<Operand> operands) {
      return places(operands, it -> it.forms().size() > 1);
    }

    /** Empty if it stays as it is. */
    private String inAllForms(Comparison it) {
      List<Integer> places = withForms(it.operands());
      boolean ordersRows = !it.bounds().isEmpty() && !it.left().elements().isEmpty();
      if (places.isEmpty() || ordersRows) {
        return "";
      } else if (it.operator().equals("CASE")) {
        Map<Integer, String> picks = new HashMap<>();
        withForms(it.others().stream()).forEach(at -> picks.put(at, formOf(it.left(), at)));
        return text(it, picks);
      } else if (!it.bounds().isEmpty()) {
        String all =
            it.bounds().stream().map(this::atEndOfForms).collect(Collectors.joining(" AND "));
        return it.negated() ? "NOT (" + all + ")" : all;
      }
      int max = places.stream().mapToInt(at -> argument(at).forms().size()).max().orElseThrow();
      return IntStream.range(0, max)
          .mapToObj(
              i -> text(it, chosen(places, each -> each.forms().get(i % each.forms().size()))))
          .collect(Collectors.joining(it.negated() ? " AND " : " OR "));
    }

    /** The SQL for the form of a parameter that equals a value, or else for its first. */
    private String formOf(Operand value, int at) {
      List<String> all =
          argument(at).forms().stream().map(it -> sql(tokens.parameter(at), it)).toList();
      return all.stream()
          .map(it -> " WHEN " + it + " THEN " + it)
          .collect(
              Collectors.joining(
                  "", "CASE " + text(value, Map.of()), " ELSE " + all.get(0) + " END"));
    }

    /** A range ends at the first or last of the forms that sort next to each other. */
    private String atEndOfForms(Bound bound) {
      List<Integer> small = withBytes(bound.small());
      if (small.isEmpty() == withBytes(bound.great()).isEmpty()) {
        return text(bound, it -> it.outermost(bound.strict()), it -> it.outermost(!bound.strict()));
      }
      // Text sorts before all blobs, so each row is compared with the form that it has.
      Function<Argument, Object> asText = it -> it.as(String.class);
      Function<Argument, Object> asBytes = it -> it.as(byte[].class);
      return "%s AND iif(typeof(%s) = 'blob', %s, %s)"
          .formatted(
              text(bound, asText, asBytes),
              text(small.isEmpty() ? bound.small() : bound.great(), Map.of()),
              text(bound, asBytes, asBytes),
              text(bound, asText, asText));
    }

    private List<Integer> withBytes(Operand side) {
      return places(
          Stream.of(side), it -> it.forms().size() > 1 && it.as(byte[].class) instanceof byte[]);
    }

    private String text(
        Bound it, Function<Argument, Object> small, Function<Argument, Object> great) {
      return text(it.small(), chosen(withForms(Stream.of(it.small())), small))
          + (it.strict() ? " < " : " <= ")
          + text(it.great(), chosen(withForms(Stream.of(it.great())), great));
    }
  }
}
