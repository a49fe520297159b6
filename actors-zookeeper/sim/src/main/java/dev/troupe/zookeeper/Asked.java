package dev.troupe.zookeeper;

import dev.troupe.zookeeper.protocol.Request;
import dev.troupe.zookeeper.protocol.Response;
import java.util.function.Consumer;

/** A request that a client has sent, and what the log has made of it. */
final class Asked {
  final int xid;
  final Request request;

  /** The newest zxid that any member had when it was sent. */
  final long committed;

  /** Takes the response; not called if the connection ends before it. */
  final Consumer<Response> then;

  /** The model's response to a write, from the moment at which the first member executes it. */
  Response outcome;

  long zxid;

  Asked(int xid, Request request, long committed, Consumer<Response> then) {
    this.xid = xid;
    this.request = request;
    this.committed = committed;
    this.then = then;
  }

  @Override
  public String toString() {
    return "#" + xid + " " + TraceText.of(request);
  }
}
