package dev.troupe.shards.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import dev.troupe.raft.RaftStatus;
import dev.troupe.raft.kv.KvSettings;
import dev.troupe.raft.role.MovableMember;
import java.time.Duration;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * What a node gives to its {@link GroupHost}.
 *
 * @param votes it has a member of the first group, and of the controller
 * @param members by group, sorted; it grows as the node hears of groups
 * @param voters their addresses by name, as far as this node knows
 * @param send to the GroupHost at an address
 */
public record HostSetup(
    String name,
    String address,
    boolean votes,
    Settings settings,
    Map<String, MovableMember> members,
    Supplier<Map<String, String>> voters,
    BiConsumer<String, HostMessage> send,
    Consumer<RaftStatus> onStatus) {

  /** reference.conf explains them. */
  public record Settings(boolean holdsKeys, Duration replaceAfter, long maxBytes) {
    private static final String REPLACE_AFTER = "troupe.shards.replace-after";

    public static Settings of(Config config) {
      Duration replaceAfter = config.getDuration(REPLACE_AFTER);
      if (replaceAfter.compareTo(Heartbeats.DOWN_AFTER) < 0 || replaceAfter.toDays() > 365) {
        throw new ConfigException.BadValue(REPLACE_AFTER, "must be 5 s to 365 days");
      }
      return new Settings(
          config.getBoolean("troupe.shards.holds-keys"),
          replaceAfter,
          KvSettings.of(config).maxBytes());
    }
  }
}
