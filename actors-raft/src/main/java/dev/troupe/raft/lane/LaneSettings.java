package dev.troupe.raft.lane;

import com.typesafe.config.Config;
import dev.troupe.kryo.LinkConditions;
import dev.troupe.net.peer.AllowedAccounts;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;

/**
 * What a node's {@link Lanes} go by: {@code troupe.raft.lane}, and what of Pekko's own settings
 * matters to them.
 *
 * @param host by which others find this node
 * @param bindHost where it listens
 * @param maxFrameBytes of one message
 * @param tls present whenever Artery has TLS
 * @param accounts of this machine that may be at the other end
 */
record LaneSettings(
    LaneLimits own,
    String host,
    String bindHost,
    int maxFrameBytes,
    Optional<LaneTls> tls,
    AllowedAccounts accounts) {

  static final String PORT = "direct Raft";

  private static final String ARTERY = "pekko.remote.artery.";

  /**
   * Empty if there are to be no lanes. A test that cuts Artery's links means to cut them all, and
   * only Troupe's test kit can cut lanes too.
   */
  static Optional<LaneSettings> of(LaneLimits own, ActorSystem<?> system) {
    Config config = system.settings().config();
    Optional<String> host = system.address().getHost();
    boolean wanted =
        own.enabled()
            && host.isPresent()
            && Set.of("tcp", "tls-tcp").contains(config.getString(ARTERY + "transport"))
            && (!config.getBoolean(ARTERY + "advanced.test-mode")
                || LinkConditions.of(system).isPresent());
    return wanted ? Optional.of(with(own, system, host.get())) : Optional.empty();
  }

  private static LaneSettings with(LaneLimits own, ActorSystem<?> system, String host) {
    Config config = system.settings().config();
    String bindHost = config.getString(ARTERY + "bind.hostname");
    long maxFrame = config.getBytes(ARTERY + "advanced.maximum-frame-size");
    Optional<LaneTls> tls =
        LaneTls.of(
            system.classicSystem(), system.dispatchers().lookup(DispatcherSelector.blocking()));
    return new LaneSettings(
        own,
        host,
        bindHost.isEmpty() ? host : bindHost,
        (int) Math.min(Integer.MAX_VALUE, maxFrame),
        tls,
        tls.isPresent() ? AllowedAccounts.ALL : AllowedAccounts.of(config));
  }
}
