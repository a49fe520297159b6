package dev.troupe.craq.memcached;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.troupe.craq.Result;
import io.netty.buffer.ByteBuf;
import java.util.Optional;

/** Writes the lines that classic and meta commands have in common. */
final class Lines {
  static final String ERROR = "ERROR";
  static final String BAD_FORMAT = "CLIENT_ERROR bad command line format";
  static final String TOO_LARGE = "SERVER_ERROR object too large for cache";

  private Lines() {}

  static void line(ByteBuf out, String text) {
    out.writeCharSequence(text, ISO_8859_1);
    out.writeByte('\r').writeByte('\n');
  }

  static Request<?> say(String text, boolean quiet) {
    return Request.answer(quiet ? out -> {} : out -> line(out, text));
  }

  /** For a value whose end is unknown, so that none of it runs as a command. */
  static Request<?> sayAndClose(String text) {
    return Request.close(out -> line(out, text));
  }

  static String serverError(Throwable failure) {
    return "SERVER_ERROR " + String.valueOf(failure.getMessage()).replaceAll("[^ -~]", "?");
  }

  /** Empty for the results that are no errors. */
  static Optional<String> error(Result result) {
    return switch (result.status()) {
      case DONE, NOT_FOUND, EXISTS -> Optional.empty();
      case NOT_A_NUMBER ->
          Optional.of("CLIENT_ERROR cannot increment or decrement non-numeric value");
      case TOO_LARGE -> Optional.of(TOO_LARGE);
      case NO_ROOM -> Optional.of("SERVER_ERROR out of memory storing object");
    };
  }
}
