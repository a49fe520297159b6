package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.files.FileList;
import dev.troupe.mapreduce.task.files.FileTree;
import dev.troupe.mapreduce.task.input.BadInput;
import dev.troupe.mapreduce.task.input.Outlines;
import dev.troupe.mapreduce.task.input.TableInput;
import dev.troupe.mapreduce.task.logged.LoggedInput;
import dev.troupe.mapreduce.task.table.BinaryFormat;
import dev.troupe.mapreduce.task.table.BinaryRows;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.Column.Kind;
import dev.troupe.mapreduce.task.table.ColumnNames;
import dev.troupe.mapreduce.task.table.FolderColumns;
import dev.troupe.mapreduce.task.table.ParquetValues;
import dev.troupe.mapreduce.task.table.RangeFile;
import dev.troupe.mapreduce.task.table.Rows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Reads the beginning of an input's first and last file for what a right program may have too: an
 * {@code Optional} without a column, and a time with nanoseconds.
 */
final class SampleWarnings {

  private static final int MOST_ROWS = 1_000;
  private static final int MOST_TYPOS = 2;
  private static final int BLOCK_OF_AVRO = 64 << 10;
  private static final Pattern NANOSECONDS = Pattern.compile(":\\d\\d[.,]\\d{6}0{0,2}[1-9]");

  /** The names of a record's fields, each with those within it. */
  private record Names(Map<String, Names> fields) {
    Names() {
      this(new LinkedHashMap<>());
    }

    Names field(String name) {
      return fields.computeIfAbsent(name, added -> new Names());
    }

    void add(List<Column> columns) {
      columns.forEach(column -> field(column.name()).add(fieldsOf(column)));
    }

    void addJson(Object value) {
      if (value instanceof List<?> list) {
        list.forEach(this::addJson);
      } else if (value instanceof Map<?, ?> map) {
        map.forEach((name, own) -> field(String.valueOf(name)).addJson(own));
      }
    }
  }

  private final InputCheck.Source source;
  private final JobSpec job;
  private final List<Column> components;
  private final List<String> times;
  private final Names names = new Names();
  private final Set<String> warnings = new LinkedHashSet<>();

  /** Whether rows that were not read may have further columns, as in JSON. */
  private boolean incomplete;

  SampleWarnings(InputCheck.Source source, JobSpec job, List<Column> components) {
    this.source = source;
    this.job = job;
    this.components = components;
    times =
        components.stream()
            .filter(any -> job.parameters().containsKey(InputCheck.MICROSECONDS))
            .filter(
                own ->
                    has(own, part -> part.kind() == Kind.INSTANT || part.kind() == Kind.DATE_TIME))
            .map(Column::name)
            .toList();
  }

  private static boolean has(Column column, Predicate<Column> test) {
    return test.test(column) || column.children().stream().anyMatch(child -> has(child, test));
  }

  private static List<Column> fieldsOf(Column column) {
    if (column.kind() == Kind.LIST) {
      return fieldsOf(column.child(0));
    }
    return column.kind() == Kind.RECORD ? column.children() : List.of();
  }

  /** The warnings for an input with these files outside its logged tables. */
  List<String> of(LoggedInput input, List<FileTree.Entry> files) {
    if (times.isEmpty() && components.stream().noneMatch(own -> has(own, Column::optional))) {
      return List.of();
    }
    input.tables().values().forEach(table -> names.add(table.columns()));
    input
        .tables()
        .keySet()
        .forEach(folder -> FolderColumns.of(folder + "/").keySet().forEach(names::field));
    try {
      for (int i = 0; i < files.size(); i += Math.max(1, files.size() - 1)) {
        read(files.get(i));
      }
      findAbsent(components, names, "");
    } catch (IOException
        | CompletionException
        | InvalidJobException
        | FaultException
        | IllegalArgumentException e) {
      // Its task says why.
    }
    return List.copyOf(warnings);
  }

  private void read(FileTree.Entry entry) throws IOException {
    if (entry.kind() != FileTree.Kind.PLAIN) {
      incomplete = true;
      return;
    }
    Split file = FileList.whole(entry.path(), entry.length());
    byte[] head = source.head(job, file);
    Optional<BinaryFormat> format = BinaryFormat.nameOf(head).map(BinaryFormat::named);
    Split piece = format.map(known -> piece(known, file)).orElse(Outlines.beginning(file));
    try (TemporaryFolder folder = TemporaryFolder.named("troupe-check-")) {
      Path copy = folder.path().resolve("piece");
      source.copy(job, piece, head, copy);
      try (RangeFile bytes =
              new RangeFile(copy, format.isPresent() ? file.length() : Files.size(copy));
          Rows rows =
              format.isPresent()
                  ? new BinaryRows(job, format.get(), bytes, piece, () -> {})
                  : TableInput.whole(job, file.path(), bytes, new BadInput(file.path(), true))) {
        boolean sawAll = read(rows, file.path()) && piece.length() == file.length();
        incomplete |= rows.syntax() == Rows.Syntax.JSON && !sawAll;
        names.add(rows.declared());
      }
    }
    FolderColumns.of(entry.path()).keySet().forEach(names::field);
  }

  /** In Parquet a split of no bytes asks for the beginning of the row group that lies there. */
  private Split piece(BinaryFormat format, Split file) {
    long end = format.name().equals(BinaryFormat.PARQUET) ? 0 : Math.min(file.end(), BLOCK_OF_AVRO);
    return times.isEmpty() ? Outlines.end(file) : new Split(file.path(), 0, end, file.length());
  }

  /** False if there may be more rows. */
  private boolean read(Rows rows, String path) {
    try {
      for (int count = 0; count < MOST_ROWS; count++) {
        if (!rows.next()) {
          return true;
        }
        Object[] values = rows.value();
        for (int i = 0; i < values.length; i++) {
          String name = rows.columns().get(i).name();
          if (rows.syntax() == Rows.Syntax.JSON) {
            names.field(name).addJson(values[i]);
          }
          if (!times.isEmpty()
              && ColumnNames.find(times, name) >= 0
              && NANOSECONDS.matcher(String.valueOf(values[i])).find()) {
            warnings.add(
                "a time in the column %s of %s %s"
                    .formatted(name, path, ParquetValues.NANOSECONDS_AHEAD));
          }
        }
        if (times.isEmpty() && rows.syntax() != Rows.Syntax.JSON) {
          break;
        }
      }
    } catch (FaultException cutOff) {
      // The piece may end within a row.
    }
    return false;
  }

  private void findAbsent(List<Column> wanted, Names stored, String prefix) {
    List<String> all = List.copyOf(stored.fields.keySet());
    List<String> unread = new ArrayList<>(all);
    unread.removeIf(name -> ColumnNames.find(ColumnNames.of(wanted), name) >= 0);
    for (Column component : all.isEmpty() ? List.<Column>of() : wanted) {
      int index = ColumnNames.find(all, component.name());
      if (index >= 0) {
        findAbsent(
            fieldsOf(component), stored.field(all.get(index)), prefix + component.name() + ".");
        continue;
      }
      Optional<String> meant =
          unread.stream()
              .filter(
                  name -> typos(name, component.name()) <= Math.min(MOST_TYPOS, name.length() / 2))
              .min(Comparator.comparingInt(name -> typos(name, component.name())));
      if (component.optional() && (meant.isPresent() || !incomplete)) {
        warnings.add(
            "the input's first and last file have no column %s, so that Optional is empty there%s"
                .formatted(
                    prefix + component.name(),
                    meant.map("; did you mean %s?"::formatted).orElse("")));
      }
    }
  }

  private static int typos(String one, String other) {
    return ParameterWarnings.distance(
        ParameterWarnings.letters(one), ParameterWarnings.letters(other));
  }
}
