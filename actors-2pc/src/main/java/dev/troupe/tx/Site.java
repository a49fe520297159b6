package dev.troupe.tx;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.Network;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.pekko.annotation.InternalApi;

/**
 * A coordinator or participant, by its name and the processes where it may run: one, or all members
 * of the group that has its journal. Journals keep sites, so neither may change while a transaction
 * is in doubt.
 */
public record Site(String name, List<Address> hosts) implements KryoMessage {
  /** The node in the address of an entity, which Cluster Sharding finds. No node has this name. */
  @InternalApi public static final String ENTITIES = "@entities";

  static final Pattern NAME = Pattern.compile("[A-Za-z0-9_-]{1,48}");

  public Site {
    if (!NAME.matcher(name).matches() || hosts.isEmpty()) {
      throw new IllegalArgumentException(
          "a site has a host, and a name of 1 to 48 letters, digits, '-' and '_', unlike '"
              + name
              + "'");
    }
    hosts = hosts.stream().map(host -> host.of(actor(name))).toList();
  }

  /** Of each address only the process counts. */
  public static Site at(String name, Address... hosts) {
    return new Site(name, List.of(hosts));
  }

  /** The entity's {@code EntityKey} stands in the place of a host. */
  @InternalApi
  public static Site ofEntity(String type, String key) {
    return at(type, new Address(ENTITIES, key, 0, ""));
  }

  @InternalApi
  public boolean isEntity() {
    return hosts.get(0).node().equals(ENTITIES);
  }

  /** Of an entity. */
  @InternalApi
  public String key() {
    return hosts.get(0).host();
  }

  /** Tells it from all other sites: its name, which the entities of one type share, and its key. */
  @InternalApi
  public String id() {
    return isEntity() ? name + "/" + key() : name;
  }

  /** The name at the network, and the persistence id. */
  @InternalApi
  public static String actor(String site) {
    return "tx-" + site;
  }

  /** Only the host on which it runs has a receiver. */
  @InternalApi
  public void send(Network network, KryoMessage message) {
    hosts.forEach(host -> network.send(host, message));
  }
}
