package dev.troupe.app.node.formation;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import java.util.SortedSet;

/**
 * What a node without a vote tells each voter every second, in a cluster or not. It tells nobody
 * else, so the traffic grows with the number of nodes, and not with its square.
 *
 * @param roles the services that it plays
 * @param inCluster it is a member of some Pekko cluster
 * @param missed the addresses of the members whose heartbeats this node itself misses
 * @param program the cluster version of its program
 */
@Growing
public record JoinRequest(
    Incarnation from,
    String name,
    SortedSet<String> roles,
    boolean inCluster,
    SortedSet<String> missed,
    int program)
    implements KryoMessage {}
