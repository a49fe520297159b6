package dev.troupe.gfs.master.chunks;

import dev.troupe.gfs.master.metadata.ChunkEntry;
import dev.troupe.gfs.master.metadata.FileEntry;
import dev.troupe.gfs.master.metadata.Turn;
import dev.troupe.net.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/** Chooses the chunkservers of a {@link NewVersion}. */
record VersionMembers(Servers servers, Locations locations, RandomGenerator random) {

  /** Each joiner is to copy from the member that has the least to do. */
  void occupy(NewVersion next, List<Server> members) {
    for (Address joiner : next.joiners) {
      int min = members.stream().mapToInt(server -> server.copies).min().orElseThrow();
      List<Server> idle = members.stream().filter(one -> one.copies == min).toList();
      Server source = idle.get(random.nextInt(idle.size()));
      next.sources.put(joiner.node(), source.address);
      next.occupy(source);
      next.occupy(servers.get(joiner.node()));
    }
    if (next.joiners.isEmpty() && !next.forLease) {
      members.forEach(next::occupy);
    }
  }

  /**
   * Retiring holders are left behind as soon as the others are enough. A torn replica is not, since
   * only the others can show that it has lost nothing.
   */
  List<Server> members(Turn turn, ChunkEntry chunk, Set<String> failed, List<Address> joiners) {
    List<Server> members = servers.withGood(chunk);
    members.removeIf(server -> cannotTake(server, failed, turn.nanos()));
    members.removeIf(server -> !turn.state().holders().mayBeMember(server.node(), chunk));
    List<Server> staying = locations.staying(turn, members);
    List<Server> whole = new ArrayList<>(staying);
    whole.removeIf(server -> server.replica(chunk.handle()).torn());
    return joiners.isEmpty() && locations.areEnough(turn, chunk, whole) ? staying : members;
  }

  private boolean cannotTake(Server server, Set<String> failed, long nanos) {
    return failed.contains(server.node()) || servers.isSuspected(server, nanos);
  }

  /** Who makes the replicas that a chunk without any bytes does not have yet. */
  List<Server> makers(Turn turn, FileEntry file, List<Server> members, Set<String> failed) {
    Set<String> racks = new TreeSet<>();
    members.forEach(server -> racks.add(server.rack));
    List<Server> candidates = locations.staying(turn);
    candidates.removeAll(members);
    candidates.removeIf(
        server -> !server.takesReplicas() || cannotTake(server, failed, turn.nanos()));
    int missing = file.replication() - members.size();
    long space = file.mayOverdraw() ? 0 : file.chunkSize();
    return PlacementRules.choose(candidates, racks, missing, space, random);
  }
}
