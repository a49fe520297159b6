package dev.troupe.craq.memcached;

import com.typesafe.config.Config;
import dev.troupe.craq.CraqSettings;
import dev.troupe.craq.Item;
import dev.troupe.net.CheckedConfig;
import dev.troupe.net.tls.PemFiles;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.annotation.InternalApi;

/** The section {@code troupe.craq.memcached}; {@code reference.conf} explains each key. */
@InternalApi
public record MemcachedSettings(
    InetAddress host,
    Optional<PemFiles> tls,
    int maxConnections,
    long maxBufferBytes,
    boolean orderAcrossKeys,
    CraqSettings node) {

  /**
   * Reads the section from a whole configuration.
   *
   * @throws com.typesafe.config.ConfigException if a setting is wrong; names its key
   */
  public static MemcachedSettings of(Config whole) {
    CheckedConfig config = new CheckedConfig(whole, "troupe.craq.memcached");
    InetAddress host;
    try {
      host = InetAddress.getByName(config.text("host"));
    } catch (UnknownHostException e) {
      throw config.bad("host", "is unknown: " + e.getMessage());
    }
    Optional<PemFiles> tls = tls(config);
    if (!host.isLoopbackAddress() && tls.isEmpty()) {
      throw config.bad("host", "is beyond loopback, which demands certificate, key and client-ca");
    }
    return new MemcachedSettings(
        host,
        tls,
        config.count("max-connections", 1, 1_000_000),
        config.bytes("max-buffer-bytes", 8 << 20, Long.MAX_VALUE),
        whole.getBoolean("troupe.craq.memcached.order-across-keys"),
        CraqSettings.of(whole));
  }

  /** Well below the limits at which a call is refused or a connection is closed. */
  long valueBudgetBytes() {
    return Math.max(Item.MAX_BYTES, Math.min(node.maxWaitingBytes() / 4, maxBufferBytes / 8));
  }

  private static Optional<PemFiles> tls(CheckedConfig config) {
    if (Stream.of("certificate", "key", "client-ca").allMatch(it -> config.text(it).isEmpty())) {
      return Optional.empty();
    }
    return Optional.of(
        new PemFiles(
            file(config, "certificate"),
            file(config, "key"),
            Optional.of(file(config, "client-ca"))));
  }

  private static Path file(CheckedConfig config, String key) {
    Path file = Path.of(config.text(key));
    if (Files.isDirectory(file) || !Files.isReadable(file)) {
      throw config.bad(key, "must be a readable file: TLS needs certificate, key and client-ca");
    }
    return file;
  }
}
