package dev.troupe.frangipani.petal.server;

import dev.troupe.frangipani.petal.KeyRange;
import dev.troupe.frangipani.petal.Partition;
import dev.troupe.frangipani.petal.PetalMap;
import dev.troupe.frangipani.petal.PetalMessage;
import dev.troupe.frangipani.petal.PetalMessage.Order;
import dev.troupe.frangipani.petal.PetalMessage.Request;
import dev.troupe.frangipani.petal.PetalMessage.Result;
import dev.troupe.frangipani.petal.PetalStatus;
import dev.troupe.frangipani.petal.Version;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What one map asks of a server: to be a member of some partitions, and the primary of some of
 * those.
 */
public final class Assignment {
  private final Epoch epoch;
  private final Map<Integer, Member> members = new TreeMap<>();
  private final Map<Integer, Primary> primaries = new TreeMap<>();

  public Assignment(Epoch epoch) {
    this.epoch = epoch;
    for (int i = 0; i < epoch.map.partitions().size(); i++) {
      Partition partition = epoch.map.partitions().get(i);
      if (epoch.isMember(i)) {
        members.put(i, new Member(epoch));
      } else if (partition.replicas().equals(partition.targets()) && epoch.map.serves(partition)) {
        discard(epoch.map.range(i));
      }
      if (epoch.map.primary(i).equals(Optional.of(epoch.self))) {
        primaries.put(i, new Primary(epoch, i));
      }
    }
  }

  /** A partition that has moved away. */
  private void discard(KeyRange range) {
    epoch.read(
        replica -> replica.index(range),
        found -> {
          if (!found.isEmpty()) {
            KeyRange rest = range.startingAt(found.get(found.size() - 1).key());
            epoch.write(
                found.stream().map(version -> Version.removal(version.key())).toList(),
                () -> discard(rest));
          }
        });
  }

  public PetalMap map() {
    return epoch.map;
  }

  /** Of this epoch. */
  public void onMessage(PetalMessage message) {
    if (message instanceof Request request && primaries.containsKey(request.partition())) {
      primaries.get(request.partition()).onRequest(request);
    } else if (message instanceof Order order && members.containsKey(order.partition())) {
      members.get(order.partition()).onOrder(order);
    } else if (message instanceof Result result && primaries.containsKey(result.partition())) {
      primaries.get(result.partition()).onResult(result);
    }
  }

  public void tick() {
    primaries.values().forEach(Primary::tick);
  }

  public List<Integer> settled() {
    return primaries.keySet().stream()
        .filter(partition -> primaries.get(partition).isSettled())
        .toList();
  }

  public List<Long> unreached() {
    return primaries.values().stream().flatMap(Primary::unreached).distinct().toList();
  }

  public PetalStatus.State state() {
    if (epoch.map.epoch() == 0) {
      return PetalStatus.State.REGISTERING;
    }
    boolean joins =
        epoch.map.partitions().stream()
            .anyMatch(partition -> partition.joining().contains(epoch.self.disk()));
    return joins ? PetalStatus.State.CATCHING_UP : PetalStatus.State.SERVING;
  }

  /** Clients that wait here ask again under the next map. */
  public void end(PetalMap next) {
    epoch.end();
    primaries.values().stream()
        .flatMap(Primary::waitingClients)
        .distinct()
        .forEach(client -> epoch.send(client, next));
  }
}
