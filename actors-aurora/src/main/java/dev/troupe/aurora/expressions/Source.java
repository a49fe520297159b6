package dev.troupe.aurora.expressions;

import dev.troupe.aurora.tokens.TokenEditor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;

/** The text of a statement, with the readers' position in it and the rules' changes to it. */
final class Source {
  final TokenEditor tokens;
  final Declarations declarations;
  int at;

  /** Whether the text goes into the schema, where it can use none of our functions. */
  boolean inSchema;

  /** Whether it is a view's, whose literals the port has not read. */
  boolean isView;

  /** Whether it is a unique index's, which keeps its text. */
  boolean isKey;

  private final String sql;
  private boolean changed;

  /** The readers' failure on a text that is not of their grammar. */
  static final class Unreadable extends RuntimeException {
    private static final long serialVersionUID = 1;

    Unreadable(String token) {
      super(token, null, false, false);
    }
  }

  Source(String sql, Declarations declarations) {
    this.sql = sql;
    this.declarations = declarations;
    tokens = new TokenEditor(sql);
  }

  String word() {
    return tokens.keyword(at);
  }

  boolean is(String... words) {
    return Arrays.asList(words).contains(word());
  }

  /** Passes the token if it is one of these. */
  boolean take(String... words) {
    boolean comes = is(words);
    at += comes ? 1 : 0;
    return comes;
  }

  void expect(String... words) {
    if (!take(words)) {
      throw new Unreadable(tokens.text(at));
    }
  }

  /** Goes to the first of these outside parentheses, or to the end of the statement or group. */
  void skipTo(String... words) {
    for (int depth = 0; !is("", ";") && (depth > 0 || !(is(")") || is(words))); at++) {
      depth += is("(") ? 1 : is(")") ? -1 : 0;
    }
  }

  String name() {
    if (is("", ";", "(", ")", ",")) {
      throw new Unreadable(word());
    }
    return tokens.unquoted(at++).toUpperCase(Locale.ROOT);
  }

  /** Leaves out the schema. */
  String tableName() {
    String name = name();
    return take(".") ? name() : name;
  }

  /** The names in the parentheses that come next, if any. */
  List<String> names() {
    return is("(") ? inParentheses(() -> list(this::name)) : List.of();
  }

  <T> List<T> list(Supplier<T> element) {
    List<T> all = new ArrayList<>();
    do {
      all.add(element.get());
    } while (take(","));
    return all;
  }

  <T> T inParentheses(Supplier<T> content) {
    expect("(");
    T result = content.get();
    expect(")");
    return result;
  }

  /** The expression that ends here, still without a type. */
  Term since(int first) {
    return new Term(Type.of(Kind.OTHER), first, at - 1);
  }

  String text(Term term) {
    if (term.first() < 0) {
      throw TypedSql.refusal(
          "converting or comparing a column of *, USING or a compound query",
          "the columns by their names, with a CAST for each parameter, and joins with ON");
    }
    return tokens.edited(term.first(), term.last(), Map.of()).strip();
  }

  Term replace(Term term, String text) {
    if (!text.equals(text(term))) {
      tokens.replace(term.first(), term.last(), text);
      changed = true;
    }
    return term;
  }

  void append(int token, String text) {
    tokens.append(token, text);
    changed |= !text.isEmpty();
  }

  String edited() {
    return changed ? tokens.edited() : sql;
  }
}
