package dev.troupe.mapreduce.task.table;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.filter.InputFilter;
import dev.troupe.mapreduce.task.packing.BinaryCheck;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Predicate;

/** Parquet or Avro, as a service that the module {@code actors-mapreduce-formats} provides. */
public interface BinaryFormat {
  String PARQUET = "Parquet";
  String AVRO = "Avro";

  /**
   * Ranges of a file that a split needs.
   *
   * @param complete whether they are all that its task reads; else the format must see them to say
   *     more
   */
  record Needs(List<RandomInput.Range> ranges, boolean complete) {
    public static Needs toSee(RandomInput.Range range) {
      return new Needs(List.of(range), false);
    }
  }

  String name();

  /** The format for a file of a table with this mapping. It shows the table's names. */
  default BinaryFormat mapped(ColumnMapping mapping) {
    return this;
  }

  /** What the split needs, as far as the available bytes tell. An exception means a bad file. */
  Needs needs(RandomInput file, Split split, Predicate<String> columns, InputFilter filter)
      throws IOException;

  /**
   * The split's rows, with values only in these columns. Rows that fail the filter may be left out.
   * They may throw any exception for a bad file.
   */
  Rows read(RandomInput file, Split split, Predicate<String> columns, InputFilter filter)
      throws IOException;

  /** Takes a split without rows, and what that needs. It may throw any exception for a bad file. */
  Outline outline(RandomInput file, Split split) throws IOException;

  /** Takes what a split without rows needs, as {@link #outline} does. */
  default FileFacts facts(RandomInput file) throws IOException {
    throw new IOException(name() + " has no footer");
  }

  /**
   * For files of this table.
   *
   * @param forNewRows whether the notes go to other rows than those files have
   */
  default TypeNotes typeNotes(String table, boolean forNewRows) {
    throw new InvalidJobException("jobs do not write " + name());
  }

  /**
   * A writer that compresses as the job asks, and closes the stream.
   *
   * @param declared see {@link Outline#declared}
   */
  default RowWriter writer(
      JobSpec job, List<Column> columns, List<Column> declared, OutputStream out)
      throws IOException {
    throw new InvalidJobException("jobs do not write " + name());
  }

  /** For a file that stores all its columns. */
  default RowWriter writer(JobSpec job, List<Column> columns, OutputStream out) throws IOException {
    return writer(job, columns, columns, out);
  }

  /** The name of the format that a file with these first bytes has. */
  static Optional<String> nameOf(byte[] head) {
    String mark = new String(head, 0, Math.min(4, head.length), UTF_8);
    // A header of CSV may begin with PARENT.
    if ((mark.equals("PAR1") || mark.equals("PARE")) && BinaryCheck.isBinary(head, UTF_8)) {
      return Optional.of(PARQUET);
    }
    return mark.equals("Obj\1") ? Optional.of(AVRO) : Optional.empty();
  }

  /** Throws an {@link InvalidJobException} if the module is missing. */
  static BinaryFormat named(String name) {
    for (BinaryFormat format :
        ServiceLoader.load(BinaryFormat.class, BinaryFormat.class.getClassLoader())) {
      if (format.name().equals(name)) {
        return format;
      }
    }
    throw new InvalidJobException(
        name + " needs dev.troupe:actors-mapreduce-formats on the class path of every worker");
  }
}
