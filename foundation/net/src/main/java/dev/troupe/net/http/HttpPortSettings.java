package dev.troupe.net.http;

import com.typesafe.config.Config;
import dev.troupe.net.CheckedConfig;
import dev.troupe.net.port.PortAccess;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;

/**
 * The keys that the section of every HTTP client port has.
 *
 * @param requestWait for the headers of a connection's next request
 * @param crowdedWait for a first admitted request, while the port is more than half full
 * @param stallTimeout for the next byte in either direction
 */
public record HttpPortSettings(
    PortAccess access, Duration requestWait, Duration crowdedWait, Duration stallTimeout) {

  public static HttpPortSettings of(Config whole, String section) {
    CheckedConfig own = new CheckedConfig(whole, section);
    own.count("max-connections", 1, 100_000); // Pekko allocates a buffer of this size
    Duration wait = own.timer("request-wait");
    return new HttpPortSettings(
        PortAccess.of(whole, section),
        wait,
        wait.dividedBy(10).plusMillis(1),
        own.timer("stall-timeout"));
  }

  public HttpPortSettings with(PortAccess other) {
    return new HttpPortSettings(other, requestWait, crowdedWait, stallTimeout);
  }

  /** Where clients find the port. If it listens at all addresses, that is at the node's host. */
  public URI url(String nodeHost, int port) {
    InetAddress address = access.address();
    String host =
        address.isLoopbackAddress()
            ? NetUtil.toAddressString(address)
            : address.isAnyLocalAddress() ? nodeHost : access.host();
    boolean bare = host.contains(":") && !host.startsWith("[");
    return URI.create(
        (isEncrypted() ? "https://" : "http://") + (bare ? "[" + host + "]" : host) + ":" + port);
  }

  /** A port with a certificate speaks only HTTPS, also to its own machine. */
  public boolean isEncrypted() {
    return access.tls().isPresent();
  }
}
