package dev.troupe.mapreduce.commit;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.gfs.merge.FolderMerge;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.chain.ChainJob;
import dev.troupe.mapreduce.owner.JobOwner;
import dev.troupe.mapreduce.storage.JobPaths;
import dev.troupe.mapreduce.task.files.InputListing;
import dev.troupe.mapreduce.task.packing.OutputKinds;
import dev.troupe.mapreduce.task.packing.OutputPacking;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.ColumnLists;
import dev.troupe.mapreduce.task.table.OutputColumns;
import dev.troupe.mapreduce.task.table.TableParameters;
import dev.troupe.net.users.User;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * Describes how a job or a chain writes its output.
 *
 * @param table the output's path
 * @param folder the run's own, which is deleted when it has ended
 * @param writer the job that writes the rows; unknown for a chain that picks its result at the end
 * @param rewrite only a chain that commits in the process that has started it has one
 */
public record TableWrite(
    String table,
    String folder,
    List<String> inputs,
    Map<String, String> parameters,
    Optional<JobSpec> writer,
    Optional<Rewrite> rewrite) {

  public TableWrite(
      String table,
      String folder,
      List<String> inputs,
      Map<String, String> parameters,
      Optional<JobSpec> writer) {
    this(table, folder, inputs, parameters, writer, Optional.empty());
  }

  /** The user's name for the work, which takes effect once under it. */
  public static final String KEY = "job.key";

  /** The columns of the writer's rows. Its submitter sets them, since no node loads its classes. */
  public static final String COLUMNS = "job.output.columns";

  private static final Pattern STEP = Pattern.compile("(?s).*/_temporary-[^/]*/step-\\d+");
  private static final Set<String> PLAIN_KINDS = Set.of("text", "parquet", "csv", "json-lines");

  public static TableWrite of(String job, JobSpec spec) {
    return new TableWrite(
        spec.outputFolder(),
        JobPaths.folder(job),
        spec.inputs(),
        isStep(spec) ? Map.of() : spec.parameters(),
        Optional.of(spec));
  }

  /** The job with the columns of its rows, if they are known. */
  public static JobSpec withColumns(JobSpec job, Optional<List<Column>> columns) {
    Map<String, String> parameters = new TreeMap<>(job.parameters());
    columns.ifPresent(known -> parameters.put(COLUMNS, ColumnLists.text(known)));
    return job.withParameters(parameters);
  }

  /** A chain's step inherits its parameters, but makes a new, plain folder whatever they say. */
  public static boolean isStep(JobSpec job) {
    return STEP.matcher(job.outputFolder()).matches();
  }

  /** Whether the job, or the chain that it is a step of, does more than make a new folder. */
  public static boolean isAskedBy(JobSpec job) {
    return WriteMode.of(job.parameters()) != WriteMode.FAIL || logOf(job).isPresent();
  }

  /** The job's {@code output.kind}, if that is a table with a log. */
  public static Optional<String> logOf(JobSpec job) {
    return OutputPacking.isForTable(job) ? logOf(job.parameters()) : Optional.empty();
  }

  private static Optional<String> logOf(Map<String, String> parameters) {
    return Optional.ofNullable(parameters.get(OutputKinds.KIND))
        .filter(kind -> !PLAIN_KINDS.contains(kind));
  }

  /** The kind of the table, such as {@code delta}, if it has a log. */
  public Optional<String> log() {
    return logOf(parameters)
        .filter(kind -> writer.map(OutputPacking::isForTable).orElse(kind.equals("delta")));
  }

  public WriteMode mode() {
    return WriteMode.of(parameters);
  }

  /** Whether the run may bring columns that the table lacks. */
  public boolean mayAddColumns() {
    return new Parameters(parameters).choice(FitRules.ADD_COLUMNS, "false", "true").equals("true");
  }

  /** Whether one rename commits it. */
  public boolean isNewFolder() {
    return mode() == WriteMode.FAIL && log().isEmpty();
  }

  public Optional<String> key() {
    return Optional.ofNullable(parameters.get(KEY)).filter(key -> !key.isEmpty());
  }

  /** The columns that name folders. */
  public List<String> foldersBy() {
    return writer.isPresent()
        ? TableParameters.folders(writer.get())
        : TableParameters.names(parameters.getOrDefault(TableParameters.FOLDERS, ""));
  }

  /** With those of the folders; empty if only the tasks will know them. */
  public Optional<List<Column>> columns() {
    return Optional.ofNullable(parameters.get(COLUMNS)).map(ColumnLists::parse);
  }

  /** Whether it is {@code mr convert}. */
  public boolean converts() {
    return writer.filter(OutputColumns::areFoundLater).isPresent();
  }

  /** Whether its output has each row of its input, and no other. */
  public boolean copies() {
    return converts()
        && !writer.orElseThrow().skipBadRecords()
        && !InputListing.ignoresLogs(parameters);
  }

  /** The run with further parameters, which its writer gets too. */
  public TableWrite with(Map<String, String> more) {
    return new TableWrite(
        table,
        folder,
        inputs,
        Parameters.joined(parameters, more),
        writer.map(job -> job.withParameters(Parameters.joined(job.parameters(), more))),
        rewrite);
  }

  public TableWrite rewriting(Optional<Rewrite> files) {
    return new TableWrite(table, folder, inputs, parameters, writer, files);
  }

  /**
   * Names the user whose run has this folder; empty for a local run. No user's name has
   * parentheses.
   */
  public static Optional<String> userOf(String folder) {
    if (!folder.startsWith(JobPaths.ROOT + "/")) {
      return Optional.empty();
    }
    Optional<String> owner =
        JobOwner.of(ChainJob.owner(folder.substring(folder.lastIndexOf('/') + 1)));
    return Optional.of(owner.map(User::nameIn).orElse("(administrator)"));
  }

  /**
   * The parameter by which a run that replaces all rows and names no folders keeps the table's, if
   * it has their columns.
   */
  public Map<String, String> keptFolders(List<String> ofTable) {
    List<Column> own = columns().orElse(List.of());
    boolean keeps =
        mode() == WriteMode.REPLACE_ALL
            && !parameters.containsKey(TableParameters.FOLDERS)
            && !ofTable.isEmpty()
            && TableParameters.fillFolders(own, ofTable);
    return keeps ? Map.of(TableParameters.FOLDERS, String.join(",", ofTable)) : Map.of();
  }

  /** Whether the table, or a part of it, is one of these inputs. */
  public static boolean isAmong(String table, List<String> inputs) {
    return inputs.stream()
        .anyMatch(input -> (input + "/").startsWith(table + "/") || input.startsWith(table + "@v"));
  }

  /** The {@link FolderMerge#receipt()}, by which a repeated commit knows that it is done. */
  public String receipt() {
    return folder + "/merged";
  }

  /** A short name that stands for any text. */
  public static String digest(String text) {
    return UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString().replace("-", "");
  }
}
