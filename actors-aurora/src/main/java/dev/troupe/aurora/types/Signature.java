package dev.troupe.aurora.types;

import dev.troupe.aurora.SqlColumn;
import dev.troupe.aurora.SqlDescription;
import dev.troupe.aurora.SqlResult;
import dev.troupe.aurora.SqlSession;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The types of a statement's parameters and results. Either list may end early. */
public record Signature(
    List<SqlColumn> columns, List<Parameter> parameters, List<SqlType> results) {

  /** The signature of a statement about which nothing is known. */
  public static final Signature UNKNOWN = of(List.of());

  /**
   * A parameter's type.
   *
   * @param lookup a query for the stored value that equals it, with the statement's parameters;
   *     empty unless the statement seeks it in a column, or stores it as a unique key
   * @param schemaTexts the quoted texts with which the schema compares the column that stores it
   */
  public record Parameter(SqlType type, String lookup, Set<Trait> traits, Set<String> schemaTexts) {
    /** A parameter that has no more than a type. */
    public static Parameter of(SqlType type) {
      return new Parameter(type, "", Set.of(), Set.of());
    }

    /** Adds a trait. */
    public Parameter with(Trait trait) {
      Set<Trait> all = EnumSet.of(trait);
      all.addAll(traits);
      return new Parameter(type, lookup, all, schemaTexts);
    }

    /** Whether any of its uses has one of these traits. */
    public boolean has(Trait... wanted) {
      return Stream.of(wanted).anyMatch(traits::contains);
    }
  }

  /** A session that infers types. */
  public interface Source {
    /** Compiles a statement without running it. */
    CompletionStage<Signature> signature(String sql);
  }

  /** The signature that has no more than the columns' declarations. */
  public static Signature of(List<SqlColumn> columns) {
    return new Signature(columns, List.of(), List.of());
  }

  /** Asks a session for as much as it can tell. */
  public static CompletionStage<Signature> of(SqlSession session, String sql) {
    return session instanceof Source source
        ? source.signature(sql)
        : session.describe(sql).thenApply(it -> of(it.columns()));
  }

  /** Counts from 0. */
  public Parameter parameter(int index) {
    return index < parameters.size() ? parameters.get(index) : Parameter.of(SqlType.NONE);
  }

  /** Counts from 0. */
  public SqlType result(int index) {
    return index < results.size() ? results.get(index) : SqlType.NONE;
  }

  /** The form in which it travels between nodes. */
  public List<SqlResult> encode() {
    return List.of(
        table(columns, results.stream().map(it -> List.of(it.name()))),
        table(List.of(), parameters.stream().map(Signature::row)));
  }

  private static SqlResult table(List<SqlColumn> columns, Stream<List<Object>> rows) {
    return new SqlResult(columns, rows.toList(), 0, 0);
  }

  /** Reads a node's answer. A statement that no engine compiles has only a description. */
  public static Signature decode(List<SqlResult> tables, SqlDescription description) {
    if (tables.isEmpty()) {
      return of(description.columns());
    }
    return new Signature(
        tables.get(0).columns(),
        tables.get(1).rows().stream().map(Signature::parameterOf).toList(),
        tables.get(0).rows().stream().map(Signature::type).toList());
  }

  /** Nodes of cluster version 6 read two of the traits from fields of their own. */
  private static List<Object> row(Parameter it) {
    Stream<Object> fixed =
        Stream.of(
            it.type().name(),
            it.lookup(),
            it.has(Trait.MEETS_UTC) ? 1L : 0L,
            it.has(Trait.DIVIDES) ? 1L : 0L,
            it.traits().stream().map(Trait::name).collect(Collectors.joining(" ")));
    return Stream.concat(fixed, it.schemaTexts().stream()).toList();
  }

  private static Parameter parameterOf(List<Object> row) {
    Set<Trait> traits = EnumSet.noneOf(Trait.class);
    for (Trait trait : Trait.values()) {
      if (row.get(4).toString().contains(trait.name())) {
        traits.add(trait);
      }
    }
    Set<String> texts = row.stream().skip(5).map(Object::toString).collect(Collectors.toSet());
    return new Parameter(type(row), "" + row.get(1), traits, texts);
  }

  private static SqlType type(List<Object> row) {
    return SqlType.valueOf((String) row.get(0));
  }
}
