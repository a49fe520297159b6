package dev.troupe.net.tls;

import io.netty.handler.ssl.NotSslRecordException;
import java.security.cert.CertificateException;

/** Why two sides do not come to terms, for people. */
public final class TlsFailure {

  private static final String ALERT = "Received fatal alert: ";

  private TlsFailure() {}

  /** A sentence about the other side. */
  public static String text(Throwable failure) {
    if (failure instanceof NotSslRecordException) {
      return "it does not speak TLS"; // the message would be all that the stranger has said
    }
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      String message = String.valueOf(cause.getMessage());
      if (cause instanceof CertificateException) {
        return message;
      }
      if (message.startsWith(ALERT)) {
        return "it refuses this side (%s)".formatted(message.substring(ALERT.length()));
      }
    }
    return failure.toString();
  }
}
