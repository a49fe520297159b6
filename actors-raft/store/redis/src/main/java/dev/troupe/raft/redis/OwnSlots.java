package dev.troupe.raft.redis;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.KvOp;
import dev.troupe.raft.redis.resp.RespCommand;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * Clients of Redis Cluster send a command about all keys to each master, and add up. So for them a
 * node speaks only of the slots that the map gives it.
 */
final class OwnSlots {
  private static final Set<KvOp> OF_ONE_MASTER =
      EnumSet.of(KvOp.SCAN, KvOp.KEYS, KvOp.DBSIZE, KvOp.RANDOMKEY, KvOp.FLUSH);

  private OwnSlots() {}

  /**
   * The map that narrows this connection's command; empty if that is about the whole store.
   *
   * @throws CommandException while a sum over the masters could count a slot twice, or miss it
   */
  static Optional<SlotMap> map(RedisConnection connection, KvOp op) throws CommandException {
    Front front = connection.front();
    Optional<SlotMap.Divided> source =
        isNarrowed(connection.client(), op) ? front.divided() : Optional.empty();
    Optional<SlotMap> map = source.flatMap(SlotMap.Source::slotMap);
    if (map.isPresent() && !source.get().isAgreed(map.get())) {
      throw CommandException.refusal(
          "CLUSTERDOWN the nodes have not agreed yet on who has which slots; not executed");
    }
    return map;
  }

  /**
   * The Redis port serves the whole store, also to a connection that has looked at the map. Only
   * {@code redis-cli --cluster} takes its seed for a master: it sends DBSIZE right behind CLUSTER
   * NODES, and counts the keys of a slot to find its owners.
   */
  private static boolean isNarrowed(ClientState client, KvOp op) {
    return switch (op) {
      case DBSIZE -> client.atSlotsPort || client.behindNodes;
      case COUNT_IN_SLOT, KEYS_IN_SLOT -> client.isOfCluster();
      default -> client.atSlotsPort;
    };
  }

  /** The request for any command on keys, which {@code typed} has become. */
  static Request request(RedisConnection connection, KvOp op, byte[] payload, RespCommand typed)
      throws CommandException {
    SlotMap map = OF_ONE_MASTER.contains(op) ? map(connection, op).orElse(null) : null;
    if (map == null) {
      return Request.of(op, payload);
    }
    Request request =
        op == KvOp.SCAN ? ScanCursors.request(map, payload, typed) : Request.of(op, payload);
    return request.within(map::isOwn);
  }
}
