package dev.troupe.zookeeper.client;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.client.ConnectStringParser;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;

/**
 * How a {@link ZooKeeperClient} connects.
 *
 * @param connectString such as {@code 10.0.0.1:2181,10.0.0.2:2181/chroot}
 * @param sessionTimeout the request; the service brings it into its own range
 * @param requestLimit how long one request waits for its answer
 * @param maxOutstanding how many requests may be under way
 * @param auth {@code user:password}, which each session proves
 * @param acl of the znodes that are made without an ACL of their own, such as the recipes'
 * @param properties of ZooKeeper's own client, such as {@code zookeeper.client.secure}
 */
public record ClientSettings(
    String connectString,
    Duration sessionTimeout,
    Duration requestLimit,
    int maxOutstanding,
    Optional<String> auth,
    List<ACL> acl,
    Map<String, String> properties) {

  private static final Duration LONGEST = Duration.ofDays(1);

  public ClientSettings {
    require(
        !new ConnectStringParser(connectString).getServerAddresses().isEmpty(),
        "the connect string names no server");
    require(isInRange(sessionTimeout), "sessionTimeout must be from 1 ms to 1 day");
    require(isInRange(requestLimit), "requestLimit must be from 1 ms to 1 day");
    require(maxOutstanding > 0, "maxOutstanding must be at least 1");
    require(auth.stream().allMatch(text -> text.indexOf(':') > 0), "auth must be user:password");
    require(!acl.isEmpty(), "the ACL is empty");
    acl = List.copyOf(acl);
    properties = Map.copyOf(properties);
  }

  /** Sessions of 10 s, answers within 15 s, 10,000 requests under way, znodes open to all. */
  public static ClientSettings of(String connectString) {
    return new ClientSettings(
        connectString,
        Duration.ofSeconds(10),
        Duration.ofSeconds(15),
        10_000,
        Optional.empty(),
        List.of(new ACL(ZooDefs.Perms.ALL, new Id("world", "anyone"))),
        Map.of());
  }

  public ClientSettings withSessionTimeout(Duration timeout) {
    return new ClientSettings(
        connectString, timeout, requestLimit, maxOutstanding, auth, acl, properties);
  }

  public ClientSettings withRequestLimit(Duration limit) {
    return new ClientSettings(
        connectString, sessionTimeout, limit, maxOutstanding, auth, acl, properties);
  }

  public ClientSettings withMaxOutstanding(int max) {
    return new ClientSettings(
        connectString, sessionTimeout, requestLimit, max, auth, acl, properties);
  }

  public ClientSettings withAuth(String userAndPassword) {
    Optional<String> given = Optional.of(userAndPassword);
    return new ClientSettings(
        connectString, sessionTimeout, requestLimit, maxOutstanding, given, acl, properties);
  }

  public ClientSettings withAcl(List<ACL> entries) {
    return new ClientSettings(
        connectString, sessionTimeout, requestLimit, maxOutstanding, auth, entries, properties);
  }

  public ClientSettings withProperty(String key, String value) {
    Map<String, String> more = new HashMap<>(properties);
    more.put(key, value);
    return new ClientSettings(
        connectString, sessionTimeout, requestLimit, maxOutstanding, auth, acl, more);
  }

  /** Leaves out the passwords. */
  @Override
  public String toString() {
    return "ClientSettings[" + connectString + "]";
  }

  private static boolean isInRange(Duration time) {
    return time.compareTo(LONGEST) <= 0 && time.toMillis() > 0;
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new IllegalArgumentException(otherwise);
    }
  }
}
