package dev.troupe.mapreduce.task.table;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.commit.EmptyInputs;
import dev.troupe.mapreduce.commit.WriteMode;
import dev.troupe.mapreduce.task.table.Column.Kind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides on the columns of a conversion's output, from those of its input, of the table that is
 * its model, and the user's.
 */
record ConvertRules(Parameters parameters, TableColumns found, FoundColumns model) {
  /** Set if the output is a plain table that has files. */
  static final String JOINS = "job.convert.joins";

  /** Set if the model is the table that the run replaces, whose types stay where they fit. */
  static final String REFRESHES = "job.convert.refreshes";

  /** Set if the input is a part of the output. */
  static final String REWRITES = "job.convert.rewrites";

  /** Set if the output stores its types. */
  static final String STORES_TYPES = "job.convert.stores-types";

  /** Set if the output is a table of Delta Lake. */
  static final String LOGGED = "job.convert.logged";

  /** The columns that name the output's folders. */
  static final String FOLDERS = "job.convert.folders";

  private static final int MAX_DOUBTS = 5;

  private boolean is(String parameter) {
    return parameters.asMap().containsKey(parameter);
  }

  List<String> folders() {
    return TableParameters.names(parameters.get(FOLDERS, ""));
  }

  /** Throws an {@link InvalidJobException} if there are none, or one of them needs the user. */
  FoundColumns columns() {
    ChosenTypes chosen = new ChosenTypes(parameters);
    Column own = found.row();
    boolean mayBeEmpty = EmptyInputs.areAllowed(parameters.asMap());
    if (own.children().isEmpty() && mayBeEmpty && (!folders().isEmpty() || keepsJson(parameters))) {
      // No file will show a column, so any will do.
      return new FoundColumns(
          Column.row(
              Stream.concat(folders().stream(), Stream.of(String.join("", folders()) + "_"))
                  .map(Column::placeholder)
                  .toList()),
          Column.row(List.of()));
    }
    if (!is(REFRESHES)
        && !(is(REWRITES) && WriteMode.of(parameters.asMap()) == WriteMode.REPLACE_ALL)) {
      own.children().forEach(column -> checkPlaceholders(column, chosen));
    }
    boolean whole =
        is(REFRESHES)
            ? othersThanFolders(own).equals(othersThanFolders(model.row()))
                && ColumnNames.of(own.children())
                    .containsAll(ColumnNames.of(model.row().children()))
            : is(Convert.LIKE);
    Column row =
        ChosenTypes.like(
            ChosenTypes.like(own, given(model.row()), whole), given(model.folders()), false);
    if ((is(REFRESHES) && !mayBeEmpty ? own : row).children().isEmpty()) {
      throw new InvalidJobException(
          "the input has no header and no row, so it has no columns"
              + (is(REFRESHES) ? "; -D " + EmptyInputs.ALLOW + "=true empties the table" : ""));
    }
    List<Column> spelt = withSpellings(row.children().stream().map(this::asItIs).toList(), chosen);
    List<Column> columns =
        chosen.applyTo(Column.row(spelt.stream().map(this::withTablesName).toList())).children();
    boolean anyTyped =
        columns.stream().anyMatch(one -> !one.isUntyped() && !folders().contains(one.name()));
    return new FoundColumns(
        Column.row(columns.stream().map(one -> settled(one, anyTyped)).toList()),
        Column.row(columns.stream().filter(one -> isUntypedFolder(one, chosen)).toList()));
  }

  /** Refuses the types that values alone have given, where they would change what a text says. */
  private List<Column> withSpellings(List<Column> columns, ChosenTypes chosen) {
    // CSV needs no type, unless its values are to be spelt anew.
    boolean csv = parameters.get(Convert.KIND, "").equals("CSV");
    boolean keepsTexts = csv && !namesFormats(parameters) && !is(TableParameters.DECIMAL);
    List<Column> result = new ArrayList<>();
    List<String> doubts = new ArrayList<>();
    for (Column column : columns) {
      boolean folder = folders().contains(column.name());
      Spellings spellings = found.spellings(column.name());
      // The folders of a table that exists have a check of their own, in FolderTexts.
      boolean guessed =
          !chosen.covers(column.name()) && !isGiven(column.name()) && !(folder && joinsFolders());
      boolean keepsScales = csv && !folder && column.isUsualDecimal();

      Optional<String> doubt = guessed ? spellings.doubt(column, folder) : Optional.empty();
      boolean text = doubt.isPresent() ? keepsTexts : column.isUntyped() && spellings.hasBlanks();
      result.add(text ? Column.of(column.name(), Kind.STRING) : column);
      doubt.filter(why -> !keepsTexts && !keepsScales).ifPresent(doubts::add);
    }
    if (!doubts.isEmpty()) {
      throw new InvalidJobException(
          String.join(". Also, ", doubts.subList(0, Math.min(MAX_DOUBTS, doubts.size()))));
    }
    return result;
  }

  /** Whether the column gets the model's type. */
  private boolean isGiven(String name) {
    return ChosenTypes.namesake(model.row(), name)
        .or(() -> ChosenTypes.namesake(model.folders(), name))
        .filter(type -> !type.isUntyped() && !(is(REFRESHES) && found.isMisfit(name)))
        .isPresent();
  }

  /** Whether the folders are those of a plain table, and the run does not ask for its own types. */
  private boolean joinsFolders() {
    return is(JOINS)
        && (WriteMode.of(parameters.asMap()) != WriteMode.REPLACE_ALL
            || !"".equals(parameters.asMap().get(Convert.LIKE)));
  }

  private Set<String> othersThanFolders(Column row) {
    Set<String> names = new HashSet<>(ColumnNames.of(row.children()));
    folders().forEach(names::remove);
    return names;
  }

  /** The types of the model that the output gets. */
  private Column given(Column types) {
    Column own = found.row();
    return !is(REFRESHES)
        ? types
        : Column.row(
            types.children().stream()
                .map(
                    type ->
                        ChosenTypes.namesake(own, type.name())
                            .filter(one -> !fits(one, type))
                            .orElse(type))
                .toList());
  }

  private boolean fits(Column own, Column type) {
    return !type.isUntyped()
        && (found.isInferred(own.name()) ? !found.isMisfit(own.name()) : mayHold(type, own));
  }

  /** For declared types. A wider whole number is taken to fit, since pandas writes no other. */
  private static boolean mayHold(Column type, Column own) {
    if (own.isUntyped()
        || type.isUntyped()
        || ((own.kind() == Kind.INT || own.kind() == Kind.LONG) && type.kind().isNumber())) {
      return true;
    } else if (own.kind() != type.kind()) {
      return false;
    }
    return switch (own.kind()) {
      case DECIMAL ->
          own.scale() <= type.scale()
              && own.precision() - own.scale() <= type.precision() - type.scale();
      case RECORD ->
          own.children().stream()
              .allMatch(
                  field ->
                      ChosenTypes.namesake(type, field.name())
                          .map(other -> mayHold(other, field))
                          .orElse(true));
      default ->
          IntStream.range(0, own.children().size())
              .allMatch(i -> mayHold(type.child(i), own.child(i)));
    };
  }

  /** Numbers among strings would sort as text for good. */
  private void checkPlaceholders(Column own, ChosenTypes chosen) {
    Optional<String> misfit =
        ChosenTypes.namesake(model.row(), own.name())
            .flatMap(
                theirs ->
                    Placeholders.misfit(
                        own.name(), theirs, TypeInference.settled(own), chosen::names));
    if (misfit.isPresent()) {
      throw new InvalidJobException(misfit.get() + ", or keep the strings with --type NAME=string");
    }
  }

  /** A header in another case means the same column, unless the input has both. */
  private Column withTablesName(Column column) {
    boolean only =
        found.row().children().stream()
                .filter(one -> one.name().equalsIgnoreCase(column.name()))
                .count()
            == 1;
    return ChosenTypes.namesake(model.row(), column.name())
        .or(() -> ChosenTypes.namesake(model.folders(), column.name()))
        .filter(theirs -> is(REFRESHES) && only)
        .map(theirs -> column.with(theirs.name(), true))
        .orElse(column);
  }

  /** Text whose type no file tells keeps its spelling where it is only moved. */
  private Column asItIs(Column column) {
    String name = column.name();
    boolean moved =
        folders().contains(name)
            ? !is(LOGGED)
                && found.isFolderText(name)
                && !isTypedByModel(name)
                && (is(REWRITES) || !is(JOINS))
            : (is(REWRITES) || (is(JOINS) && !is(Convert.LIKE) && found.isCsvOfJobs()))
                && parameters.get(Convert.KIND, "").equals("CSV")
                && found.isInferred(name);
    return moved && !namesFormats(parameters) ? Column.of(name, Kind.STRING) : column;
  }

  /** Whether values of JSON stay as they are, since JSON needs no single type for a column. */
  static boolean keepsJson(Parameters parameters) {
    return parameters.get(Convert.KIND, "").equals("JSON_LINES")
        && parameters.get(Convert.LIKE, "").isEmpty()
        && !namesFormats(parameters);
  }

  /** Whether the user has said how the input spells its numbers or times. */
  private static boolean namesFormats(Parameters parameters) {
    return Stream.of(NumberParser.MARK, TimeParser.DATE, TimeParser.TIMESTAMP)
        .anyMatch(name -> parameters.asMap().containsKey(name));
  }

  private boolean isTypedByModel(String folder) {
    return ChosenTypes.namesake(model.folders(), folder).isPresent();
  }

  /** A table that notes no type of its folders gets none by a guess. */
  private boolean isUntypedFolder(Column column, ChosenTypes chosen) {
    String name = column.name();
    return !is(LOGGED)
        && folders().contains(name)
        && (column.isUntyped()
            || (!chosen.covers(name)
                && !isTypedByModel(name)
                && !found.isNoted(name)
                && (joinsFolders() || found.isFolderText(name))));
  }

  /**
   * A column without values stays out of the files until it has a type. But readers of a plain
   * table take its columns from the first file, so a new one stores all.
   */
  private Column settled(Column column, boolean anyTyped) {
    if (!column.isUntyped()) {
      return TypeInference.settled(column);
    }
    boolean waits =
        anyTyped
            && is(STORES_TYPES)
            && !folders().contains(column.name())
            && !column.isPlaceholder()
            && (is(LOGGED) || (is(JOINS) && !is(REFRESHES)));
    return waits ? Column.of(column.name(), Kind.UNKNOWN) : Column.placeholder(column.name());
  }
}
