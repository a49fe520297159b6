package dev.troupe.mapreduce.formats.parquet;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.formats.metadata.DeclaredColumns;
import dev.troupe.mapreduce.formats.metadata.GatheredNotes;
import dev.troupe.mapreduce.formats.metadata.KeptNotes;
import dev.troupe.mapreduce.formats.metadata.Meaning;
import dev.troupe.mapreduce.formats.metadata.RangeIndex;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.decimal.WrittenScales;
import dev.troupe.mapreduce.task.filter.InputFilter;
import dev.troupe.mapreduce.task.packing.OutputKinds;
import dev.troupe.mapreduce.task.packing.OutputPacking;
import dev.troupe.mapreduce.task.table.BinaryFormat;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.ColumnMapping;
import dev.troupe.mapreduce.task.table.ColumnNames;
import dev.troupe.mapreduce.task.table.Constraints;
import dev.troupe.mapreduce.task.table.FileFacts;
import dev.troupe.mapreduce.task.table.Outline;
import dev.troupe.mapreduce.task.table.RandomInput;
import dev.troupe.mapreduce.task.table.RandomInput.Range;
import dev.troupe.mapreduce.task.table.RowWriter;
import dev.troupe.mapreduce.task.table.Rows;
import dev.troupe.mapreduce.task.table.TableParameters;
import dev.troupe.mapreduce.task.table.TypeNotes;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Parquet. A split needs the footer, and the wanted columns of the row groups whose middle it has.
 */
public final class ParquetFormat implements BinaryFormat {
  /** Most footers are shorter, so one request finds them. */
  private static final int TAIL = 64 << 10;

  /** How much of each column a sample of keys gets. */
  private static final int SAMPLED = 3 << 20;

  private final ColumnMapping mapping;

  public ParquetFormat() {
    this(ColumnMapping.NONE);
  }

  private ParquetFormat(ColumnMapping mapping) {
    this.mapping = mapping;
  }

  @Override
  public String name() {
    return PARQUET;
  }

  @Override
  public BinaryFormat mapped(ColumnMapping other) {
    return new ParquetFormat(other);
  }

  @Override
  public Needs needs(RandomInput file, Split split, Predicate<String> columns, InputFilter filter)
      throws IOException {
    Range tail = new Range(Math.max(0, file.length() - TAIL), file.length());
    Range end = file.has(tail) ? Footer.range(file) : tail;
    if (!file.has(end)) {
      return Needs.toSee(end);
    }
    Footer footer = new Footer(file, split, filter, mapping);
    List<SchemaNode> leaves = footer.schema().leaves(columns);
    List<Range> ranges = new ArrayList<>(List.of(end));
    for (Footer.Group group : footer.groups()) {
      for (SchemaNode leaf : leaves) {
        Range all = group.chunks().get(leaf.index()).range();
        ranges.add(
            split.length() > 0
                ? all
                : new Range(all.start(), Math.min(all.end(), all.start() + SAMPLED)));
      }
    }
    return new Needs(ranges, true);
  }

  @Override
  public Rows read(RandomInput file, Split split, Predicate<String> columns, InputFilter filter)
      throws IOException {
    return new ParquetRows(file, split, columns, filter, mapping);
  }

  @Override
  public Outline outline(RandomInput file, Split split) throws IOException {
    Footer footer = new Footer(file, split, InputFilter.NONE, mapping);
    Meaning meaning = footer.metadata().meaning();
    List<Column> columns = new ArrayList<>();
    for (SchemaNode node : footer.schema().children()) {
      columns.add(Assembly.describe(node, meaning.part(node.storedName())));
    }
    List<Column> declared = new ArrayList<>(footer.metadata().declared(columns));
    RangeIndex index = footer.metadata().rangeIndex(ColumnNames.of(columns)).orElse(null);
    if (index != null) {
      Column numbers = Column.of(index.name(), Column.Kind.LONG);
      columns.add(numbers);
      if (index.isData(footer.rows())) {
        declared.add(numbers);
      }
    }
    return new Outline(columns, footer.rows() > 0, declared);
  }

  @Override
  public FileFacts facts(RandomInput file) throws IOException {
    return FooterFacts.of(Footer.withStatistics(file, mapping));
  }

  @Override
  public TypeNotes typeNotes(String table, boolean forNewRows) {
    return new GatheredNotes(table, forNewRows);
  }

  @Override
  public RowWriter writer(
      JobSpec job, List<Column> columns, List<Column> declared, OutputStream out)
      throws IOException {
    LibraryLog.quiet();
    Parameters parameters = new Parameters(job.parameters());
    boolean delta = OutputKinds.isDelta(job.parameters());
    ParquetWriter writer =
        new ParquetWriter(
            delta ? Constraints.of(job.parameters()).applyTo(columns) : columns,
            Compression.named(OutputPacking.nameIn(job)),
            TableParameters.writesNanos(parameters),
            TableParameters.writesTimesAsText(parameters),
            delta ? ColumnMapping.ofOutput(job.parameters()) : ColumnMapping.NONE,
            out);
    DeclaredColumns.note(columns, declared)
        .ifPresent(note -> writer.note(DeclaredColumns.KEY, note));
    if (delta) {
      writer.boundAllTypes();
    }
    RowWriter rows =
        WrittenScales.noting(columns, writer, note -> writer.note(WrittenScales.KEY, note));
    KeptNotes kept = KeptNotes.of(parameters).orElse(null);
    if (kept == null) {
      return rows;
    }
    kept.notes(writer.storedColumns(), TableParameters.writesNanos(parameters))
        .forEach(writer::note);
    writer.categoriesIn(kept::hasCategory);
    return kept.checking(columns, rows);
  }

  /** A writer as a job has it by default. */
  public static RowWriter writer(List<Column> columns, OutputStream out) throws IOException {
    LibraryLog.quiet();
    return new ParquetWriter(
        columns, Compression.named("snappy"), false, true, ColumnMapping.NONE, out);
  }
}
