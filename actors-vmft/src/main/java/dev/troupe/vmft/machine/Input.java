package dev.troupe.vmft.machine;

/** What happens on a client's connection. No two connections of a machine have the same number. */
public sealed interface Input {
  /** The connection's number. */
  long connection();

  /** A client waits to be accepted. */
  record Connected(long connection) implements Input {}

  /** The client's next bytes, which the machine must not change. */
  @SuppressWarnings("ArrayRecordComponent")
  record Received(long connection, byte[] bytes) implements Input {}

  /** The client sends no more, but may still read. */
  record Finished(long connection) implements Input {}

  /** The client takes no more output, but some of its input may still follow. */
  record Broken(long connection) implements Input {}

  /** The connection is gone, in both directions. The guest can still read what has arrived. */
  record Reset(long connection) implements Input {}

  /** So many more bytes of the output have left, which makes space for further writes. */
  record Taken(long connection, int bytes) implements Input {}
}
