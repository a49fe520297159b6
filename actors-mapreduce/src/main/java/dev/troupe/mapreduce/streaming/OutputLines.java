package dev.troupe.mapreduce.streaming;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Nothing;

/** Writes pairs into the job's output, as the lines of Hadoop's TextOutputFormat. */
final class OutputLines {
  private final byte[] separator;
  private final Context<byte[], Nothing> context;

  OutputLines(StreamSettings settings, Context<byte[], Nothing> context) {
    this.separator = settings.outputSeparator();
    this.context = context;
  }

  void write(byte[] key, byte[] value) {
    context.emit(PairFormat.join(key, separator, value), Nothing.NOTHING);
  }

  /** Takes the lines of a program that prints pairs in this format. */
  LineSplitter.Receiver of(PairFormat format) {
    return line -> format.split(line, this::write);
  }
}
