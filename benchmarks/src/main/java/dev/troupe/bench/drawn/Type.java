package dev.troupe.bench.drawn;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Collectors;

/** The types of columns. The values of each are numbered, and all but strings rise with that. */
enum Type {
  INT("int", "Integer", "INTEGER"),
  LONG("long", "Long", "BIGINT"),
  DECIMAL("BigDecimal", "BigDecimal", "DECIMAL(18,2)"),
  DOUBLE("double", "Double", "DOUBLE"),
  DATE("LocalDate", "LocalDate", "DATE"),
  TIME("Instant", "Instant", "TIMESTAMP"),
  FLAG("boolean", "Boolean", "BOOLEAN"),
  NAME("String", "String", "STRING"),
  TEXT("String", "String", "STRING");

  static final List<String> WORDS =
      List.of(
          ("north late parcel order refund blue customer the asked of warehouse twice invoice"
                  + " Zürich broken a")
              .split(" "));

  private static final long FIRST_SECOND = 1_600_000_000;
  private static final LocalDate FIRST_DAY = LocalDate.of(2018, 1, 1);

  final String plain;
  final String boxed;
  final String sql;

  Type(String plain, String boxed, String sql) {
    this.plain = plain;
    this.boxed = boxed;
    this.sql = sql;
  }

  boolean isNumber() {
    return compareTo(DOUBLE) <= 0;
  }

  boolean rises() {
    return compareTo(TIME) <= 0;
  }

  /** DuckDB's expression for the value whose number is the expression {@code n}. */
  String value(String n, Layout layout) {
    String words = WORDS.stream().collect(Collectors.joining("','", "['", "']"));
    String second = "(" + FIRST_SECOND + " + 31 * #)";
    String text =
        "@[1 + # % 16] || ' ' || @[1 + # // 16 % 16] || ' ' || @[1 + # // 256 % 16] || ' ' || #"
            + " || CASE # % 20 WHEN 3 THEN ', or so' WHEN 7 THEN ' \"as is\"'"
            + (layout.lineBreaks() ? " WHEN 11 THEN chr(10) || '1,2'" : "")
            + " ELSE '' END";
    String template =
        switch (this) {
          case INT -> "#::INTEGER";
          case LONG -> "# * 1009 - 5000";
          case DECIMAL -> "(#::DECIMAL(15,0) * 0.01)::DECIMAL(18,2)";
          case DOUBLE -> "(# + 1) / 7";
          case DATE -> "DATE '" + FIRST_DAY + "' + #::INTEGER";
          case TIME ->
              layout.format().isText()
                  ? "make_timestamp(1000000 * " + second + ")"
                  : "to_timestamp" + second;
          case FLAG -> "# = 1";
          case NAME -> "@[1 + # % 16] || '-' || #";
          case TEXT -> text;
        };
    return template.replace("#", n).replace("@", words);
  }

  /** About the value with this number, for a type that {@link #rises}. */
  Code literal(long n) {
    return switch (this) {
      case INT -> new Code("" + n, "" + n);
      case LONG -> new Code((n * 1009 - 5000) + "L", "" + (n * 1009 - 5000));
      case DECIMAL -> Code.of("new BigDecimal(\"#\")", "#", BigDecimal.valueOf(n, 2));
      case DOUBLE -> Code.of("#.5", "#.5e0", n / 7);
      case DATE -> Code.of("LocalDate.parse(\"#\")", "DATE '#'", FIRST_DAY.plusDays(n));
      case TIME ->
          Code.of("Instant.parse(\"#\")", "'#'", Instant.ofEpochSecond(FIRST_SECOND + 31 * n));
      case FLAG, NAME, TEXT -> throw new IllegalStateException(this + " has no order of numbers");
    };
  }
}
