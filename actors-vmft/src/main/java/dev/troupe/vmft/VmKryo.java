package dev.troupe.vmft;

import dev.troupe.kryo.KryoCodec;
import dev.troupe.kryo.KryoModule;
import dev.troupe.kryo.KryoTable;
import dev.troupe.vmft.arbiter.Table;
import dev.troupe.vmft.machine.ListenerUse;
import dev.troupe.vmft.protocol.Guest;
import dev.troupe.vmft.protocol.Packet;
import dev.troupe.vmft.protocol.VmMessage;
import org.apache.pekko.annotation.InternalApi;

/** The numbers of messages, events and stored records, which never change. */
@InternalApi
public final class VmKryo implements KryoModule {
  public static final KryoCodec CODEC = KryoCodec.of(new VmKryo());

  @Override
  public int firstId() {
    return 70_600;
  }

  @Override
  public int lastId() {
    return 70_799;
  }

  @Override
  public void register(KryoTable table) {
    table.add(70_600, GuestSpec.class);
    table.add(70_601, GuestLog.class);
    table.add(70_602, GuestStatus.class);
    table.add(70_603, GuestStatus.State.class);
    table.add(70_604, GuestStatus.Endpoint.class);
    table.add(70_605, GuestStatus.Figures.class);
    table.add(70_606, VmException.Reason.class);
    table.add(70_607, Guest.class);
    table.add(70_608, Guest.Phase.class);
    table.add(70_609, Guest.Course.class);
    table.add(70_610, Guest.CopyId.class);
    table.add(70_611, Guest.Pair.class);
    table.add(70_612, Table.class);
    table.add(70_613, Table.Changed.class);
    table.add(70_614, Table.Removed.class);
    table.add(70_615, Packet.class);
    table.add(70_616, Packet.Kind.class);
    table.add(70_617, Entry.Executed.class);
    table.add(70_618, Entry.Arrival.class);
    table.add(70_619, Entry.Reading.class);
    table.add(70_620, Entry.Reading.Kind.class);
    table.add(70_621, Entry.Hashed.class);
    table.add(70_622, Entry.Page.class);
    table.add(70_623, Entry.Rest.class);
    table.add(70_624, VmMessage.Log.class);
    table.add(70_625, VmMessage.Ack.class);
    table.add(70_626, VmMessage.Segment.class);
    table.add(70_627, VmMessage.Detached.class);
    table.add(70_628, VmMessage.Claim.class);
    table.add(70_629, VmMessage.Ended.class);
    table.add(70_630, VmMessage.Diverged.class);
    table.add(70_631, VmMessage.Stage.class);
    table.add(70_632, VmMessage.Report.class);
    table.add(70_633, VmMessage.Heartbeat.class);
    table.add(70_634, VmMessage.Records.class);
    table.add(70_635, VmMessage.Order.class);
    table.add(70_636, VmMessage.Order.Kind.class);
    table.add(70_637, VmMessage.ReadLog.class);
    table.add(70_638, VmMessage.Described.class);
    table.add(70_639, VmMessage.Logged.class);
    table.add(70_640, VmMessage.Refused.class);
    table.add(70_641, VmMessage.FetchProgram.class);
    table.add(70_642, VmMessage.ProgramPiece.class);
    table.add(70_643, ListenerUse.class);
  }
}
