package dev.troupe.mapreduce.upkeep;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.api.Chain;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.Steps;
import dev.troupe.mapreduce.commit.PartNames;
import dev.troupe.mapreduce.commit.Rewrite;
import dev.troupe.mapreduce.commit.Rewrite.Operation;
import dev.troupe.mapreduce.commit.RunRange;
import dev.troupe.mapreduce.commit.TableState;
import dev.troupe.mapreduce.commit.TableState.File;
import dev.troupe.mapreduce.commit.TableWrite;
import dev.troupe.mapreduce.commit.WriteMode;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.task.ChainRun;
import dev.troupe.mapreduce.task.Counters;
import dev.troupe.mapreduce.task.filter.InputFilter;
import dev.troupe.mapreduce.task.filter.RowFilter;
import dev.troupe.mapreduce.task.logged.LoggedFiles;
import dev.troupe.mapreduce.task.packing.OutputKinds;
import dev.troupe.mapreduce.task.side.SideFiles;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.ColumnLists;
import dev.troupe.mapreduce.task.table.ColumnMapping;
import dev.troupe.mapreduce.task.table.ColumnNames;
import dev.troupe.mapreduce.task.table.Convert;
import dev.troupe.mapreduce.task.table.TableParameters;
import dev.troupe.mapreduce.task.table.WholeRows;
import dev.troupe.mapreduce.where.Comparison;
import dev.troupe.mapreduce.where.Conditions;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A deletion, an upsert or a compaction, as a chain that runs once, in the process that has made
 * it. It is started with its {@link #inputs}, its {@link #parameters} and the table as its output.
 */
public abstract class TableChange implements Chain {
  /** The user's parameters that the jobs on the table's own rows get. Others could lose rows. */
  private static final Set<String> PASSED =
      Set.of(
          "input.partition-time-zone",
          "output.compression",
          "output.ignore-properties",
          "job.attempts",
          "job.heap-megabytes",
          "job.limit-seconds",
          "job.silence-seconds");

  /**
   * What the chain has done.
   *
   * @param rowsRemoved those that are deleted, or replaced by an upsert's
   * @param filesWritten in place of the rewritten ones
   */
  public record Result(long rowsAdded, long rowsRemoved, int filesRewritten, int filesWritten) {}

  final JobFiles files;
  final TableState table;
  Result result = new Result(0, 0, 0, 0);

  private TableChange(JobFiles files, TableState table) {
    UpkeepRules.checkRewritable(table);
    this.files = files;
    this.table = table;
  }

  /**
   * Deletes the rows that pass these {@link Conditions}.
   *
   * @param dryRun only counts them
   */
  public static TableChange delete(
      JobFiles files, TableState table, List<String> conditions, boolean dryRun) {
    return new Delete(files, table, conditions, dryRun);
  }

  /** Adds the rows of the inputs in place of those with the same values in the key's columns. */
  public static TableChange upsert(
      JobFiles files, TableState table, List<String> inputs, List<String> key) {
    return new Upsert(files, table, inputs, key);
  }

  /** Merges small files, and applies deletion vectors. Empty if there is nothing to do. */
  public static Optional<TableChange> compact(JobFiles files, TableState table) {
    List<File> chosen = UpkeepRules.compacted(table);
    return chosen.isEmpty() ? Optional.empty() : Optional.of(new Compact(files, table, chosen));
  }

  /** How many files a compaction leaves to the next one. */
  public static int leftByCompaction(TableState table) {
    return UpkeepRules.mergeable(table).stream().mapToInt(List::size).sum()
        - UpkeepRules.compacted(table).size();
  }

  public List<String> inputs() {
    return List.of(table.input());
  }

  /** The chain's parameters, with those of the user. */
  public Map<String, String> parameters(Map<String, String> given) {
    for (String name : given.keySet()) {
      if (!takes(name)) {
        throw new InvalidJobException("this command does not take the parameter " + name);
      }
    }
    Map<String, String> all = new TreeMap<>(given);
    all.put(WriteMode.PARAMETER, WriteMode.APPEND.word());
    all.put(OutputKinds.KIND, table.hasLog() ? "delta" : "parquet");
    return all;
  }

  boolean takes(String parameter) {
    return PASSED.contains(parameter);
  }

  /** Counts once the chain has ended well. */
  public Result result() {
    return result;
  }

  /** The parameters of a job on the table's own rows. */
  static Map<String, String> ofJob(ChainRun chain, Map<String, String> own) {
    Map<String, String> all = new TreeMap<>(chain.parameters().asMap());
    all.keySet().retainAll(PASSED);
    all.putAll(own);
    return all;
  }

  /** Likewise for one that compares a key. */
  Map<String, String> ofMatching(ChainRun chain, List<Column> key, Map<String, String> own) {
    Map<String, String> all = ofJob(chain, own);
    all.putAll(RowKey.parameters(table, key));
    return all;
  }

  /** Likewise for one that writes text, and reads only the key's columns. */
  Map<String, String> ofSearch(
      ChainRun chain, Class<?> mapper, List<Column> key, Map<String, String> own) {
    Map<String, String> all = ofMatching(chain, key, own);
    all.remove("output.compression");
    all.put(
        TableParameters.COLUMNS + mapper.getName(),
        TableParameters.componentList(ColumnNames.of(key)));
    return all;
  }

  /** The files in which a {@link FindRows} has found rows, with their numbers. */
  Map<File, Long> found(Steps.Step search) {
    long length = Tables.await(files.inputs(List.of(PartNames.onlyPart(search)))).get(0).length();
    Map<String, Long> counts =
        FindRows.parse(
            length == 0
                ? new byte[0]
                : Tables.await(files.head(PartNames.onlyPart(search), Math.toIntExact(length))));
    Map<File, Long> found = new LinkedHashMap<>();
    table.files().stream()
        .filter(file -> counts.containsKey(file.path()))
        .forEach(file -> found.put(file, counts.get(file.path())));
    if (found.size() < counts.size()) {
      throw Rewrite.conflict(table, "added files to");
    }
    return found;
  }

  static long sum(Map<File, Long> rows) {
    return rows.values().stream().mapToLong(Long::longValue).sum();
  }

  static Set<String> identities(Collection<File> files) {
    return files.stream().map(File::identity).collect(Collectors.toSet());
  }

  private static final class Delete extends TableChange {
    private final List<Comparison> comparisons;
    private final List<Column> key;
    private final boolean dryRun;

    Delete(JobFiles files, TableState table, List<String> texts, boolean dryRun) {
      super(files, table);
      if (texts.isEmpty()) {
        throw new InvalidJobException("a deletion needs a condition");
      }
      List<String> names = ColumnNames.of(table.shape().columns());
      comparisons =
          texts.stream()
              .map(text -> Comparison.parse(text, names, table.path() + " has no column"))
              .toList();
      this.dryRun = dryRun;
      key = RowKey.columns(table, comparisons.stream().map(Comparison::column).distinct().toList());
      for (String column : ColumnNames.of(key)) {
        UpkeepRules.checkSpellings(table, column, Conditions.spelledOut(comparisons, column));
      }
    }

    @Override
    boolean takes(String parameter) {
      return super.takes(parameter) || parameter.equals(Conditions.ZONE);
    }

    @Override
    public Steps.Step run(Steps steps) throws InterruptedException {
      ChainRun chain = (ChainRun) steps;
      List<String> names = ColumnNames.of(table.shape().columns());
      // Unlike the key, these tell which have no type.
      List<Column> columns =
          key.stream().map(one -> table.shape().columns().get(names.indexOf(one.name()))).toList();
      Conditions conditions = new Conditions(comparisons, columns, steps.parameters().asMap());
      Map<String, String> match =
          RowMatch.parameters(comparisons, columns, steps.parameters().asMap());
      Map<String, String> searching = ofSearch(chain, FindRows.class, key, match);
      searching.put(RowFilter.PARAMETER, conditions.filter(column -> true).toParameter());
      chain.backend().rewrite(Rewrite.begun(Operation.DELETE, table));
      Steps.Step search = chain.runWith(new FindRows(), inputs(), searching);
      Map<File, Long> found = found(search);
      result = new Result(0, sum(found), found.size(), 0);
      if (found.isEmpty() || dryRun) {
        return search;
      }
      FileRewriter rewriter = new FileRewriter(files, chain, table, List.copyOf(found.keySet()));
      Steps.Step rest = rewriter.copy(ofMatching(chain, key, match), Optional.empty());

      result =
          new Result(0, sum(found), found.size(), rewriter.gather(rest, sum(found), rest.folder()));
      // Only their folders are known of the files that another writer adds.
      searching.put(
          RowFilter.PARAMETER,
          conditions.filter(table.shape().partitionedBy()::contains).toParameter());
      InputFilter filter =
          InputFilter.of(
              JobBuilder.describe(
                  new FindRows(), inputs(), table.path(), searching, Optional.empty()));
      chain
          .backend()
          .rewrite(
              new Rewrite(
                  Operation.DELETE,
                  table,
                  identities(found.keySet()),
                  filter,
                  Map.of("numDeletedRows", sum(found))));
      return rest;
    }
  }

  private static final class Upsert extends TableChange {
    private static final Set<String> FIXED =
        Set.of(WriteMode.PARAMETER, OutputKinds.KIND, TableParameters.FOLDERS, TableWrite.KEY);

    private final List<String> inputs;
    private final List<Column> key;

    Upsert(JobFiles files, TableState table, List<String> inputs, List<String> key) {
      super(files, table);
      if (key.isEmpty()) {
        throw new InvalidJobException("an upsert needs the columns of its key");
      }
      this.inputs = inputs;
      this.key = RowKey.columns(table, new LinkedHashSet<>(key));
    }

    @Override
    public List<String> inputs() {
      return inputs;
    }

    @Override
    boolean takes(String parameter) {
      return !FIXED.contains(parameter) && !parameter.startsWith(RunRange.PARAMETER);
    }

    /** The keys are taken from the converted rows, so they are those that the table will have. */
    @Override
    public Steps.Step run(Steps steps) throws InterruptedException {
      ChainRun chain = (ChainRun) steps;
      chain.backend().rewrite(Rewrite.begun(Operation.MERGE, table));
      Convert.Converted converted = convert(chain);
      String staged = converted.rows().folder();
      long added = converted.rows().counter(Counters.MAP_OUTPUT_RECORDS);
      if (added > RowMatch.MAX_KEYS) {
        throw new InvalidJobException(
            "an upsert takes at most 60,000,000 rows; divide the input, or replace whole folders with `mr convert`");
      }
      checkSpellings(staged, chain.parameters().asMap());
      ColumnMapping mapping = ColumnMapping.ofOutput(chain.parameters().asMap());
      Steps.Step keys =
          chain.runWith(
              new SortKeys(),
              List.of(staged),
              ofSearch(chain, SortKeys.class, key, LoggedFiles.mappedIn(staged, mapping)));
      Map<String, String> match =
          Map.of(SideFiles.PREFIX + RowMatch.KEYS, PartNames.onlyPart(keys));
      Map<File, Long> found =
          found(
              chain.runWith(
                  new FindRows(),
                  List.of(table.input()),
                  ofSearch(chain, FindRows.class, key, match)));
      int written = 0;
      if (!found.isEmpty()) {
        FileRewriter rewriter = new FileRewriter(files, chain, table, List.copyOf(found.keySet()));
        written =
            rewriter.gather(
                rewriter.copy(ofMatching(chain, key, match), Optional.of(converted.columns())),
                sum(found),
                staged);
      }
      result = new Result(added, sum(found), found.size(), written);
      chain
          .backend()
          .rewrite(
              new Rewrite(
                  Operation.MERGE,
                  table,
                  identities(found.keySet()),
                  InputFilter.NONE,
                  Map.of("numSourceRows", added, "numTargetRowsUpdated", sum(found))));
      return converted.rows();
    }

    /** Other programs take a plain table's types from its first file, so the new rows get those. */
    private Convert.Converted convert(ChainRun chain) throws InterruptedException {
      List<File> first =
          table.files().stream()
              .filter(file -> !table.hasLog() && file.bytes() > 0)
              .min(Comparator.comparing(File::path))
              .stream()
              .toList();
      FileRewriter model = new FileRewriter(files, chain, table, first, true);
      Map<String, String> copying = model.typeParameters();
      byte[] columns = ColumnLists.text(table.shape().columns()).getBytes(UTF_8);
      copying.put(SideFiles.PREFIX + WholeRows.COLUMNS, chain.save("-columns", columns));
      Convert.Converted converted = Convert.convert(chain, copying);
      model.checkNewRows(converted.rows());
      return converted;
    }

    private void checkSpellings(String staged, Map<String, String> parameters) {
      for (String column : ColumnNames.of(key)) {
        if (table.isFolderText(column) && !Convert.namesType(parameters, column)) {
          Stream<String> parts =
              Tables.await(files.inputs(List.of(staged))).stream().map(part -> part.path());
          UpkeepRules.checkSpellings(table, column, UpkeepRules.folderTexts(parts, column));
        }
      }
    }
  }

  private static final class Compact extends TableChange {
    private final List<File> chosen;

    Compact(JobFiles files, TableState table, List<File> chosen) {
      super(files, table);
      this.chosen = chosen;
    }

    @Override
    public Steps.Step run(Steps steps) throws InterruptedException {
      ChainRun chain = (ChainRun) steps;
      chain
          .backend()
          .rewrite(
              new Rewrite(
                  Operation.OPTIMIZE, table, identities(chosen), InputFilter.NONE, Map.of()));
      FileRewriter rewriter = new FileRewriter(files, chain, table, chosen);
      Steps.Step copy = rewriter.copy(ofJob(chain, Map.of()), Optional.empty());
      result = new Result(0, 0, chosen.size(), rewriter.gather(copy, 0, copy.folder()));
      return copy;
    }
  }
}
