package dev.troupe.aurora.types;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/** A node of the data flow: the content of a register, a record, or a field of a cursor's rows. */
final class Value {
  /** How a value comes from its sources. */
  enum Derivation {
    COPY,
    CALCULATION,
    SUBSTRING;

    SqlType apply(SqlType source) {
      boolean unknown = source == SqlType.NONE;
      return switch (this) {
        case COPY -> source;
        case CALCULATION ->
            unknown || source.isNumber() ? source.join(SqlType.INTEGER) : SqlType.NUMBER;
        case SUBSTRING -> unknown || source == SqlType.BLOB ? source : SqlType.TEXT;
      };
    }
  }

  SqlType type;
  Derivation derivation = Derivation.COPY;

  /** The traits of a parameter that meets it. */
  final Set<Trait> lends = EnumSet.noneOf(Trait.class);

  /** Set for a parameter or a literal. */
  Instruction constant;

  /** Set for a column of a table or index. */
  Schema.Column column;

  /** Set for a record. */
  IntFunction<Value> fields;

  private final Supplier<List<Value>> finder;
  private List<Value> sources;

  /** The sources are found at their first use, because loops make values depend on each other. */
  Value(SqlType type, Supplier<List<Value>> finder) {
    this.type = type;
    this.finder = finder;
  }

  List<Value> sources() {
    if (sources == null) {
      sources = List.of();
      sources = finder.get();
    }
    return sources;
  }

  /** Includes its sources' types in its own, and tells whether that has changed. */
  boolean widen() {
    SqlType before = type;
    int traits = lends.size();
    for (Value source : sources()) {
      type = type.join(derivation.apply(source.type));
      if (derivation == Derivation.COPY) {
        lends.addAll(source.lends);
      } else if (source.lends.contains(Trait.WIDE)) {
        lends.add(Trait.WIDE);
      }
    }
    return type != before || lends.size() != traits;
  }

  boolean isParameter() {
    return constant != null && constant.is("Variable");
  }

  /** The constant as SQL. */
  String sql() {
    return switch (constant.opcode()) {
      case "Variable" -> "?" + constant.p1();
      case "Integer" -> String.valueOf(constant.p1());
      case "Int64" -> constant.p4();
      default -> "'" + constant.p4().replace("'", "''") + "'";
    };
  }
}
