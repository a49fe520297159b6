package dev.troupe.app.node.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.app.routes.RouteSecret;
import java.io.IOException;
import java.security.MessageDigest;
import java.util.function.Predicate;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.slf4j.LoggerFactory;

/**
 * Who may use a service's route: all whom the port admits, or those that know its secret. A user
 * whom the route permits always may.
 */
public final class RouteGuard {
  private RouteGuard() {}

  /**
   * Draws or deletes the {@link RouteSecret} in the node's folder.
   *
   * @param open whether the service admits everybody by its other ways, too
   * @return whether a request may pass
   */
  public static Predicate<HttpRequest> of(RouteSecret secret, boolean open) {
    try {
      if (open) {
        secret.delete();
        return request -> true;
      }
      byte[] drawn = secret.renew().getBytes(UTF_8);
      return request -> HttpLogins.user(request).isPresent() || shows(request, drawn);
    } catch (IOException e) { // a node with a full disk must start all the same
      LoggerFactory.getLogger(RouteGuard.class)
          .warn("commands for {} may fail until the next start: {}", secret.role(), e.toString());
      return request -> open || HttpLogins.user(request).isPresent();
    }
  }

  private static boolean shows(HttpRequest request, byte[] secret) {
    return request
        .getHeader(RouteSecret.HEADER)
        .filter(shown -> MessageDigest.isEqual(secret, shown.value().getBytes(UTF_8)))
        .isPresent();
  }
}
