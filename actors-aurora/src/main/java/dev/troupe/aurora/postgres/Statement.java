package dev.troupe.aurora.postgres;

import dev.troupe.aurora.SqlColumn;
import dev.troupe.aurora.postgres.values.ColumnType;
import dev.troupe.aurora.postgres.values.ResultTypes;
import dev.troupe.aurora.postgres.values.TypeSettings;
import dev.troupe.aurora.postgres.wire.Formats;
import dev.troupe.aurora.tokens.Tokens;
import dev.troupe.aurora.types.Signature;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** A parsed statement, with what the client was last told about its columns. */
final class Statement {
  final String text;
  final Command command;
  final ParameterTypes parameters;
  private final long bytes;
  ResultTypes results;

  /** Both are null until the client has been told. */
  List<SqlColumn> columns;

  ColumnType[] types;

  /** Whether the types were chosen with rows at hand, as they would be after a new Parse. */
  boolean learnt;

  /** Whether the client has asked for the types before it sent any arguments. */
  private boolean askedAhead;

  Statement(String text, Command command, ParameterTypes parameters, ResultTypes results) {
    this.text = text;
    this.command = command;
    this.parameters = parameters;
    this.results = results;
    long lookups = 0;
    for (Signature.Parameter it : results.signature().parameters()) {
      lookups += 32L + it.lookup().length();
    }
    bytes = 512 + 6L * text.length() + 8L * parameters.count() + lookups;
  }

  /** One without parameters, which is not compiled before it runs. */
  static Statement untyped(String text, Variables variables) {
    return new Statement(
        text,
        Translation.of(text),
        new ParameterTypes(
            new int[0], Map.of(), Literals.NONE, Signature.UNKNOWN, variables::types),
        new ResultTypes(Signature.UNKNOWN, TypeSettings.PRINTED));
  }

  long bytes() {
    return bytes;
  }

  /** Chooses its types with its first rows at hand. */
  void learn(List<SqlColumn> found, List<List<Object>> rows) {
    columns = found;
    learnt = true;
    types = new ColumnType[columns.size()];
    Arrays.setAll(types, i -> results.of(columns.get(i), i, rows, askedAhead));
  }

  /**
   * Chooses its types before it runs. Those that no declaration fixes stay as in {@code last}, if
   * any.
   */
  void foresee(Signature signature, ColumnType[] last, boolean unbound) {
    results = new ResultTypes(signature, results.settings());
    columns = signature.columns();
    learnt = false;
    askedAhead |= unbound;
    types = new ColumnType[columns.size()];
    boolean known = last != null && last.length == types.length;
    Arrays.setAll(
        types,
        i ->
            known && (columns.get(i).declaredType().isEmpty() || results.isOpen(columns.get(i), i))
                ? last[i]
                : results.ahead(columns.get(i), i, unbound));
  }

  boolean hasColumns(List<SqlColumn> found) {
    boolean same = found.size() == columns.size();
    for (int i = 0; same && i < found.size(); i++) {
      same = ResultTypes.isSame(columns.get(i), found.get(i));
    }
    return same;
  }

  void describe(Formats formats, Replies replies) {
    if (columns.isEmpty()) {
      replies.empty('n');
    } else {
      formats.check(types.length);
      replies.rowDescription(columns, types, formats);
    }
  }

  /** Whether a write's rows may not fit: types told earlier, or a mixture of blobs and text. */
  boolean mayRefuseRows(boolean describing) {
    if (!describing && columns != null) {
      return !columns.isEmpty();
    }
    return command instanceof Command.Sql sql && !Preparer.results(sql).atEnd() && !insertsOneRow();
  }

  private boolean insertsOneRow() {
    Tokens in = new Tokens(text);
    while (!in.atEnd() && !in.take("VALUES")) {
      in.skip();
    }
    in.skip();
    return in.is("RETURNING") || in.is("ON");
  }
}
