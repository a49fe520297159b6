package dev.troupe.cluster;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.Bulk;
import dev.troupe.net.DataLane;
import dev.troupe.net.FileBytes;
import dev.troupe.net.ForwardingNetwork;
import dev.troupe.net.Network;
import java.time.Duration;
import java.util.function.Function;

/**
 * The {@link Network} of a member. Pekko's remoting carries what goes to other members. The data
 * lane carries {@link Bulk}, and all that goes to a process which the {@link Directory} does not
 * list as a {@link ClusterNode}. Both paths end at the receivers that the lane keeps.
 */
final class ClusterNetwork implements ForwardingNetwork {
  private static final String PATH = "troupe.net.between-members";

  private final DataLane lane;
  private final Remoting remoting;
  private final Directory directory;
  private final String self;
  private final boolean laneOnly;

  ClusterNetwork(Config config, DataLane lane, Remoting remoting, Directory directory) {
    this.lane = lane;
    this.remoting = remoting;
    this.directory = directory;
    this.self = lane.address("").node();
    this.laneOnly =
        switch (config.getString(PATH)) {
          case "cluster" -> false;
          case "lane" -> true;
          default -> throw new ConfigException.BadValue(PATH, "must be cluster or lane");
        };
    directory.subscribe(remoting::keepOnly);
  }

  @Override
  public Network network() {
    return lane;
  }

  /**
   * The name finds a member, as an address in a journal may have the port of an earlier run. That a
   * member is unreachable changes nothing: it may be so for some other member only.
   */
  @Override
  public void send(Address to, KryoMessage message) {
    sendWithBeat(to, message, Duration.ZERO);
  }

  @Override
  public void sendWithBeat(Address to, KryoMessage message, Duration slack) {
    Directory.Node member = otherMember(to);
    if (member == null) {
      lane.send(to, message);
    } else if (laneOnly || Bulk.is(message) || !member.roles().contains(Directory.CLUSTER_NODE)) {
      lane.send(member.address(to.actor()), message);
    } else {
      remoting.send(member, to.actor(), message, slack);
    }
  }

  @Override
  public void sendFromFile(Address to, Function<byte[], KryoMessage> message, FileBytes bytes) {
    lane.sendFromFile(onLane(to), message, bytes);
  }

  @Override
  public boolean isOnThisMachine(Address process) {
    return lane.isOnThisMachine(onLane(process));
  }

  @Override
  public boolean isCongested(Address process) {
    return lane.isCongested(onLane(process));
  }

  private Address onLane(Address to) {
    Directory.Node member = otherMember(to);
    return member == null ? to : member.address(to.actor());
  }

  private Directory.Node otherMember(Address to) {
    return to.node().equals(self) ? null : directory.nodes().get(to.node());
  }
}
