package dev.troupe.craq.memcached;

import com.typesafe.config.Config;
import dev.troupe.craq.CraqSettings;
import dev.troupe.craq.Item;
import dev.troupe.net.CheckedConfig;
import dev.troupe.net.port.PortAccess;
import dev.troupe.net.tls.PemFiles;
import org.apache.pekko.annotation.InternalApi;

/** The section {@code troupe.craq.memcached}; {@code reference.conf} explains each key. */
@InternalApi
public record MemcachedSettings(
    PortAccess access, long maxBufferBytes, boolean orderAcrossKeys, CraqSettings node) {

  public static final String SECTION = "troupe.craq.memcached";

  /**
   * Reads the section from a whole configuration.
   *
   * @throws com.typesafe.config.ConfigException if a setting is wrong; names its key
   */
  public static MemcachedSettings of(Config whole) {
    CheckedConfig config = new CheckedConfig(whole, SECTION);
    PortAccess access = PortAccess.of(whole, SECTION);
    if (config.has("client-ca") && access.tls().isEmpty()) {
      throw config.bad("client-ca", "demands certificate and key");
    }
    access.demandBeyondLoopback(
        !access.networks().isEmpty()
            || config.has("client-ca")
            || (access.tls().isPresent() && access.loginRequired()),
        "allowed-networks, or TLS with client-ca or troupe.clients.login-required");
    return new MemcachedSettings(
        access,
        config.bytes("max-buffer-bytes", 8 << 20, Long.MAX_VALUE),
        whole.getBoolean("troupe.craq.memcached.order-across-keys"),
        CraqSettings.of(whole));
  }

  /** Well below the limits at which a call is refused or a connection is closed. */
  long valueBudgetBytes() {
    return Math.max(Item.MAX_BYTES, Math.min(node.maxWaitingBytes() / 4, maxBufferBytes / 8));
  }

  /** Whether only clients with a certificate get a connection. */
  public boolean demandsCertificates() {
    return access.tls().flatMap(PemFiles::ca).isPresent();
  }
}
