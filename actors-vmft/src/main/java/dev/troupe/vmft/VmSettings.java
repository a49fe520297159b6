package dev.troupe.vmft;

import com.typesafe.config.Config;
import dev.troupe.net.CheckedConfig;
import dev.troupe.net.port.PortAccess;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.annotation.InternalApi;

/** The section {@code troupe.vm}; {@code reference.conf} explains each key. */
@InternalApi
public record VmSettings(
    Duration failureTimeout,
    Duration maxLag,
    long maxLogBytes,
    Duration hashEvery,
    Optional<Duration> checkpointEvery,
    Duration callTimeout,
    int maxGuests,
    int maxProgramBytes,
    PortAccess access,
    int portOffset,
    int maxConnections,
    Duration gatewayTimeout,
    Duration linger) {

  private static final long MIB = 1 << 20;
  private static final Duration LONGEST_TICK = Duration.ofMillis(100);

  /**
   * Reads the section from a whole configuration.
   *
   * @throws com.typesafe.config.ConfigException if a setting is wrong; names its key
   */
  public static VmSettings of(Config whole) {
    CheckedConfig config = new CheckedConfig(whole, "troupe.vm");
    Duration failureTimeout = config.duration("failure-timeout");
    if (failureTimeout.toMillis() < 200) {
      throw config.bad("failure-timeout", "must be at least 200 ms");
    }
    if (config.duration("gateway.timeout").compareTo(failureTimeout.multipliedBy(2)) < 0) {
      throw config.bad("gateway.timeout", "must be at least twice failure-timeout");
    }
    PortAccess access = PortAccess.of(whole, "troupe.vm.gateway");
    // No login protects a guest, so the settings of the other ports must not expose it.
    if (!config.has("gateway.host")) {
      access = access.at("127.0.0.1");
    }
    access.demandBeyondLoopback(!access.networks().isEmpty(), "troupe.vm.gateway.allowed-networks");
    return new VmSettings(
        failureTimeout,
        config.duration("max-lag"),
        config.bytes("max-log-bytes", 4096, 1024 * MIB),
        config.duration("hash-every"),
        Set.of("off", "false").contains(config.text("checkpoint-every"))
            ? Optional.empty()
            : Optional.of(config.duration("checkpoint-every")),
        config.duration("call-timeout"),
        config.count("max-guests", 1, 64),
        (int) config.bytes("max-program-bytes", 1024, 1024 * MIB),
        access,
        config.count("gateway.port-offset", 0, 65_535),
        config.count("gateway.max-connections", 1, 65_536),
        config.duration("gateway.timeout"),
        config.duration("gateway.linger"));
  }

  /** The pace of heartbeats. */
  public Duration tick() {
    Duration part = failureTimeout.dividedBy(10);
    return part.compareTo(LONGEST_TICK) < 0 ? part : LONGEST_TICK;
  }

  /** Waits are counted in ticks, so that a node does not hold its own pause against others. */
  public long ticks(Duration wait) {
    return Math.max(1, wait.dividedBy(tick()));
  }

  /** The ticks after which a silent partner counts as failed. */
  public long timeout() {
    return ticks(failureTimeout);
  }
}
