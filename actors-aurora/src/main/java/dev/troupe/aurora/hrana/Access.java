package dev.troupe.aurora.hrana;

import static io.netty.handler.codec.http.HttpResponseStatus.FORBIDDEN;
import static io.netty.handler.codec.http.HttpResponseStatus.SERVICE_UNAVAILABLE;
import static io.netty.handler.codec.http.HttpResponseStatus.UNAUTHORIZED;
import static io.netty.handler.codec.http.HttpResponseStatus.UNSUPPORTED_MEDIA_TYPE;

import dev.troupe.net.port.Authorization;
import dev.troupe.net.port.BrowserGuard;
import dev.troupe.net.port.ClientLogin;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.Optional;
import java.util.regex.Pattern;

/** Who may send statements. It judges by a request's headers, before the body is read. */
final class Access {

  /** A form's types. Not text/plain, which fetch gives any string; a page's POST has an Origin. */
  private static final Pattern FORM =
      Pattern.compile("(?i)(multipart/|application/x-www-form-urlencoded).*");

  private Access() {}

  static void check(HttpHeaders headers, ClientLogin login) {
    Optional<String> refusal = login.refusal("Hrana");
    if (refusal.isPresent()) {
      throw new Refusal(FORBIDDEN, "FORBIDDEN", refusal.get());
    }
    if (login.isDemanded()) {
      String shown = headers.get(HttpHeaderNames.AUTHORIZATION, "");
      if (!Authorization.of("Bearer", shown).map(login::byToken).orElse(false)) {
        login.failed("Hrana", "");
        throw new Refusal(UNAUTHORIZED, "UNAUTHORIZED", "the token is missing or wrong");
      } else if (login.overShare().isPresent()) {
        throw new Refusal(SERVICE_UNAVAILABLE, "TOO_MANY_CONNECTIONS", login.overShare().get());
      }
      return;
    }
    // Without a token the allowed accounts are let in, but not a web page in its user's browser.
    if (BrowserGuard.PROGRAMS.refuses(name -> Optional.ofNullable(headers.get(name)))
        || BrowserGuard.isForeign(headers.get(HttpHeaderNames.HOST, ""))) {
      throw new Refusal(
          FORBIDDEN,
          "FORBIDDEN",
          "without a token this port serves no browser, and only as localhost or at an IP address");
    }
    if (FORM.matcher(headers.get(HttpHeaderNames.CONTENT_TYPE, "")).matches()) {
      throw new Refusal(
          UNSUPPORTED_MEDIA_TYPE, "PROTOCOL_ERROR", "send Content-Type: application/json");
    }
  }
}
