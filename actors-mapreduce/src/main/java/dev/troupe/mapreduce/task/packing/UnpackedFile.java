package dev.troupe.mapreduce.task.packing;

import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.FaultException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;

/** The content of a packed file, up to a limit. Each error is a fault that names the file. */
public final class UnpackedFile extends ArrayInput {

  /** The most bytes that one file may unpack to. */
  public static final String MAX_UNPACKED = "input.max-unpacked-bytes";

  private final InputStream content;
  private final String path;
  private final PackedFormat format;
  private final long limit;
  private long count;

  public UnpackedFile(InputStream packed, String path, PackedFormat format, long limit) {
    this.content = new Unpacker(packed);
    this.path = path;
    this.format = format;
    this.limit = limit;
  }

  @Override
  protected int fill(byte[] bytes, int offset, int length) {
    int read = unpack(bytes, offset, length);
    count += Math.max(0, read);
    if (count > limit) {
      throw bad(
          String.format(
              Locale.ROOT,
              "it unpacks to more than %,d bytes; -D %s=N allows more",
              limit,
              MAX_UNPACKED),
          null);
    }
    return read;
  }

  private int unpack(byte[] bytes, int offset, int length) {
    try {
      return content.read(bytes, offset, length);
    } catch (FaultException e) {
      throw e;
    } catch (IOException | RuntimeException e) {
      // The libraries meet some damage with unchecked exceptions.
      throw bad(
          String.format(
              Locale.ROOT,
              "this %s file is damaged or cut off after %,d unpacked bytes: %s",
              format.title,
              count,
              e instanceof EOFException || e.getMessage() == null
                  ? "it ends too soon"
                  : e.getMessage()),
          e);
    } catch (LinkageError e) {
      throw PackedFormat.noLibrary(format.title, e);
    }
  }

  private FaultException bad(String what, Throwable cause) {
    return new FaultException(Fault.of(Fault.Kind.BAD_INPUT, path + ": " + what), cause);
  }

  @Override
  public void close() throws IOException {
    content.close();
  }
}
