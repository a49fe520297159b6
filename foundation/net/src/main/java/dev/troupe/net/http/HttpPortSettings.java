package dev.troupe.net.http;

import com.typesafe.config.Config;
import dev.troupe.net.CheckedConfig;
import dev.troupe.net.port.PortAccess;
import java.time.Duration;
import org.apache.pekko.annotation.InternalApi;

/**
 * The keys that the section of every HTTP client port has.
 *
 * @param requestWait for the headers of a connection's next request
 * @param stallTimeout for the next byte in either direction
 */
@InternalApi
public record HttpPortSettings(PortAccess access, Duration requestWait, Duration stallTimeout) {

  public static HttpPortSettings of(Config whole, String section) {
    CheckedConfig own = new CheckedConfig(whole, section);
    own.count("max-connections", 1, 100_000); // Pekko allocates a buffer of this size
    return new HttpPortSettings(
        PortAccess.of(whole, section), own.timer("request-wait"), own.timer("stall-timeout"));
  }

  public HttpPortSettings with(PortAccess other) {
    return new HttpPortSettings(other, requestWait, stallTimeout);
  }

  /** A port with a certificate speaks only HTTPS, also to its own machine. */
  public boolean isEncrypted() {
    return access.tls().isPresent();
  }
}
