package dev.troupe.aurora.volume;

import dev.troupe.aurora.volume.storage.PageStore;
import dev.troupe.aurora.volume.storage.RedoJournal;
import dev.troupe.kryo.KryoModule;
import dev.troupe.kryo.KryoTable;
import org.apache.pekko.annotation.InternalApi;

/** The numbers of the volume's messages, events and stored records, which never change. */
@InternalApi
public final class VolumeKryo implements KryoModule {
  @Override
  public int firstId() {
    return 70_400;
  }

  @Override
  public int lastId() {
    return 70_539;
  }

  @Override
  public void register(KryoTable table) {
    table.add(70_400, Change.class);
    table.add(70_401, Point.class);
    table.add(70_402, Layout.class);
    table.add(70_403, RedoRecord.class);
    table.add(70_404, Epoch.class);
    table.add(70_405, Epoch.Range.class);
    table.add(70_406, ProtectionGroup.class);
    table.add(70_407, ProtectionGroup.Copy.class);
    table.add(70_408, ProtectionGroup.Joiner.class);
    table.add(70_409, Configuration.class);
    table.add(70_410, Configuration.Founded.class);
    table.add(70_411, Configuration.GroupChanged.class);
    table.add(70_412, Configuration.WriterAppointed.class);
    table.add(70_413, Configuration.LogCut.class);
    table.add(70_414, Configuration.DrainedChanged.class);
    table.add(70_415, RedoJournal.EpochEntered.class);
    table.add(70_416, RedoJournal.Appended.class);
    table.add(70_417, StoredPage.class);
    table.add(70_418, PageStore.Identity.class);
    table.add(70_419, PageStore.Checkpoint.class);
    table.add(70_420, PageStore.Scan.class);
    table.add(70_421, Volume.State.class);
    table.add(70_422, VolumeStatus.class);
    table.add(70_423, VolumeStatus.WriterState.class);
    table.add(70_424, VolumeStatus.SegmentState.class);
    table.add(70_425, VolumeStatus.ReplicaStatus.class);
    table.add(70_426, VolumeStatus.GroupStatus.class);
    table.add(70_427, VolumeStatus.SegmentStatus.class);
    table.add(70_428, VolumeStatus.NodeStatus.class);
    table.add(70_429, VolumeMessage.ToStorage.class);
    table.add(70_430, VolumeMessage.Write.class);
    table.add(70_431, VolumeMessage.Survey.class);
    table.add(70_432, VolumeMessage.AskDurable.class);
    table.add(70_433, VolumeMessage.ReadPage.class);
    table.add(70_434, VolumeMessage.Pull.class);
    table.add(70_435, VolumeMessage.Gossip.class);
    table.add(70_436, VolumeMessage.CopyPages.class);
    table.add(70_437, VolumeMessage.Copied.class);
    table.add(70_438, VolumeMessage.Ack.class);
    table.add(70_439, VolumeMessage.Surveyed.class);
    table.add(70_440, VolumeMessage.Durable.class);
    table.add(70_441, VolumeMessage.PageRead.class);
    table.add(70_442, VolumeMessage.PageRead.Outcome.class);
    table.add(70_443, VolumeMessage.Advance.class);
    table.add(70_444, VolumeMessage.Follow.class);
    table.add(70_445, VolumeMessage.Configured.class);
    table.add(70_446, VolumeMessage.Described.class);
    table.add(70_447, VolumeMessage.Heartbeat.class);
    table.add(70_448, VolumeMessage.InstanceReport.class);
    table.add(70_449, VolumeMessage.SegmentReport.class);
    table.add(70_450, VolumeMessage.Cut.class);
    table.add(70_451, VolumeMessage.Order.class);
    table.add(70_452, VolumeMessage.Order.Kind.class);
    table.add(70_453, Configuration.Replaced.class);
    table.add(70_454, VolumeLoss.class);
    table.add(70_455, VolumeMessage.Recall.class);
    table.add(70_456, VolumeMessage.Recalled.class);
    table.add(70_457, VolumeMessage.Inspect.class);
    table.add(70_458, VolumeMessage.Link.class);
    table.add(70_459, VolumeMessage.Inspected.class);
    table.add(70_460, VolumeMessage.AcceptLoss.class);
    table.add(70_461, VolumeMessage.Working.class);
    table.add(70_462, VolumeMessage.Refused.class);
    table.add(70_463, VolumeMessage.LossReported.class);
  }
}
