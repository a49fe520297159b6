package dev.troupe.mapreduce.task.table;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.api.Chain;
import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.api.Nothing;
import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.api.Reducer;
import dev.troupe.mapreduce.api.Steps;
import dev.troupe.mapreduce.commit.CommitNotes;
import dev.troupe.mapreduce.commit.PartNames;
import dev.troupe.mapreduce.commit.TableWrite;
import dev.troupe.mapreduce.commit.WriteMode;
import dev.troupe.mapreduce.task.ChainRun;
import dev.troupe.mapreduce.task.Counters;
import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.FaultException;
import dev.troupe.mapreduce.task.PipelineStage;
import dev.troupe.mapreduce.task.files.InputListing;
import dev.troupe.mapreduce.task.files.SplitPlan;
import dev.troupe.mapreduce.task.logged.LoggedInput;
import dev.troupe.mapreduce.task.logged.TableShape;
import dev.troupe.mapreduce.task.packing.OutputKinds;
import dev.troupe.mapreduce.task.side.SideFiles;
import dev.troupe.mapreduce.task.table.FileColumns.Source;
import dev.troupe.mapreduce.upkeep.RowMatch;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Writes a table in another format. A first job finds the columns of all files, so that every file
 * of the result has the same ones. Journals hold the names of the nested classes.
 */
public final class Convert implements Chain {

  /** With a column's name: the type that the user has chosen for it. */
  public static final String TYPE = "output.type.";

  /** A table whose columns the output gets. Empty also leaves out the {@link SiblingPartitions}. */
  public static final String LIKE = "output.types-like";

  /** The chain's own output, which its last job does not know otherwise. */
  private static final String OUTPUT_FOLDER = "job.convert.output";

  /** The file whose types the output gets. */
  private static final String MODEL = "job.convert.model";

  /** The output's kind, for the jobs that find its columns, and for one that writes JSON. */
  static final String KIND = "job.convert.kind";

  /** Counted if the input cannot fill the output's folders. */
  private static final String LACKS_FOLDERS = "lacks the columns of the folders";

  @Override
  public Steps.Step run(Steps steps) throws InterruptedException {
    return convert(steps, Map.of()).rows();
  }

  /**
   * The result of a conversion.
   *
   * @param columns the path of the file with its {@link FoundColumns}
   */
  public record Converted(Steps.Step rows, String columns) {}

  /** Runs the chain's jobs, of which the last one gets these parameters too. */
  public static Converted convert(Steps steps, Map<String, String> ofCopy)
      throws InterruptedException {
    OutputKind kind =
        OutputKinds.table(steps.parameters())
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "a table becomes parquet, delta, csv or json-lines"));
    var unused = new ChosenTypes(steps.parameters());
    ChainRun chain = (ChainRun) steps;
    Map<String, String> finding =
        new HashMap<>(
            Map.of(
                OutputKinds.KIND,
                "text",
                TableParameters.FOLDERS,
                "",
                "output.compression",
                "none",
                "job.reducers",
                "1"));
    Map<String, String> copying = new HashMap<>(Map.of(OUTPUT_FOLDER, chain.backend().output()));
    WriteMode mode = WriteMode.of(chain.parameters().asMap());
    String output = chain.backend().output();
    boolean delta = OutputKinds.isDelta(chain.parameters().asMap());
    boolean namesFolders = chain.parameters().asMap().containsKey(TableParameters.FOLDERS);
    Optional<TableShape> logged = delta ? chain.backend().loggedTable(output) : Optional.empty();
    Optional<String> newest =
        mode == WriteMode.FAIL || delta ? Optional.empty() : chain.backend().newestOutput();
    newest
        .<Iterable<String>>map(file -> FolderColumns.of(file.substring(output.length())).keySet())
        .or(() -> logged.map(TableShape::partitionedBy))
        .filter(by -> mode != WriteMode.FAIL && !namesFolders)
        .ifPresent(by -> copying.put(TableParameters.FOLDERS, String.join(",", by)));
    boolean rewrites = mode != WriteMode.FAIL && TableWrite.isAmong(output, steps.inputs());
    if (rewrites) {
      copying.put(SplitPlan.BY_FOLDER, "true");
    }
    chain.willWrite(writer(chain, copying));
    Optional<List<String>> restored =
        mode == WriteMode.REPLACE_ALL
            ? foldersOfCopy(chain, rewrites, logged.isPresent(), newest.isPresent())
            : Optional.empty();
    restored
        .filter(by -> !namesFolders && (delta || !by.isEmpty()))
        .ifPresent(by -> copying.put(TableParameters.FOLDERS, String.join(",", by)));
    if (mode == WriteMode.REPLACE_ALL
        && !rewrites
        && restored.isEmpty()
        && !chain.parameters().asMap().containsKey(LIKE)
        && chain.parameters().choice(CommitNotes.CHANGE_COLUMNS, "false", "true").equals("false")) {
      chain.backend().tellCommit(Map.of(CommitNotes.KEEPS_COLUMNS, "true"));
    }
    Optional<String> stays =
        logged.map(table -> output).or(() -> newest).filter(table -> kind == OutputKind.PARQUET);
    boolean refreshes =
        mode == WriteMode.REPLACE_ALL
            && !rewrites
            && restored.isEmpty()
            && !chain.parameters().asMap().containsKey(LIKE)
            && stays.filter(table -> delta || table.endsWith(".parquet")).isPresent();
    String like =
        chain.parameters().get(LIKE, mode.keepsRows() || refreshes ? stays.orElse("") : "");
    if (!like.isEmpty()) {
      finding.put(LIKE, like);
    }
    takeTypes(chain, kind, like, finding).ifPresent(model -> copying.put(MODEL, model));
    finding.put(KIND, kind.name());
    if (kind == OutputKind.JSON_LINES) {
      copying.put(KIND, kind.name());
    }
    finding.put(
        ConvertRules.FOLDERS, String.join(",", TableParameters.folders(writer(chain, copying))));
    Map.of(
            ConvertRules.STORES_TYPES, kind == OutputKind.PARQUET,
            ConvertRules.LOGGED, delta,
            ConvertRules.JOINS, newest.isPresent(),
            ConvertRules.REWRITES, rewrites,
            ConvertRules.REFRESHES, refreshes)
        .forEach((name, set) -> finding.compute(name, (same, before) -> set ? "true" : null));
    Steps.Step columns = steps.run(new FindColumns(), steps.inputs(), finding);
    if (mode == WriteMode.REPLACE_ALL && columns.counters().containsKey(LACKS_FOLDERS)) {
      copying.remove(TableParameters.FOLDERS);
    }
    copying.put(SideFiles.PREFIX + FoundColumns.OF_OUTPUT, PartNames.onlyPart(columns));
    copying.putAll(ofCopy);
    // A step that an earlier driver has begun stays what it was.
    boolean oneFile =
        ofCopy.isEmpty()
            && chain.parameters().get("job.reducers", 0) == 1
            && chain.nextStepOfEarlierRun().map(step -> step.reduces().total() > 0).orElse(true);
    return new Converted(
        steps.run(oneFile ? new OneFile() : new Copy(), steps.inputs(), copying),
        PartNames.onlyPart(columns));
  }

  /**
   * The parameters of a {@link Copy} of some of a table's files, whose rows stay in that table.
   *
   * @param columns the path of a file with {@link FoundColumns}
   */
  public static Map<String, String> rewriting(String table, String columns) {
    return Map.of(
        OUTPUT_FOLDER,
        table,
        MODEL,
        table,
        SplitPlan.BY_FOLDER,
        "true",
        SideFiles.PREFIX + FoundColumns.OF_OUTPUT,
        columns);
  }

  /**
   * The folders of an input that brings its own form, as it may be an earlier state of the table:
   * an old version, or for a plain table the Parquet that jobs have written.
   */
  private static Optional<List<String>> foldersOfCopy(
      ChainRun chain, boolean rewrites, boolean logged, boolean plain) {
    String input = chain.inputs().get(0);
    if (chain.inputs().size() > 1) {
      return Optional.empty();
    } else if (logged && rewrites && input.startsWith(chain.backend().output() + "@v")) {
      return chain.backend().loggedTable(input).map(TableShape::partitionedBy);
    }
    List<String> files =
        plain && !rewrites && !input.contains("@v") ? chain.backend().files(input) : List.of();
    String root = input.replaceFirst("/+$", "") + "/";
    return !files.isEmpty()
            && files.stream()
                .allMatch(
                    file ->
                        file.startsWith(root) && file.matches("(?s).*/part-[mr]-[^/]*\\.parquet"))
        ? Optional.of(List.copyOf(FolderColumns.of(files.get(0).substring(root.length())).keySet()))
        : Optional.empty();
  }

  private static JobSpec writer(ChainRun chain, Map<String, String> own) {
    Map<String, String> all = new HashMap<>(chain.parameters().asMap());
    all.putAll(own);
    return JobBuilder.describe(
        new Copy(), chain.inputs(), chain.backend().output(), all, Optional.empty());
  }

  /**
   * Gives the first job the types of another table, if any, and returns that table or its file. An
   * input with a log tells its types too, which it has even without a file.
   */
  private static Optional<String> takeTypes(
      ChainRun chain, OutputKind kind, String like, Map<String, String> finding)
      throws InterruptedException {
    Map<String, String> given = chain.parameters().asMap();
    boolean byDays =
        like.isEmpty()
            && kind == OutputKind.PARQUET
            && !given.containsKey(LIKE)
            && !OutputKinds.isDelta(given);
    Optional<String> model =
        byDays
            ? SiblingPartitions.lastFile(chain.backend().output(), chain.backend())
            : Optional.empty();
    String table =
        like.isEmpty() && model.isEmpty() && chain.inputs().size() == 1
            ? chain.inputs().get(0)
            : like;
    Optional<TableShape> logged =
        table.isEmpty() || InputListing.ignoresLogs(given)
            ? Optional.empty()
            : chain.backend().loggedTable(table);
    if (logged.isPresent()) {
      byte[] types = ColumnLists.text(logged.get().columns()).getBytes(UTF_8);
      finding.put(SideFiles.PREFIX + FoundColumns.OF_MODEL, chain.save(types));
      return Optional.of(table);
    } else if (!like.isEmpty()) {
      model = Optional.of(lastFile(chain, like));
    }
    if (model.isPresent()) {
      Steps.Step types = chain.run(new DeclaredColumns(), List.of(model.get()), finding);
      finding.put(SideFiles.PREFIX + FoundColumns.OF_MODEL, PartNames.onlyPart(types));
    }
    return model;
  }

  /** One file stands for its table, so that a year of days costs no more than the first. */
  private static String lastFile(ChainRun chain, String like) {
    List<String> files = chain.backend().files(like);
    if (files.isEmpty()) {
      throw new InvalidJobException(like + " has no file whose types could be taken");
    }
    return Collections.max(
        files.stream().sorted(Comparator.reverseOrder()).toList(),
        Comparator.comparingInt(PartNames::width));
  }

  /** Where the job's files will be in the end. */
  static String outputFolder(JobSpec job) {
    return job.parameters()
        .getOrDefault(
            OUTPUT_FOLDER, job.parameters().getOrDefault(PipelineStage.OUTPUT, job.outputFolder()));
  }

  /** Whether the user has made this column a string. */
  public static boolean namesString(Map<String, String> parameters, String column) {
    return new ChosenTypes(new Parameters(parameters)).isString(column);
  }

  /** Whether the user has named the type of this column, or of a field in it. */
  public static boolean namesType(Map<String, String> parameters, String column) {
    return new ChosenTypes(new Parameters(parameters)).covers(column);
  }

  /** Whether the job writes types that no other table has given. */
  public static boolean findsTypes(JobSpec job) {
    return job.parameters().containsKey(OUTPUT_FOLDER) && !job.parameters().containsKey(MODEL);
  }

  private static JobBuilder findColumns(JobBuilder job) {
    return job.input(InputKind.TABLE).mapper(FindColumns.class);
  }

  /** The columns that the first job has found. */
  static List<Column> columns(Parameters parameters) {
    return FoundColumns.of(parameters).row().children();
  }

  /** For each column, whether its values from JSON stay as they are. */
  static List<Boolean> keepsJson(Parameters parameters, List<Column> columns) {
    ChosenTypes chosen = new ChosenTypes(parameters);
    List<String> folders = TableParameters.names(parameters.get(TableParameters.FOLDERS, ""));
    return columns.stream()
        .map(Column::name)
        .map(
            name ->
                ConvertRules.keepsJson(parameters)
                    && !chosen.covers(name)
                    && !folders.contains(name))
        .toList();
  }

  /** Emits each file's columns. */
  static final class FindColumns implements Job, Mapper<Long, AnyRow, Nothing, String> {
    private Column found = TypeInference.NO_COLUMNS;
    private Source source = Source.HEADER;
    private final Map<String, ColumnWatch> watched = new TreeMap<>();
    private final Set<String> notedFolders = new TreeSet<>();
    private final Set<String> folderTexts = new TreeSet<>();
    private TypeMismatches mismatches;
    private List<Column> columns;

    /** For each of the columns; null where the values do not tell the type. */
    private ColumnWatch[] watches;

    @Override
    public void define(JobBuilder job) {
      boolean chooses =
          FoundColumns.hasModel(job.parameters()) || !new ChosenTypes(job.parameters()).isEmpty();
      findColumns(job).name("columns").reducer(chooses ? ChooseColumns.class : MergeColumns.class);
    }

    @Override
    public void begin(Context<Nothing, String> context) {
      if (context.parameters().asMap().containsKey(ConvertRules.REFRESHES)) {
        mismatches = new TypeMismatches(FoundColumns.model(context.parameters()));
      }
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // See Rows.columns.
    public void map(Long position, AnyRow row, Context<Nothing, String> context) {
      boolean isNew = row.columns() != columns;
      if (isNew) {
        bind(row);
      }
      for (int i = 0; i < watches.length; i++) {
        isNew |= watches[i] != null && watches[i].add(row.values()[i], row.sources().get(i));
      }
      if (isNew || mismatches != null) {
        Column type = row.type();
        found = TypeInference.merge(found, type);
        if (mismatches != null) {
          mismatches.add(row, type);
        }
      }
      if (position != Rows.HEADER_ALONE && !row.sources().isEmpty()) {
        source =
            switch (row.sources().get(0).syntax) {
              case BINARY -> Source.DECLARED;
              case JSON -> Source.JSON;
              case CSV, CSV_WITHOUT_COMMAS, FOLDER -> Source.CSV;
            };
      }
    }

    private void bind(AnyRow row) {
      columns = row.columns();
      watches = new ColumnWatch[columns.size()];
      for (int i = 0; i < watches.length; i++) {
        Column column = columns.get(i);
        if (row.sources().get(i).syntax == Rows.Syntax.FOLDER) {
          (column.isUntyped() ? folderTexts : notedFolders).add(column.name());
        } else if (column.kind() == Column.Kind.UNKNOWN) {
          watches[i] = watched.computeIfAbsent(column.name(), ColumnWatch::new);
        }
      }
    }

    @Override
    public void end(Context<Nothing, String> context) {
      Map<String, Spellings> spellings = new TreeMap<>();
      watched.forEach((name, watch) -> spellings.put(name, watch.spellings()));
      context.emit(
          Nothing.NOTHING,
          new FileColumns(
                  found,
                  context.file(),
                  source,
                  List.copyOf(notedFolders),
                  List.copyOf(folderTexts),
                  mismatches == null ? List.of() : mismatches.found(),
                  source == Source.JSON && ConvertRules.keepsJson(context.parameters())
                      ? Map.of()
                      : spellings)
              .toJson());
    }
  }

  /** Writes the columns that one file declares. */
  static final class DeclaredColumns implements Job, Reducer<Nothing, String, String, Nothing> {
    @Override
    public void define(JobBuilder job) {
      findColumns(job).name("types").reducer(DeclaredColumns.class);
    }

    @Override
    public void reduce(Nothing key, Iterable<String> splits, Context<String, Nothing> context) {
      FileColumns file = FileColumns.parse(splits.iterator().next());
      if (file.source() != Source.DECLARED) {
        throw new InvalidJobException(
            file.path() + " has no types to take; only Parquet and Avro store them");
      }
      // The file notes their types, or stores them.
      List<Column> folders =
          file.row().children().stream()
              .filter(one -> FolderColumns.of(file.path()).containsKey(one.name()))
              .filter(one -> !file.folderTexts().contains(one.name()))
              .toList();
      context.emit(
          new FoundColumns(Column.row(file.own()), Column.row(folders)).toJson(), Nothing.NOTHING);
    }
  }

  /** Writes the columns of all files as one line. */
  static class MergeColumns implements Reducer<Nothing, String, String, Nothing> {
    private TableColumns found;

    @Override
    public void begin(Context<String, Nothing> context) {
      found = new TableColumns(!context.parameters().asMap().containsKey("csv.header"));
    }

    @Override
    public void reduce(Nothing key, Iterable<String> files, Context<String, Nothing> context) {
      files.forEach(json -> found.add(FileColumns.parse(json)));
    }

    @Override
    public void end(Context<String, Nothing> context) {
      Parameters parameters = context.parameters();
      ConvertRules rules = new ConvertRules(parameters, found, FoundColumns.model(parameters));
      FoundColumns columns = rules.columns();

      if (!TableParameters.fillFolders(columns.row().children(), rules.folders())) {
        context.count(LACKS_FOLDERS, 1);
      }
      context.emit(columns.toJson(), Nothing.NOTHING);
    }
  }

  /** Stored jobs and the hashes of their steps have this name if the user has chosen types. */
  static final class ChooseColumns extends MergeColumns {}

  /** Emits each row's plain values, in the order and the types of the columns that were found. */
  public static final class Copy implements Job, Mapper<Long, AnyRow, Object[], Nothing> {
    private final Map<String, Integer> places = new HashMap<>();
    private List<Column> columns;
    private List<Column> bound;
    private Integer[] placesInRow;
    private List<Conversion.Aim> aims;
    private List<String> untypedFolders;
    private List<Boolean> keepsJson;
    private Optional<RowMatch> leftOut;
    private Optional<WholeRows> whole;
    private ColumnDefaults defaults;
    private boolean rewrites;
    private Consumer<Object[]> inItsFolder = row -> {};

    @Override
    public void define(JobBuilder job) {
      job.name("convert").input(InputKind.TABLE).mapper(Copy.class).mapOnly();
    }

    @Override
    public void begin(Context<Object[], Nothing> context) {
      prepare(context);
    }

    void prepare(Context<?, ?> context) {
      FoundColumns found = FoundColumns.of(context.parameters());
      leftOut = RowMatch.of(context.parameters());
      whole = WholeRows.of(context.parameters());
      rewrites = context.parameters().asMap().containsKey(LoggedInput.ONLY_FILES);
      columns = found.row().children();
      defaults = ColumnDefaults.of(context.parameters(), rewrites ? List.of() : columns);
      if (rewrites) {
        inItsFolder = StoredFolders.of(context.parameters().asMap()).check(context.file(), columns);
      }
      untypedFolders = found.untypedFolders();
      columns.forEach(column -> places.put(column.name(), places.size()));
      ChosenTypes chosen = new ChosenTypes(context.parameters());
      aims =
          columns.stream()
              .map(one -> chosen.covers(one.name()) ? Conversion.Aim.CHOSEN : Conversion.Aim.FOUND)
              .toList();
      keepsJson = keepsJson(context.parameters(), columns);
    }

    @Override
    public void map(Long position, AnyRow row, Context<Object[], Nothing> context) {
      Object[] values = converted(row, context);
      if (values != null) {
        context.emit(values, Nothing.NOTHING);
      }
    }

    /** Null if the row is left out. */
    Object[] converted(AnyRow row, Context<?, ?> context) {
      if (leftOut.isPresent() && leftOut.get().test(row, context.file())) {
        return null;
      } else if (whole.isPresent() && row.isEmptyCsv()) {
        context.count(Counters.EMPTY_ROWS, 1); // it has no key, and spreadsheets leave such rows
        return null;
      }
      bind(row.columns());
      Object[] values = new Object[columns.size()];
      for (int i = 0; i < row.values().length; i++) {
        Integer place = placesInRow[i];
        if (place == null && rewrites && row.sources().get(i).syntax == Rows.Syntax.FOLDER) {
          continue; // a folder above the table
        } else if (place == null) {
          throw new InvalidJobException(
              context.file()
                  + (rewrites
                      ? " has the column %s, which the table's newest files lack"
                          .formatted(row.columns().get(i).name())
                      : " has changed while it was converted"));
        }
        try {
          values[place] =
              keepsJson.get(place) && row.sources().get(i).syntax == Rows.Syntax.JSON
                  ? row.values()[i]
                  : new Conversion(row.sources().get(i), aims.get(place))
                      .field(row.values()[i], columns.get(place));
        } catch (BadValue e) {
          throw misfit(
              rewrites ? e : e.followedBy(advice(context.parameters(), aims.get(place))), context);
        }
        if (row.values()[i] instanceof String text
            && untypedFolders.contains(columns.get(place).name())) {
          FolderTexts.checkSpelling(columns.get(place), text, values[place], row.sources().get(i));
        }
      }
      try {
        whole.ifPresent(required -> required.check(row));
        defaults.check(row, places);
      } catch (BadValue e) {
        throw misfit(e, context);
      }
      inItsFolder.accept(values);
      return values;
    }

    @SuppressWarnings("ReferenceEquality") // See Rows.columns.
    private void bind(List<Column> inRow) {
      if (inRow != bound) {
        placesInRow =
            inRow.stream()
                .map(column -> places.computeIfAbsent(column.name(), this::placeOfNamesake))
                .toArray(Integer[]::new);
        bound = inRow;
      }
    }

    private Integer placeOfNamesake(String name) {
      return ChosenTypes.namesake(Column.row(columns), name).map(columns::indexOf).orElse(null);
    }

    /** Only a mapper's own exception can be skipped, but that costs attempts and shows a trace. */
    private static RuntimeException misfit(BadValue value, Context<?, ?> context) {
      return context.parameters().get("job.skip-bad-records", "").equals("true")
          ? value
          : new FaultException(
              Fault.of(Fault.Kind.BAD_INPUT, context.file() + ": " + value.getMessage()), value);
    }

    private String advice(Parameters parameters, Conversion.Aim aim) {
      if (whole.isPresent()) {
        return "; an upsert keeps the table's types, and -D csv.null, input.decimal or"
            + " input.date-format says how the input writes its values";
      }
      String model = parameters.get(MODEL, "");
      return model.isEmpty() || aim == Conversion.Aim.CHOSEN
          ? "; --type NAME=TYPE names another type"
          : ("; the types are those of %s, and the files of one table must agree. --type NAME=TYPE"
                  + " names another type; convert the table's other files to it too")
              .formatted(model);
    }
  }
}
