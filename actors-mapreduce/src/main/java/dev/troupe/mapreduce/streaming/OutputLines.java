package dev.troupe.mapreduce.streaming;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.JsonValue;
import dev.troupe.mapreduce.api.Nothing;
import dev.troupe.mapreduce.task.packing.OutputKinds;
import dev.troupe.mapreduce.task.table.BadValue;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Writes pairs into the job's output, as the lines of Hadoop's TextOutputFormat or as JSON Lines.
 */
final class OutputLines {
  private final byte[] separator;
  private final boolean rows;
  private final Context<byte[], Nothing> context;

  OutputLines(StreamSettings settings, Context<byte[], Nothing> context) {
    this.separator = settings.outputSeparator();
    this.context = context;
    rows = OutputKinds.table(context.parameters()).isPresent();
  }

  void write(byte[] key, byte[] value) {
    byte[] line = rows && value.length == 0 ? key : PairFormat.join(key, separator, value);
    if (rows) {
      writeRow(line);
    } else {
      context.emit(line, Nothing.NOTHING);
    }
  }

  private void writeRow(byte[] line) {
    try {
      String row = UTF_8.newDecoder().decode(ByteBuffer.wrap(line)).toString().strip();
      JsonValue.parse(row).asMap();
      context.emit(row.getBytes(UTF_8), Nothing.NOTHING);
    } catch (IllegalArgumentException | IOException e) {
      throw BadValue.of(
          new String(line, UTF_8),
          "was printed, but a row is an object of JSON in UTF-8: " + e.getMessage());
    }
  }

  /** Takes the lines of a program that prints pairs in this format. */
  LineSplitter.Receiver of(PairFormat format) {
    return rows ? this::writeRow : line -> format.split(line, this::write);
  }
}
