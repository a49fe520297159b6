package dev.troupe.gfs.cluster;

import dev.troupe.cluster.Masters;
import dev.troupe.gfs.master.Peers;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.Network;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * What one run of the master has of its cluster. What it sends is fenced. Requests reach it without
 * a confirmation, because it asks for one itself before it answers a batch that it has not logged.
 *
 * @param plain the node's own network
 */
record MasterRun(Masters.Run run, Network plain, Peers peers) implements Network, Peers {
  @Override
  public <M> Address register(String actor, Class<M> type, ActorRef<? super M> receiver) {
    return plain.register(actor, type, receiver);
  }

  @Override
  public void unregister(String actor) {
    plain.unregister(actor);
  }

  @Override
  public void send(Address to, KryoMessage message) {
    run.network().send(to, message);
  }

  @Override
  public void whenConfirmed(Runnable action) {
    run.whenConfirmed(action);
  }

  @Override
  public List<String> older() {
    return peers.older();
  }

  @Override
  public boolean areUpgraded() {
    return peers.areUpgraded();
  }

  @Override
  public List<String> withoutObjects(boolean onlySeen) {
    return peers.withoutObjects(onlySeen);
  }

  @Override
  public boolean readPacks() {
    return peers.readPacks();
  }

  @Override
  public boolean readQuotas() {
    return peers.readQuotas();
  }

  @Override
  public int mostFiles() {
    return peers.mostFiles();
  }

  @Override
  public boolean filesFollowHeaps() {
    return peers.filesFollowHeaps();
  }

  @Override
  public List<String> expected() {
    return peers.expected();
  }
}
