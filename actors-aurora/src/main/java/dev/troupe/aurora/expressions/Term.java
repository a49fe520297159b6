package dev.troupe.aurora.expressions;

import java.util.List;

/**
 * An expression with its type and its tokens.
 *
 * @param first negative for a column that has no text of its own, as one of {@code *}
 * @param exact the SQL for all digits of a calculated number, as text; else empty
 * @param isAsText whether the statement asks for its text, by a CAST or a collation
 * @param parts the values of a row; else empty
 */
record Term(Type type, int first, int last, String exact, boolean isAsText, List<Term> parts) {
  Term(Type type, int first, int last) {
    this(type, first, last, "", false, List.of());
  }

  static Term of(Type type) {
    return new Term(type, -1, -1);
  }

  Kind kind() {
    return type.kind();
  }

  int scale() {
    return type.scale();
  }

  Term as(Type other) {
    return new Term(other, first, last);
  }

  Term as(Kind other) {
    return as(Type.of(other));
  }

  Term at(Term place) {
    return new Term(type, place.first, place.last, exact, isAsText, parts);
  }

  Term withExact(String sql) {
    return new Term(type, first, last, sql, isAsText, parts);
  }

  Term asText() {
    return new Term(type, first, last, exact, true, parts);
  }

  List<Term> values() {
    return parts.isEmpty() ? List.of(this) : parts;
  }
}
