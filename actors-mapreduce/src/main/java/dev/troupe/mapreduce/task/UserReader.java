package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.api.InputReader;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.input.InputPiece;
import dev.troupe.mapreduce.task.input.RecordLines;
import dev.troupe.mapreduce.task.input.RecordReader;
import dev.troupe.mapreduce.task.packing.ArrayInput;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * Calls a job's own reader. What that throws belongs to no record, because skipping a record (§4.6)
 * would not get the reader past it.
 */
final class UserReader implements RecordReader<Object, Object> {

  private final InputReader<?, ?> reader;
  private final String file;
  private final Parameters parameters;
  private final Content content;
  private final boolean empty;

  private boolean opened;
  private long records;
  private Object key;
  private Object value;

  UserReader(InputReader<?, ?> reader, InputPiece piece, Parameters parameters) {
    if (RecordLines.isHead(piece.head())) {
      throw new InvalidJobException(
          piece.split().path()
              + " is a file of records, which a mapper reads with InputKind.RECORDS");
    }
    this.reader = reader;
    this.parameters = parameters;
    file = piece.split().path();
    content = new Content(piece.in());
    // A planner that takes the file for text divides it, and the first split has all of it.
    empty = piece.split().start() > 0;
  }

  @Override
  public boolean next() {
    if (empty) {
      return false;
    }
    try {
      if (!opened) {
        opened = true;
        reader.open(new BufferedInputStream(content), file, parameters);
      }
      boolean more = reader.next();
      if (more) {
        key = reader.key();
        value = reader.value();
        records++;
      }
      content.check();
      return more;
    } catch (Exception | StackOverflowError | LinkageError | AssertionError e) {
      content.check();
      throw fault(e);
    }
  }

  private FaultException fault(Throwable thrown) {
    String where =
        "reader %s fails in %s after %s records"
            .formatted(reader.getClass().getName(), file, records);
    return new FaultException(UserTrace.fault(thrown, where, -1));
  }

  @Override
  public Object key() {
    return key;
  }

  @Override
  public Object value() {
    return value;
  }

  @Override
  public long bytesRead() {
    return content.position;
  }

  @Override
  public void close() {
    try (content.in) {
      if (opened) {
        reader.close();
      }
    } catch (Exception | LinkageError e) {
      throw fault(e);
    }
  }

  /** Remembers its own failure, so that a reader that takes it for the end loses no records. */
  private static final class Content extends ArrayInput {
    private final InputStream in;
    private long position;
    private FaultException failure;

    Content(InputStream in) {
      this.in = in;
    }

    @Override
    protected int fill(byte[] bytes, int offset, int length) {
      try {
        int count = in.read(bytes, offset, length);
        position += Math.max(0, count);
        return count;
      } catch (IOException e) {
        failure = FaultException.disk(e);
      } catch (FaultException e) {
        failure = e;
      }
      throw failure;
    }

    void check() {
      if (failure != null) {
        throw failure;
      }
    }
  }
}
