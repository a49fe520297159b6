package dev.troupe.mapreduce.task.check;

import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.task.FaultException;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.TemporaryFolder;
import dev.troupe.mapreduce.task.files.FileList;
import dev.troupe.mapreduce.task.files.FileTree;
import dev.troupe.mapreduce.task.files.ListingRules;
import dev.troupe.mapreduce.task.filter.InputFilter;
import dev.troupe.mapreduce.task.input.Inputs;
import dev.troupe.mapreduce.task.input.Outlines;
import dev.troupe.mapreduce.task.logged.LoggedInput;
import dev.troupe.mapreduce.task.logged.TableShape;
import dev.troupe.mapreduce.task.table.BadValue;
import dev.troupe.mapreduce.task.table.BinaryFormat;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.Column.Kind;
import dev.troupe.mapreduce.task.table.ColumnNames;
import dev.troupe.mapreduce.task.table.FolderColumns;
import dev.troupe.mapreduce.task.table.Outline;
import dev.troupe.mapreduce.task.table.RangeFile;
import dev.troupe.mapreduce.task.table.RecordColumns;
import dev.troupe.mapreduce.task.table.TableParameters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;

/**
 * Finds before any task starts that a table does not fit a record. It refuses only what would fail
 * the job. The columns of a table may change over time, and a filter may skip its old or new files,
 * so both the first file and the last one must be at fault.
 */
public final class InputCheck {

  private static final String MAPPER = "(a check of the input)";
  private static final String ZONE = "input.time-zone";
  private static final Set<Kind> NUMBERS = EnumSet.range(Kind.INT, Kind.DOUBLE);
  private static final Set<Kind> DATED = EnumSet.of(Kind.DATE, Kind.DATE_TIME, Kind.INSTANT);

  /** Reads as a job's task would, for a check or a sample of keys. Its methods block. */
  public interface Source {
    byte[] head(JobSpec job, Split split) throws IOException;

    /** Brings what the split needs of its file to the local disk. */
    void copy(JobSpec job, Split split, byte[] head, Path to) throws IOException;
  }

  private final Source source;
  private final List<Column> components;
  private final JobSpec job;

  private InputCheck(Source source, Class<?> row, Map<String, String> parameters) {
    this.source = source;
    components = RecordColumns.of("row", row).children();
    job = reader(components, parameters);
  }

  /** A job that reads tables as one with such a record would. */
  static JobSpec reader(List<Column> components, Map<String, String> parameters) {
    Map<String, String> all = new TreeMap<>(parameters);
    all.put(
        TableParameters.COLUMNS + MAPPER,
        TableParameters.componentList(ColumnNames.of(components)));
    return new JobSpec(
        MAPPER,
        MAPPER,
        "",
        Optional.empty(),
        Optional.empty(),
        InputKind.TABLE,
        OutputKind.TEXT,
        List.of(),
        "",
        0,
        0,
        all,
        Optional.empty(),
        1,
        Duration.ZERO,
        Duration.ZERO,
        0,
        "true".equals(parameters.get("job.skip-bad-records")));
  }

  /** Throws an {@link InvalidJobException} if a job would refuse these files, or fail on them. */
  public static void check(
      LoggedInput input, Optional<Class<?>> row, Map<String, String> parameters, Source source) {
    ListingRules.checkComplete(input.listing(), parameters);
    if (row.isPresent() && RecordColumns.isRow(row.get())) {
      new InputCheck(source, row.get(), parameters).check(input);
    }
  }

  private void check(LoggedInput input) {
    Inputs.check(job);
    input.tables().forEach(this::checkTable);
    InputFilter filter = InputFilter.of(job);
    List<FileTree.Entry> files =
        input.listing().files().stream()
            .filter(file -> !input.logged().containsKey(file.path()))
            .filter(file -> file.length() > 0 && !filter.excludesFolder(file.path()))
            .toList();
    checkFiles(files);
  }

  private void checkFiles(List<FileTree.Entry> files) {
    if (files.isEmpty()) {
      return;
    }
    Optional<String> failure = Optional.empty();
    for (int index : files.size() == 1 ? List.of(0) : List.of(0, files.size() - 1)) {
      String path = files.get(index).path();
      Optional<Outline> outline = outline(files.get(index));
      Optional<String> fault = outline.flatMap(found -> fault(path, found.columns()));
      if (fault.isEmpty()) {
        return;
      } else if (failure.isEmpty() && outline.get().hasRows()) {
        failure = Optional.of(path + ", " + fault.get());
      }
    }
    if (failure.isPresent()) {
      throw new InvalidJobException(failure.get());
    }
  }

  private void checkTable(String folder, TableShape table) {
    Optional<String> fault = fault(folder + "/", table.columns());
    if (fault.isPresent()) {
      throw new InvalidJobException(folder + ", " + fault.get());
    }
  }

  private Optional<Outline> outline(FileTree.Entry entry) {
    if (entry.kind() != FileTree.Kind.PLAIN) {
      return Optional.empty();
    }
    Split file = FileList.whole(entry.path(), entry.length());
    try (TemporaryFolder folder = TemporaryFolder.named("troupe-check-")) {
      Path copy = folder.path().resolve("piece");
      byte[] head = source.head(job, file);
      Optional<BinaryFormat> format = BinaryFormat.nameOf(head).map(BinaryFormat::named);
      if (format.isEmpty()) {
        source.copy(job, Outlines.beginning(file), head, copy);
        return Outlines.ofText(job, file, Files.readAllBytes(copy));
      }
      source.copy(job, Outlines.end(file), head, copy);
      try (RangeFile ranges = new RangeFile(copy, file.length())) {
        return Outlines.ofBinary(format.get(), ranges, file);
      }
    } catch (IOException | CompletionException | InvalidJobException | FaultException unread) {
      return Optional.empty(); // its task says why
    }
  }

  private Optional<String> fault(String path, List<Column> stored) {
    List<String> own = ColumnNames.of(stored);
    List<String> ofFolders = List.copyOf(FolderColumns.of(path).keySet());
    try {
      for (Column component : components) {
        int index = ColumnNames.findInFile(own, Set.copyOf(ofFolders), component.name());
        // An Optional fits a column of any type whose values are all missing.
        if (component.optional()) {
          continue;
        }
        if (index < 0 && ColumnNames.find(ofFolders, component.name()) < 0) {
          throw ColumnNames.missing(
              component.name(), Stream.concat(own.stream(), ofFolders.stream()).toList());
        } else if (index >= 0 && !job.skipBadRecords()) {
          checkType(stored.get(index), component);
        }
      }
      return Optional.empty();
    } catch (BadValue e) {
      return Optional.of(e.getMessage());
    }
  }

  private void checkType(Column stored, Column component) {
    String problem = "";
    if (!mayFit(stored.kind(), component.kind())) {
      problem = "; declare it as " + stored.typeName();
    } else if (DATED.containsAll(List.of(stored.kind(), component.kind()))
        && (stored.kind() == Kind.INSTANT) != (component.kind() == Kind.INSTANT)
        && !job.parameters().containsKey(ZONE)) {
      problem =
          " without a time zone; name one, as in -D %s=UTC, or declare it as %s"
              .formatted(ZONE, stored.typeName());
    }
    if (!problem.isEmpty()) {
      throw new BadValue(
              "its type %s does not fit %s%s"
                  .formatted(stored.typeName(), component.typeName(), problem))
          .in(component.name());
    }
  }

  /** Whether {@code Conversion} takes at least one value of the stored kind. */
  static boolean mayFit(Kind stored, Kind wanted) {
    if (stored == wanted || stored == Kind.STRING || stored == Kind.UNKNOWN) {
      return true;
    }
    return switch (wanted) {
      case STRING -> true;
      case INT, LONG, DECIMAL, FLOAT, DOUBLE, BOOLEAN -> NUMBERS.contains(stored);
      case DATE, DATE_TIME, INSTANT -> DATED.contains(stored);
      case MAP, RECORD -> stored == Kind.MAP || stored == Kind.RECORD;
      default -> false;
    };
  }
}
