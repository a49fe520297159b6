package dev.troupe.mapreduce.task;

import java.io.Closeable;
import java.io.IOException;
import org.apache.pekko.annotation.InternalApi;

/**
 * A fault of the engine or of its input on the way through user code, which must not take it for
 * one of its own.
 */
@InternalApi
public final class FaultException extends RuntimeException {

  private static final long serialVersionUID = 1;

  private final transient Fault fault;

  public FaultException(Fault fault) {
    this(fault, null);
  }

  public FaultException(Fault fault, Throwable cause) {
    super(fault.text(), cause);
    this.fault = fault;
  }

  /** The local disk failed. */
  public static FaultException disk(Throwable cause) {
    return new FaultException(
        Fault.of(Fault.Kind.DISK, "the local disk of the worker fails: " + cause), cause);
  }

  /** Closes a local file; a failure is the disk's. */
  public static void close(Closeable file) {
    try {
      file.close();
    } catch (IOException e) {
      throw disk(e);
    }
  }

  public Fault fault() {
    return fault;
  }
}
