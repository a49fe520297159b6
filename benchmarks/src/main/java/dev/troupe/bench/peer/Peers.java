package dev.troupe.bench.peer;

import dev.troupe.bench.result.Transport;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** All systems that can be measured. */
public final class Peers {

  private static final List<Peer> ALL =
      List.of(
          ours(Transport.DEFAULT),
          new JGroupsPeer(false),
          new JRaftPeer(),
          new RatisPeer(),
          new ZooKeeperPeer(),
          new TypedPeer());

  private Peers() {}

  /** Ours. */
  public static Peer ours() {
    return ALL.get(0);
  }

  /** Ours, over this transport. */
  public static Peer ours(Transport transport) {
    return new TroupePeer(transport);
  }

  /** The others, which ours is compared with. */
  public static List<Peer> others() {
    return ALL.subList(1, ALL.size());
  }

  /** The one of that name, which also tells its transport. */
  public static Optional<Peer> named(String name) {
    return Stream.concat(
            ALL.stream(), Stream.of(ours(new Transport(Transport.Carrier.LANE, false))))
        .flatMap(peer -> Stream.concat(Stream.of(peer), peer.withTls().stream()))
        .filter(peer -> peer.name().equals(name))
        .findFirst();
  }
}
