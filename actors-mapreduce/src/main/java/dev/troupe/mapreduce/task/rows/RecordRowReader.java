package dev.troupe.mapreduce.task.rows;

import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.Counters;
import dev.troupe.mapreduce.task.batch.ColumnVector;
import dev.troupe.mapreduce.task.batch.ComponentColumn;
import dev.troupe.mapreduce.task.batch.RecordBatch;
import dev.troupe.mapreduce.task.batch.RowBatch;
import dev.troupe.mapreduce.task.filter.RowFilter;
import dev.troupe.mapreduce.task.input.BadInput;
import dev.troupe.mapreduce.task.scan.RowScanner;
import dev.troupe.mapreduce.task.scan.Scannable;
import dev.troupe.mapreduce.task.scan.TextBatch;
import dev.troupe.mapreduce.task.table.BadValue;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.ColumnNames;
import dev.troupe.mapreduce.task.table.Conversion;
import dev.troupe.mapreduce.task.table.Rows;
import dev.troupe.mapreduce.task.table.Scalars;
import dev.troupe.mapreduce.task.type.RecordAccess;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Fills a user's record from the columns that have its components' names. */
final class RecordRowReader extends RowReader {
  private final List<Column> fields;
  private final Class<?> type;
  private final RowFilter filter;
  private final RecordAccess access;
  private final Conversion ofFolders = new Conversion(ofFolders(), Conversion.Aim.RECORDS);
  private final Object[] constants;

  /** For each component its column in the file; -1 if it is the same in all rows. */
  private final int[] sources;

  /** For each component the class of the values that need no conversion, or null. */
  private final Class<?>[] ready;

  /** The components for which no row has had a column so far. */
  private final Set<String> unseen;

  /** By component: gives a decimal that is read as a string the digits that it was written with. */
  private final Map<Integer, UnaryOperator<Object>> scales = new HashMap<>();

  /** Null before the first row, and for a file that has no batches. */
  private RecordBatch records;

  /** Null unless the batches are runs of plain rows of text, between which others may stand. */
  private TextBatch text;

  private boolean hasAskedForText;
  private Conversion conversion;
  private long count;

  RecordRowReader(Column record, Rows rows, String path, Parameters parameters, BadInput bad) {
    super(rows, path, parameters, bad);
    fields = record.children();
    type = record.declared();
    filter = RowFilter.of(parameters.asMap());
    access = RecordAccess.of(type);
    constants = new Object[fields.size()];
    sources = new int[fields.size()];
    ready =
        fields.stream()
            .map(field -> field.optional() || field.declared() != null ? null : field.kind().plain)
            .toArray(Class<?>[]::new);
    unseen = new HashSet<>(ColumnNames.of(fields));
  }

  @Override
  void bind(List<Column> columns, Scalars ofFile) {
    conversion = new Conversion(ofFile, Conversion.Aim.RECORDS);
    List<String> names = ColumnNames.of(columns);
    for (int i = 0; i < sources.length; i++) {
      sources[i] = ColumnNames.findInFile(names, folders.keySet(), fields.get(i).name());
      if (sources[i] < 0) {
        constants[i] = fromFolder(fields.get(i), names);
      } else {
        unseen.remove(fields.get(i).name());
        if (rows.isConstant(sources[i])) {
          constants[i] = conversion.field(rows.value()[sources[i]], fields.get(i));
          sources[i] = -1;
        } else if (fields.get(i).kind() == Column.Kind.STRING
            && columns.get(sources[i]).isUsualDecimal()) {
          scales.put(i, rows.scales().restoring(columns.get(sources[i])));
        }
      }
    }
    RowBatch batch = rows.batch();
    if (batch != null && scales.isEmpty()) {
      List<Column> stored =
          IntStream.of(sources).mapToObj(i -> i < 0 ? null : columns.get(i)).toList();
      records = batched(batch, stored, i -> batch.vector(sources[i]));
      records.begin(batch.index() + 1);
    } else if (!hasAskedForText && rows instanceof Scannable file) {
      beginText(file);
    }
    if (text != null) {
      text.learn(names, sources);
    }
  }

  private void beginText(Scannable file) {
    boolean[] inFolders = new boolean[sources.length];
    for (int i = 0; i < sources.length; i++) {
      inFolders[i] =
          ColumnNames.haveOneInCommon(List.copyOf(folders.keySet()), List.of(fields.get(i).name()));
      if (inFolders[i] && sources[i] >= 0 && !rows.syntax().isCsv()) {
        return; // only a row that lacks it shows the folder's value
      }
    }
    hasAskedForText = true;
    RowScanner scanner = file.scanner();
    if (scanner != null) {
      // A worker of 0.6 sifts no text, and all attempts must number the skipped records alike.
      sieve = bad.skips() ? null : sieve;
      text = new TextBatch(scanner, fields, sources, inFolders, conversion);
      records =
          batched(
              text,
              IntStream.range(0, sources.length).mapToObj(text::stored).toList(),
              text::vector);
    }
  }

  /** A component whose stored column is null has a constant. */
  private RecordBatch batched(
      RowBatch batch, List<Column> stored, IntFunction<ColumnVector> vectors) {
    List<ComponentColumn> all = new ArrayList<>();
    for (RecordComponent component : type.getRecordComponents()) {
      int i = all.size();
      all.add(
          stored.get(i) == null
              ? new ComponentColumn(component.getType(), fields.get(i), constants[i])
              : new ComponentColumn(
                  component.getType(), fields.get(i), vectors.apply(i), stored.get(i), conversion));
    }
    return new RecordBatch(batch, type, all, filter, sieve);
  }

  @Override
  public boolean next() {
    if (records == null || !records.isMade() || !records.hasNext()) {
      return findNext();
    }
    value = records.next();
    count++;
    return true;
  }

  private boolean findNext() {
    while (true) {
      if (records != null && (records.hasNext() || nextBatch())) {
        if (takeOfBatch()) {
          return true;
        }
      } else if ((records != null && text == null) || !rows.next()) {
        return false;
      } else if (takeRow()) {
        return true;
      }
    }
  }

  private boolean takeOfBatch() {
    value = records.next();
    if (records.isMade()) {
      count++;
      return true;
    } else if (text == null) {
      return takeRow();
    }
    try {
      Object[] components = records.components();
      count++;
      value = Conversion.make(access, components);
      return true;
    } catch (BadValue e) {
      bad.found(rows.where(), e.getMessage());
      return false;
    }
  }

  /** Goes on to a batch in which a row is chosen. */
  private boolean nextBatch() {
    while (!records.hasNext()) {
      if (text == null) {
        records.end();
      }
      if (!(text == null ? rows.next() : text.next())) {
        return false;
      }
      records.begin(0);
    }
    return true;
  }

  private Object fromFolder(Column field, List<String> inFile) {
    List<String> names = List.copyOf(folders.keySet());
    int index = ColumnNames.find(names, field.name());
    if (index >= 0) {
      unseen.remove(field.name());
      return ofFolders.field(folders.get(names.get(index)), field);
    } else if (!field.optional()) {
      throw ColumnNames.missing(
          field.name(), Stream.concat(inFile.stream(), names.stream()).toList());
    }
    return Optional.empty();
  }

  @Override
  Object make(Object[] values) {
    Object[] row = new Object[sources.length]; // stores into a new array need no checks
    for (int i = 0; i < sources.length; i++) {
      if (sources[i] < 0) {
        row[i] = constants[i];
      } else {
        Object value = values[sources[i]];
        if (!scales.isEmpty() && scales.containsKey(i)) {
          value = scales.get(i).apply(value);
        }
        row[i] =
            value != null && value.getClass() == ready[i]
                ? value
                : conversion.field(value, fields.get(i));
      }
    }
    count++;
    return Conversion.make(access, row);
  }

  /** A misspelled Optional would otherwise be empty without a word. */
  @Override
  public void close() {
    count += records == null ? 0 : records.sifted();
    if (count > 0) {
      unseen.forEach(name -> bad.count("rows without the column " + name, count));
    }
    if (records != null && records.dropped() > 0) {
      bad.count(Counters.MAP_INPUT_RECORDS, records.dropped());
    }
    super.close();
  }
}
