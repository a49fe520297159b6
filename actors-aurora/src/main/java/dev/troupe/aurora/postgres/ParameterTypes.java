package dev.troupe.aurora.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.aurora.expressions.Declarations;
import dev.troupe.aurora.postgres.values.Argument;
import dev.troupe.aurora.postgres.values.ColumnType;
import dev.troupe.aurora.postgres.values.JsonArgument;
import dev.troupe.aurora.postgres.values.Parameters;
import dev.troupe.aurora.postgres.values.Reading;
import dev.troupe.aurora.postgres.values.TypeSettings;
import dev.troupe.aurora.postgres.values.TypeSettings.Style;
import dev.troupe.aurora.postgres.wire.PgError;
import dev.troupe.aurora.types.Signature;
import dev.troupe.aurora.types.SqlType;
import dev.troupe.aurora.types.Trait;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Describes a statement's parameters, and reads its arguments by their declared or inferred types.
 */
final class ParameterTypes {
  private static final int UNKNOWN = 705;
  private static final int LONGEST_KEY = 4 << 10;

  final Literals literals;
  final Signature signature;
  private final int[] declared;
  private final boolean declaresTimestamp;
  private final Map<Integer, SqlType> casts;
  private final Supplier<TypeSettings> settings;

  /** Null until the client has asked. */
  private int[] told;

  ParameterTypes(
      int[] declared,
      Map<Integer, SqlType> casts,
      Literals literals,
      Signature signature,
      Supplier<TypeSettings> settings) {
    this.declared = Arrays.stream(declared).map(ParameterTypes::unlessOpen).toArray();
    this.declaresTimestamp =
        Arrays.stream(declared)
            .anyMatch(it -> it == Parameters.TIMESTAMP || it == Parameters.TIMESTAMPTZ);
    this.casts = casts;
    this.literals = literals;
    this.signature = signature;
    this.settings = settings;
  }

  private static int unlessOpen(int oid) {
    return oid == UNKNOWN || oid == Parameters.CSTRING ? Parameters.UNSPECIFIED : oid;
  }

  /** Whether a value of this declared type depends on the signature. */
  static boolean needsSignature(int oid) {
    return switch (unlessOpen(oid)) {
      case Parameters.UNSPECIFIED,
          Parameters.NUMERIC,
          Parameters.TEXT,
          Parameters.VARCHAR,
          Parameters.UUID_TYPE ->
          true;
      default -> Parameters.isTemporal(oid);
    };
  }

  int count() {
    return declared.length;
  }

  /** The types for ParameterDescription, in which the client sends its values from now on. */
  int[] describe() {
    told =
        IntStream.range(0, count())
            .map(i -> declared[i] == Parameters.UNSPECIFIED ? oid(i) : declared[i])
            .toArray();
    return told;
  }

  /** The declarations for a statement whose parameters are forms of these, counted from 1. */
  Declarations declarations(List<Integer> parameters) {
    return settings.get().declarations(parameters.stream().map(this::stated).toList());
  }

  private SqlType stated(int parameter) {
    SqlType type = Parameters.declared(declared[parameter - 1]);
    return type == SqlType.NONE ? casts.getOrDefault(parameter, type) : type;
  }

  private SqlType expected(int index) {
    return casts.getOrDefault(index + 1, signature.parameter(index).type());
  }

  /** A driver converts its value to this type, so it must hold all that the place can take. */
  private int oid(int index) {
    SqlType type = expected(index);
    Signature.Parameter place = signature.parameter(index);
    Style style = settings.get().style();
    boolean postgresTypes = settings.get().postgresTypes();
    boolean whole = type == SqlType.INTEGER && place.has(Trait.STORED, Trait.COMPARED);
    boolean takesSeveral =
        type == SqlType.ANY
            || (!type.isNumber() && type != SqlType.BLOB && place.has(Trait.MEETS_UNTYPED))
            || (type == SqlType.TEXT && place.has(Trait.MOMENT))
            || (!postgresTypes && type.isTemporal() && type != SqlType.DATE)
            // A driver that is told int8 cuts 2.5, and refuses true.
            || (!postgresTypes
                && (whole || type == SqlType.BOOLEAN)
                && !casts.containsKey(index + 1));
    boolean fraction =
        type == SqlType.NUMBER
            || place.has(Trait.WIDE)
            || (type == SqlType.INTEGER && place.has(Trait.FRACTION) && !place.has(Trait.STORED));
    if (style == Style.PLAIN && takesSeveral) {
      return Parameters.CSTRING;
    } else if (style == Style.JSON
        && (type == SqlType.ANY || type == SqlType.NONE)
        && !signature.parameters().isEmpty()) {
      return Parameters.JSON;
    } else if ((style == Style.JSON || style == Style.STRICT) && type == SqlType.BOOLEAN) {
      return Parameters.INT8;
    } else if (type.isNumber() && style != Style.STRICT && (fraction || style == Style.NUMERIC)) {
      return Parameters.NUMERIC;
    }
    ColumnType known =
        ColumnType.of(type, postgresTypes || (style == Style.PLAIN && type == SqlType.DATE));
    return known == null ? Parameters.TEXT : known.oid;
  }

  /** The bytes of NULL are null. Only a value in binary or JSON is sure to have the told type. */
  Argument read(int index, boolean binary, byte[] bytes) {
    if (bytes == null) {
      return Argument.of(null);
    }
    SqlType expected = expected(index);
    boolean inferred = declared[index] == Parameters.UNSPECIFIED;
    int oid =
        told != null && (binary || told[index] == Parameters.JSON) ? told[index] : declared[index];
    if (binary && oid == Parameters.CSTRING && expected.isNumber()) {
      oid = ColumnType.of(expected, false).oid; // from a client that goes by the column
    } else if (binary
        && oid == Parameters.UNSPECIFIED
        && (expected.isNumber() || expected.isTemporal())) {
      throw new PgError(
          "42P18",
          "$%s is binary, but its place takes %s; declare its type, or CAST it AS BLOB"
              .formatted(index + 1, expected));
    }
    boolean open = told != null && inferred && !binary && expected == SqlType.ANY;
    if (open && new String(bytes, UTF_8).chars().anyMatch(c -> c == 0 || c == 0xFFFD)) {
      throw new PgError(
          "42P18",
          "$%s has no type, and seems to be bytes that were sent as text; CAST it AS BLOB or AS TEXT"
              .formatted(index + 1));
    }
    Object value = Parameters.decode(oid, binary, bytes);
    if (!(value instanceof String text)) {
      return inferred && told != null ? asTold(index, value) : Argument.of(value);
    } else if (inferred && oid == Parameters.JSON) {
      return Argument.ofForms(JsonArgument.forms(text));
    } else if (casts.containsKey(index + 1)) {
      // The engine takes a declared time to the type of its cast, by the session's zone.
      SqlType own =
          Parameters.isTemporal(declared[index]) && expected.isTemporal()
              ? Parameters.declared(oid)
              : expected;
      return expected == SqlType.UUID ? Reading.uuid(text) : Argument.of(Casts.value(text, own));
    } else if (oid == Parameters.NUMERIC && expected.isNumber()) {
      return Reading.exactly(text);
    } else if (oid != Parameters.UNSPECIFIED) {
      return new Reading(signature.parameter(index), settings.get()).declared(text, oid);
    }
    Argument argument = reading(index).untyped(text);
    return told != null && expected == SqlType.BLOB ? asTold(index, argument.value()) : argument;
  }

  /** A driver makes bytes of a string, and a whole number of 2.0, if it is told so. */
  private Argument asTold(int index, Object value) {
    if (value instanceof byte[] blob) {
      String text = new String(blob, 0, Math.min(blob.length, LONGEST_KEY), UTF_8);
      // A range over both forms would begin before all blobs.
      return Arrays.equals(text.getBytes(UTF_8), blob)
              && !signature.parameter(index).has(Trait.FRACTION)
          ? Argument.ofForms(List.of(blob, text))
          : Argument.of(blob);
    } else if (value instanceof String text) {
      return Argument.ofForms(List.of(text, text.getBytes(UTF_8)));
    }
    boolean fraction =
        expected(index) == SqlType.REAL && signature.parameter(index).has(Trait.DIVIDES);
    return Argument.of(fraction ? (Object) ((Number) value).doubleValue() : value);
  }

  /** The arguments for the parameters that stand for literals. */
  List<Argument> ofLiterals() {
    List<String> texts = literals.texts();
    return IntStream.range(0, texts.size())
        .mapToObj(i -> reading(literals.before() + i).literal(texts.get(i)))
        .toList();
  }

  private Reading reading(int index) {
    Signature.Parameter place = signature.parameter(index);
    // The signature does not know that a declared timestamp makes one of a date beside it.
    return new Reading(declaresTimestamp ? place.with(Trait.KEEPS_HOUR) : place, settings.get());
  }
}
