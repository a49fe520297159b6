package dev.troupe.app.node.formation;

import dev.troupe.kryo.KryoMessage;
import java.util.Comparator;
import org.apache.pekko.cluster.UniqueAddress;

/**
 * One ActorSystem of a node. The node's next one has the same address, and is another member of the
 * cluster.
 *
 * @param address for example {@code pekko://troupe@10.0.0.1:7412}
 * @param uid which Pekko draws for each ActorSystem
 */
public record Incarnation(String address, long uid)
    implements KryoMessage, Comparable<Incarnation> {

  private static final Comparator<Incarnation> ORDER =
      Comparator.comparing(Incarnation::address).thenComparing(Incarnation::uid);

  static Incarnation of(UniqueAddress member) {
    return new Incarnation(member.address().toString(), member.longUid());
  }

  @Override
  public int compareTo(Incarnation other) {
    return ORDER.compare(this, other);
  }
}
