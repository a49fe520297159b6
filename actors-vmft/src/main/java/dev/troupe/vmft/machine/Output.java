package dev.troupe.vmft.machine;

/** What a guest does to the world. Its arrays belong to the receiver. */
public sealed interface Output {
  /** The next bytes for a client; at most 64 KiB, so that they fit into a message. */
  @SuppressWarnings("ArrayRecordComponent")
  record Send(long connection, byte[] bytes) implements Output {}

  /** The guest sends no more, but may still read. */
  record Shutdown(long connection) implements Output {}

  /** The guest neither sends nor reads any more. */
  record Close(long connection) implements Output {}

  /** The connection ends without the guest having read all of its input. */
  record Reset(long connection) implements Output {}

  /** Bytes of the standard output or of the standard error. */
  @SuppressWarnings("ArrayRecordComponent")
  record Console(byte[] bytes) implements Output {}
}
