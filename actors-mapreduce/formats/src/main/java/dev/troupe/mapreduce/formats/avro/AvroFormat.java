package dev.troupe.mapreduce.formats.avro;

import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.filter.InputFilter;
import dev.troupe.mapreduce.task.table.BinaryFormat;
import dev.troupe.mapreduce.task.table.Outline;
import dev.troupe.mapreduce.task.table.RandomInput;
import dev.troupe.mapreduce.task.table.RandomInput.Range;
import dev.troupe.mapreduce.task.table.Rows;
import java.io.EOFException;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;

/** Avro. A split needs the header, and the blocks behind the sync markers that begin in it. */
public final class AvroFormat implements BinaryFormat {
  private static final int FIRST_CHECK = 128 << 10;

  @Override
  public String name() {
    return AVRO;
  }

  @Override
  public Needs needs(RandomInput file, Split split, Predicate<String> columns, InputFilter filter)
      throws IOException {
    Container container;
    try {
      container = new Container(file);
    } catch (EOFException e) {
      if (file.availableTo(0) == file.length()) {
        throw e;
      }
      return more(file, 0);
    }
    long end = container.blockAfter(split.end(), file.length());
    if (end < 0 && Math.max(split.end(), file.availableTo(split.end())) < file.length()) {
      return more(file, split.end());
    }
    return new Needs(
        List.of(container.header(), new Range(split.start(), end < 0 ? file.length() : end)), true);
  }

  private static Needs more(RandomInput file, long from) throws IOException {
    long seen = file.availableTo(from) - from;
    if (seen >= Container.LARGEST_BLOCK) {
      throw Container.tooLarge(from);
    }
    return Needs.toSee(
        new Range(
            from,
            Math.min(
                file.length(),
                from + Math.max(FIRST_CHECK, Math.min(Container.LARGEST_BLOCK, 4 * seen)))));
  }

  @Override
  public Rows read(RandomInput file, Split split, Predicate<String> columns, InputFilter filter)
      throws IOException {
    return new AvroRows(new Container(file), split, columns);
  }

  @Override
  public Outline outline(RandomInput file, Split split) throws IOException {
    Container container = new Container(file);
    return new Outline(
        new AvroRows(container, split, name -> false).columns(),
        container.header().end() < file.length());
  }
}
