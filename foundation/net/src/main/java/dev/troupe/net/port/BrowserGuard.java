package dev.troupe.net.port;

import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Keeps web pages from an HTTP port, which their user's browser reaches even on loopback. */
public enum BrowserGuard {
  /** Admits no browser. */
  PROGRAMS,
  /** Also admits an address that the user has typed. */
  TYPED_URLS,
  /** Also admits the port's own pages. Another port of this machine is another site. */
  OWN_PAGES;

  private static final Pattern LOOPBACK =
      Pattern.compile("(?i)(localhost|127(\\.\\d{1,3}){3}|\\[?(::1|0:0:0:0:0:0:0:1)]?)(:\\d+)?");

  private static final Pattern IP_ADDRESS =
      Pattern.compile(
          "(\\d{1,3}(\\.\\d{1,3}){3}|\\[?(\\p{XDigit}{0,4}:){2}[\\p{XDigit}:.]*]?)(:\\d+)?");

  /** Judges by a request's headers. A page's GET has no Origin, but the browser names its site. */
  public boolean refuses(Function<String, Optional<String>> header) {
    return header.apply("Origin").isPresent()
        || !header.apply("Sec-Fetch-Site").map(this::admits).orElse(true);
  }

  private boolean admits(String site) {
    return site.equals("none") ? this != PROGRAMS : site.equals("same-origin") && this == OWN_PAGES;
  }

  /**
   * A page whose name leads to loopback passes for the port's own; only its Host gives it away. An
   * IP address, as behind a forwarded port, cannot be made to lead elsewhere.
   */
  public static boolean isForeign(String host) {
    return !isLoopback(host) && !IP_ADDRESS.matcher(host).matches();
  }

  public static boolean isLoopback(String host) {
    return LOOPBACK.matcher(host).matches();
  }
}
