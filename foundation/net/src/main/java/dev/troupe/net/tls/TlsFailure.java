package dev.troupe.net.tls;

import io.netty.handler.ssl.NotSslRecordException;
import java.security.cert.CertificateException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.annotation.InternalApi;

/** Why two sides do not come to terms, for people. */
@InternalApi
public final class TlsFailure {

  private static final String ALERT = "Received fatal alert: ";
  private static final Pattern NATIVE_ALERT = Pattern.compile("OPENSSL_internal:\\w+_ALERT_(\\w+)");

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
      Matcher alert = NATIVE_ALERT.matcher(message);
      if (alert.find()) {
        return "it refuses this side (%s)".formatted(alert.group(1).toLowerCase(Locale.ROOT));
      }
    }
    return failure.toString();
  }
}
