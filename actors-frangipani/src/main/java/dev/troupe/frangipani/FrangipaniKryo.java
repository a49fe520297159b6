package dev.troupe.frangipani;

import dev.troupe.frangipani.lock.ClerkTable;
import dev.troupe.frangipani.lock.Lease;
import dev.troupe.frangipani.lock.LockEvent;
import dev.troupe.frangipani.lock.LockMessage;
import dev.troupe.frangipani.lock.Mode;
import dev.troupe.frangipani.petal.BlockKey;
import dev.troupe.frangipani.petal.Bundle;
import dev.troupe.frangipani.petal.Cut;
import dev.troupe.frangipani.petal.KeyRange;
import dev.troupe.frangipani.petal.Leases;
import dev.troupe.frangipani.petal.Partition;
import dev.troupe.frangipani.petal.PetalMap;
import dev.troupe.frangipani.petal.PetalMessage;
import dev.troupe.frangipani.petal.Put;
import dev.troupe.frangipani.petal.Server;
import dev.troupe.frangipani.petal.Snapshot;
import dev.troupe.frangipani.petal.Snapshots;
import dev.troupe.frangipani.petal.Version;
import dev.troupe.kryo.KryoModule;
import dev.troupe.kryo.KryoTable;
import org.apache.pekko.annotation.InternalApi;

/** The numbers of messages and events, which never change. */
@InternalApi
public final class FrangipaniKryo implements KryoModule {
  @Override
  public int firstId() {
    return 700;
  }

  @Override
  public int lastId() {
    return 779;
  }

  @Override
  public void register(KryoTable table) {
    table.add(700, BlockKey.class);
    table.add(701, KeyRange.class);
    table.add(702, Version.class);
    table.add(703, Cut.class);
    table.add(704, Put.class);
    table.add(705, Leases.class);
    table.add(706, Snapshot.class);
    table.add(707, Snapshots.class);
    table.add(708, Server.class);
    table.add(709, Partition.class);
    table.add(710, PetalMap.class);
    table.add(711, PetalMessage.GetMap.class);
    table.add(712, PetalMessage.Request.class);
    table.add(713, PetalMessage.Read.class);
    table.add(714, PetalMessage.Scan.class);
    table.add(715, PetalMessage.Write.class);
    table.add(716, PetalMessage.Outcome.class);
    table.add(717, PetalMessage.Reply.class);
    table.add(718, PetalMessage.Order.class);
    table.add(719, PetalMessage.Apply.class);
    table.add(720, PetalMessage.Digest.class);
    table.add(721, PetalMessage.Index.class);
    table.add(722, PetalMessage.Fetch.class);
    table.add(723, PetalMessage.Result.class);
    table.add(724, PetalMessage.Heartbeat.class);
    table.add(725, PetalMessage.Fence.class);
    table.add(726, PetalMessage.FenceSet.class);
    table.add(727, PetalMessage.TakeSnapshot.class);
    table.add(728, PetalMessage.DeleteSnapshot.class);
    table.add(729, Bundle.class);
    table.add(730, PetalMessage.ManagerBehind.class);
    table.add(731, PetalMessage.HasGeneration.class);
    table.add(740, Mode.class);
    table.add(741, Lease.class);
    table.add(742, ClerkTable.class);
    table.add(743, LockEvent.Started.class);
    table.add(744, LockEvent.Leased.class);
    table.add(745, LockEvent.Expired.class);
    table.add(746, LockEvent.Assigned.class);
    table.add(747, LockEvent.Closed.class);
    table.add(748, LockMessage.Renew.class);
    table.add(749, LockMessage.Renewed.class);
    table.add(750, LockMessage.Unmount.class);
    table.add(751, LockMessage.Over.class);
    table.add(752, LockMessage.Packet.class);
    table.add(753, LockMessage.Request.class);
    table.add(754, LockMessage.Grant.class);
    table.add(755, LockMessage.Revoke.class);
    table.add(756, LockMessage.Release.class);
    table.add(757, LockMessage.Holding.class);
    table.add(758, LockMessage.Reported.class);
    table.add(759, LockMessage.Recover.class);
    table.add(760, LockMessage.Recovered.class);
    table.add(761, LockMessage.Roster.class);
  }
}
