package dev.troupe.gfs.cluster;

import dev.troupe.cluster.Masters;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.ForwardingNetwork;
import dev.troupe.net.Network;

/**
 * The network of one run of the master. What it sends is fenced. Requests reach it without a
 * confirmation, because it asks for one itself before it answers a batch that it has not logged.
 *
 * @param network the node's own network
 */
record MasterRun(Masters.Run run, Network network) implements ForwardingNetwork {

  @Override
  public void send(Address to, KryoMessage message) {
    run.network().send(to, message);
  }
}
