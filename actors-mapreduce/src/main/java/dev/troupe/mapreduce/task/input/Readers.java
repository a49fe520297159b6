package dev.troupe.mapreduce.task.input;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.FaultException;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.type.Codec;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;

/** Makes the reader of a split whose bytes are on the local disk. */
public final class Readers {

  private Readers() {}

  /**
   * A reader of a piece of a {@link MapInput}. Closing it closes the piece's stream. Codecs are
   * asked for only where the input has pairs.
   */
  public static RecordReader<?, ?> open(
      JobSpec job,
      InputPiece piece,
      BadInput bad,
      Supplier<Codec<Object>> keys,
      Supplier<Codec<Object>> values) {
    Parameters parameters = new Parameters(job.parameters());
    int maxRecord = InputParameters.maxRecord(parameters);
    InputStream in = piece.in();
    Split split = piece.split();
    return switch (InputKinds.of(job)) {
      case TEXT -> new TextReaders(job, piece, bad).lines();
      case CSV -> new TextReaders(job, piece, bad).csv();
      case JSON_LINES -> new TextReaders(job, piece, bad).jsonLines();
      case READER, TABLE ->
          throw new IllegalArgumentException("the job's classes make its own reader");
      case WHOLE_FILE -> new WholeFileReader(in, split.path(), maxRecord, bad);
      case RECORDS ->
          new FramesReader(new BufferedInputStream(in, 64 << 10), split, maxRecord, bad);
      case PAIRS -> new PairsReader<>(in, split, keys.get(), values.get(), maxRecord, bad);
    };
  }

  /** Reads a whole local file of pairs, which is not packed. */
  public static <K, V> RecordReader<K, V> pairs(
      Path file, Codec<K> keys, Codec<V> values, Parameters parameters) {
    long length = file.toFile().length();
    return new PairsReader<>(
        open(file),
        new Split(file.toString(), 0, length, length),
        keys,
        values,
        InputParameters.maxRecord(parameters),
        new BadInput(file.toString(), false));
  }

  private static InputStream open(Path file) {
    try {
      return Files.newInputStream(file);
    } catch (IOException e) {
      throw FaultException.disk(e);
    }
  }
}
