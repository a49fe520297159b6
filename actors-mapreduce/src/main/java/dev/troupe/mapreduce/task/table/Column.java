package dev.troupe.mapreduce.task.table;

import dev.troupe.mapreduce.api.JsonValue;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A column's name and type.
 *
 * @param children the fields of a record, the element of a list, or the key and value of a map
 * @param precision of a decimal, like {@code scale}; of an int that {@link Constraints} narrow, its
 *     bits
 * @param declared the user's record or enum; else null
 */
public record Column(
    String name,
    Kind kind,
    boolean optional,
    List<Column> children,
    int precision,
    int scale,
    Class<?> declared) {
  /** The most digits that Spark and DuckDB read in a decimal. */
  static final int MAX_DIGITS = 38;

  /** Of a decimal whose digits nobody has named, as in Spark. */
  public static final int USUAL_SCALE = 18;

  private static final int PLACEHOLDER = -1;

  /** The types, each with the class of its plain values. Numbers stand from narrow to wide. */
  public enum Kind {
    INT(Integer.class),
    LONG(Long.class),
    DECIMAL(BigDecimal.class),
    FLOAT(Float.class),
    DOUBLE(Double.class),
    BOOLEAN(Boolean.class),
    STRING(String.class),
    BYTES(byte[].class),
    DATE(LocalDate.class),
    TIME(LocalTime.class),
    DATE_TIME(LocalDateTime.class),
    INSTANT(Instant.class),
    LIST(List.class),
    MAP(Map.class),
    RECORD(Map.class),
    /** The file declares no type, as in CSV and JSON. */
    UNKNOWN(Void.class);

    private static final List<Kind> SCALARS = List.copyOf(EnumSet.range(INT, INSTANT));

    public final Class<?> plain;

    Kind(Class<?> plain) {
      this.plain = plain;
    }

    static Optional<Kind> ofScalar(Class<?> type) {
      for (Kind kind : SCALARS) {
        if (kind.plain == type) {
          return Optional.of(kind);
        }
      }
      return Optional.empty();
    }

    boolean isNumber() {
      return compareTo(DOUBLE) <= 0;
    }
  }

  /** An optional column. */
  public static Column of(String name, Kind kind) {
    return of(name, kind, List.of());
  }

  public static Column of(String name, Kind kind, List<Column> children) {
    return new Column(name, kind, true, children, 0, 0, null);
  }

  public static Column row(List<Column> fields) {
    return of("row", Kind.RECORD, fields);
  }

  public static Column decimal(String name, int precision, int scale) {
    return new Column(name, Kind.DECIMAL, true, List.of(), precision, scale, null);
  }

  /**
   * A column to which no run has brought a value, and which is stored as strings for lack of a
   * type.
   */
  public static Column placeholder(String name) {
    return new Column(name, Kind.STRING, true, List.of(), PLACEHOLDER, 0, null);
  }

  /** Whether it is the decimal of those who have named no digits. */
  public boolean isUsualDecimal() {
    return precision == MAX_DIGITS && scale == USUAL_SCALE;
  }

  public boolean isPlaceholder() {
    return precision == PLACEHOLDER;
  }

  /** Whether it is a placeholder, or has one at any depth. */
  public boolean hasPlaceholder() {
    return isPlaceholder() || children.stream().anyMatch(Column::hasPlaceholder);
  }

  /** Whether no value has given it a type. */
  public boolean isUntyped() {
    return kind == Kind.UNKNOWN || isPlaceholder();
  }

  public Column with(String otherName, boolean isOptional) {
    return new Column(otherName, kind, isOptional, children, precision, scale, declared);
  }

  /** Whether this decimal has space for the number without rounding. */
  boolean holds(BigDecimal number) {
    return number.signum() == 0
        || ((long) number.precision() - number.scale() <= precision - scale
            && (number.scale() <= scale || number.stripTrailingZeros().scale() <= scale));
  }

  public Column child(int index) {
    return children.get(index);
  }

  public Class<?> scalarClass() {
    return declared == null ? kind.plain : declared;
  }

  /** The type as a record would declare it. */
  public String typeName() {
    return switch (kind) {
      case LIST -> "List<" + child(0).typeName() + ">";
      case MAP -> "Map<" + child(0).typeName() + ", " + child(1).typeName() + ">";
      case RECORD ->
          children.stream()
              .map(field -> field.typeName() + " " + field.name)
              .collect(Collectors.joining(", ", "record(", ")"));
      case UNKNOWN -> "String";
      default -> scalarClass().getSimpleName();
    };
  }

  /** For JSON, which {@link #parse} reads as an optional column. */
  public List<Object> toPlain() {
    return List.of(
        name, kind.name(), children.stream().map(Column::toPlain).toList(), precision, scale);
  }

  public static Column parse(JsonValue json) {
    return new Column(
        json.get(0).asString(),
        Kind.valueOf(json.get(1).asString()),
        true,
        json.get(2).asList().stream().map(Column::parse).toList(),
        (int) json.get(3).asLong(),
        (int) json.get(4).asLong(),
        null);
  }
}
