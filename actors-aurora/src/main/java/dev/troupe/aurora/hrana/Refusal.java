package dev.troupe.aurora.hrana;

import io.netty.handler.codec.http.HttpResponseStatus;

/** An error of the port's own. If a whole HTTP request fails with it, it has this status. */
final class Refusal extends RuntimeException {
  private static final long serialVersionUID = 1;

  final transient HttpResponseStatus status;
  final String code;

  Refusal(HttpResponseStatus status, String code, String message) {
    super(message, null, false, false);
    this.status = status;
    this.code = code;
  }

  static Refusal malformed(String message) {
    return new Refusal(HttpResponseStatus.BAD_REQUEST, "PROTOCOL_ERROR", message);
  }
}
