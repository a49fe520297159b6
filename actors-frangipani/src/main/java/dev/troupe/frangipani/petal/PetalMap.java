package dev.troupe.frangipani.petal;

import dev.troupe.net.Address;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.pekko.annotation.InternalApi;

/**
 * Who serves what: the paper's global state. Each message between clients and servers names the
 * epoch of a map, and counts in that epoch alone.
 *
 * @param leastCopies a partition with fewer replicas does not serve
 * @param manager where the manager has last run; a client that knows one node learns the rest here
 */
@InternalApi
public record PetalMap(
    long epoch,
    int leastCopies,
    List<Server> servers,
    List<Partition> partitions,
    Leases leases,
    Snapshots snapshots,
    Optional<Address> manager)
    implements PetalMessage {
  /** Before the first servers have met. */
  public static final PetalMap NONE =
      new PetalMap(0, 0, List.of(), List.of(), Leases.NONE, Snapshots.NONE, Optional.empty());

  public int partitionOf(long block) {
    return partitionOfStripe(Blocks.stripe(block));
  }

  public int partitionOfStripe(int stripe) {
    return stripe * partitions.size() / Blocks.STRIPES;
  }

  public KeyRange range(int partition) {
    int stripes = Blocks.STRIPES / partitions.size();
    return KeyRange.stripes(partition * stripes, (partition + 1) * stripes);
  }

  /** Those of the servers that are up. */
  public List<Server> up(List<Long> disks) {
    return servers.stream().filter(server -> server.up() && disks.contains(server.disk())).toList();
  }

  public Optional<Server> primary(int partition) {
    List<Server> replicas = up(partitions.get(partition).replicas());
    return replicas.isEmpty()
        ? Optional.empty()
        : Optional.of(replicas.get(partition % replicas.size()));
  }

  /**
   * A replica that is down stays listed where too few would be left: then it must miss no write.
   */
  public boolean serves(Partition partition) {
    int up = up(partition.replicas()).size();
    return up == partition.replicas().size() && up >= leastCopies;
  }

  /** Whether every block can be read and written. */
  public boolean servesAll() {
    return epoch > 0 && partitions.stream().allMatch(this::serves);
  }

  /** How many partitions lack a copy or are on the move. */
  public int degraded() {
    return (int)
        partitions.stream()
            .filter(
                partition ->
                    !serves(partition) || !partition.replicas().equals(partition.targets()))
            .count();
  }

  /** How many partitions these servers have, or are to get. */
  public long partitionsOn(Predicate<Server> chosen) {
    List<Long> disks = servers.stream().filter(chosen).map(Server::disk).toList();
    return partitions.stream()
        .filter(
            it ->
                !Collections.disjoint(disks, it.replicas())
                    || !Collections.disjoint(disks, it.targets()))
        .count();
  }

  /** No later map than this one can have been adopted by the server of a disk. */
  public long lastEpochOf(long disk) {
    return servers.stream()
        .filter(server -> server.disk() == disk && !server.up())
        .mapToLong(Server::incarnation)
        .filter(
            last -> last > 0 && last <= epoch) // a stored map may have the random incarnation there
        .findFirst()
        .orElse(epoch);
  }

  public PetalMap with(Leases later) {
    return new PetalMap(epoch, leastCopies, servers, partitions, later, snapshots, manager);
  }

  public PetalMap with(Snapshots later) {
    return new PetalMap(epoch, leastCopies, servers, partitions, leases, later, manager);
  }

  public PetalMap with(int min, List<Server> known, List<Partition> placed) {
    return new PetalMap(epoch, min, known, placed, leases, snapshots, manager);
  }

  public PetalMap next(Address by) {
    return new PetalMap(
        epoch + 1, leastCopies, servers, partitions, leases, snapshots, Optional.of(by));
  }
}
