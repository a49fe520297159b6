package dev.troupe.gfs;

import dev.troupe.gfs.common.PackRange;
import dev.troupe.gfs.master.metadata.Checkpoint;
import dev.troupe.gfs.master.metadata.ChunkEntry;
import dev.troupe.gfs.master.metadata.GivenAnswers;
import dev.troupe.gfs.master.metadata.NamespacePath;
import dev.troupe.gfs.merge.FolderMerge;
import dev.troupe.gfs.merge.FolderVersion;
import dev.troupe.gfs.migration.Upgraded;
import dev.troupe.gfs.migration.WholeCheckpoint;
import dev.troupe.gfs.objects.Condition;
import dev.troupe.gfs.objects.FileVersion;
import dev.troupe.gfs.objects.ListQuery;
import dev.troupe.gfs.objects.ObjectKey;
import dev.troupe.gfs.objects.ObjectProblem;
import dev.troupe.gfs.protocol.AttributeMessage;
import dev.troupe.gfs.protocol.BytesToVerifySerializer;
import dev.troupe.gfs.protocol.ChunkPlace;
import dev.troupe.gfs.protocol.DataId;
import dev.troupe.gfs.protocol.GfsEvent;
import dev.troupe.gfs.protocol.Lease;
import dev.troupe.gfs.protocol.ObjectMessage;
import dev.troupe.gfs.protocol.OperatorMessage;
import dev.troupe.gfs.protocol.PackMessage;
import dev.troupe.gfs.protocol.ReplicaReport;
import dev.troupe.kryo.KryoModule;
import dev.troupe.kryo.KryoTable;
import org.apache.pekko.annotation.InternalApi;

/** The numbers of this module's messages and events, in two ranges. None ever changes. */
@InternalApi
public final class GfsKryo implements KryoModule {

  @Override
  public int firstId() {
    return 300;
  }

  @Override
  public int lastId() {
    return 379;
  }

  @Override
  public void register(KryoTable table) {
    table.add(300, FileStatus.class);
    table.add(301, FileKind.class);
    table.add(302, ChunkPlace.class);
    table.add(303, Lease.class);
    table.add(304, DataId.class);
    table.add(305, ReplicaReport.class);
    table.add(306, Refusal.class);
    table.add(307, GfsMessage.MakeFolder.class);
    table.add(308, GfsMessage.CreateRecords.class);
    table.add(309, GfsMessage.OpenDraft.class);
    table.add(310, GfsMessage.RenewDraft.class);
    table.add(311, GfsMessage.Publish.class);
    table.add(312, GfsMessage.Stat.class);
    table.add(313, GfsMessage.ListFolder.class);
    table.add(314, GfsMessage.Delete.class);
    table.add(315, GfsMessage.Rename.class);
    table.add(316, GfsMessage.Locate.class);
    table.add(317, GfsMessage.AskLease.class);
    table.add(318, GfsMessage.Done.class);
    table.add(319, GfsMessage.Status.class);
    table.add(320, GfsMessage.Listing.class);
    table.add(321, GfsMessage.Places.class);
    table.add(322, GfsMessage.Leased.class);
    table.add(323, GfsMessage.Refused.class);
    table.add(324, GfsMessage.Push.class);
    table.add(325, GfsMessage.Pushed.class);
    table.add(326, GfsMessage.Write.class);
    table.add(327, GfsMessage.Written.class);
    table.add(328, GfsMessage.Read.class);
    table.add(329, GfsMessage.Bytes.class);
    table.add(330, GfsMessage.Apply.class);
    table.add(331, GfsMessage.Applied.class);
    table.add(332, GfsMessage.Register.class);
    table.add(333, GfsMessage.Registered.class);
    table.add(334, GfsMessage.Unknown.class);
    table.add(335, GfsMessage.Heartbeat.class);
    table.add(336, GfsMessage.HeartbeatSeen.class);
    table.add(337, GfsMessage.CreateReplica.class);
    table.add(338, GfsMessage.TakeVersion.class);
    table.add(339, GfsMessage.CutReplica.class);
    table.add(340, GfsMessage.CopyReplica.class);
    table.add(341, GfsMessage.GrantLease.class);
    table.add(342, GfsMessage.RevokeLease.class);
    table.add(343, GfsMessage.ReplicaDone.class);
    table.add(344, GfsMessage.ReplicaLost.class);
    table.add(345, GfsMessage.MasterAt.class);
    table.add(346, GfsMessage.NodeReachable.class);
    table.add(347, GfsMessage.FindMaster.class);
    table.add(348, GfsMessage.VerifyReplica.class);
    table.add(353, OperatorMessage.Retire.class);
    table.add(354, OperatorMessage.AskRetirement.class);
    table.add(355, OperatorMessage.EndRetirement.class);
    table.add(356, OperatorMessage.Retiring.class);
    table.add(357, Retirement.class);
    table.add(358, GfsEvent.RetirementBegun.class);
    table.add(359, GfsEvent.RetirementEnded.class);
    table.add(360, GfsEvent.Batch.class);
    table.add(361, GfsEvent.FolderMade.class);
    table.add(362, GfsEvent.DraftOpened.class);
    table.add(363, GfsEvent.RecordsCreated.class);
    table.add(364, GfsEvent.Published.class);
    table.add(365, GfsEvent.DraftDropped.class);
    table.add(366, GfsEvent.Deleted.class);
    table.add(367, GfsEvent.Renamed.class);
    table.add(368, GfsEvent.Forgotten.class);
    table.add(369, GfsEvent.ChunkAdded.class);
    table.add(370, GfsEvent.VersionRaised.class);
    table.add(371, GfsEvent.VersionSettled.class);
    table.add(372, GfsEvent.Answered.class);
    table.add(373, WholeCheckpoint.class);
    table.add(374, WholeCheckpoint.Folder.class);
    table.add(375, NamespacePath.class);
    table.add(376, WholeCheckpoint.File.class);
    table.add(377, ChunkEntry.class);
    table.add(378, GivenAnswers.Given.class);
    table.add(379, GivenAnswers.Key.class);

    table.continueIn(70_000, 70_199);
    table.add(70_000, Upgraded.class);
    table.add(70_001, Checkpoint.class);
    table.add(70_002, Checkpoint.Piece.class);
    table.add(70_003, Checkpoint.Mark.class);
    table.add(70_004, GfsEvent.Hidden.class);
    table.add(70_005, GfsEvent.Undeleted.class);
    table.add(70_006, GfsEvent.Expired.class);
    table.add(70_007, GfsEvent.Collected.class);
    table.add(70_008, GfsEvent.ReplicationSet.class);
    table.add(70_009, GfsEvent.AttributesSet.class);
    table.add(70_010, GfsMessage.ListDeleted.class);
    table.add(70_011, GfsMessage.DeletedListing.class);
    table.add(70_012, GfsMessage.Undelete.class);
    table.add(70_013, GfsMessage.Purge.class);
    table.add(70_014, GfsMessage.Purged.class);
    table.add(70_015, AttributeMessage.Summarize.class);
    table.add(70_016, AttributeMessage.Summary.class);
    table.add(70_017, AttributeMessage.SetReplication.class);
    table.add(70_018, AttributeMessage.SetAttributes.class);

    table.add(70_019, GfsMessage.Requests.class);
    table.add(70_020, GfsMessage.Answers.class);
    table.add(70_021, GfsMessage.Working.class);
    table.add(70_022, GfsEvent.SnapshotBegun.class);
    table.add(70_023, GfsEvent.SnapshotAdvanced.class);
    table.add(70_024, GfsEvent.SnapshotEnded.class);
    table.add(70_025, GfsMessage.Rows.class);
    table.add(70_026, GfsMessage.Merge.class);
    table.add(70_027, FolderMerge.class);
    table.add(70_028, FolderVersion.class);
    table.add(70_040, FileAttributes.class);
    table.add(70_041, ContentSummary.class);
    table.add(70_042, DeletedFile.class);
    table.add(70_043, GfsMessage.Reopen.class);
    table.add(70_044, GfsMessage.DropDraft.class);
    table.add(70_045, GfsMessage.Snapshot.class);
    table.add(70_046, GfsEvent.SnapshotTaken.class);
    table.add(70_047, GfsEvent.Sealed.class);
    table.add(70_048, GfsEvent.LastChunkCopied.class);
    table.add(70_049, GfsEvent.Reopened.class);
    table.add(70_050, GfsEvent.Appended.class);

    table.add(70_080, GfsMessage.ReportWanted.class);
    table.add(70_081, GfsMessage.Report.class);
    table.add(70_082, OperatorMessage.Check.class);
    table.add(70_083, OperatorMessage.Checked.class);
    table.add(70_084, CheckedFiles.class);
    table.add(70_085, FileHealth.class);
    table.add(70_086, OperatorMessage.AskUsage.class);
    table.add(70_087, OperatorMessage.Usage.class);
    table.add(70_088, ChunkServerUsage.class);
    table.add(70_089, OperatorMessage.Balance.class);
    table.add(70_090, OperatorMessage.Balanced.class);
    table.add(70_091, Balancing.class);
    table.add(70_092, GfsMessage.Committed.class);
    table.add(70_093, GfsMessage.MeasureReplica.class);

    table.add(70_120, ObjectMessage.PutObject.class);
    table.add(70_121, ObjectMessage.DeleteObject.class);
    table.add(70_122, ObjectMessage.SetMetadata.class);
    table.add(70_123, ObjectMessage.FindObject.class);
    table.add(70_124, ObjectMessage.ListObjects.class);
    table.add(70_125, ObjectMessage.KeepFile.class);
    table.add(70_126, ObjectMessage.ObjectFound.class);
    table.add(70_127, ObjectMessage.ObjectsListed.class);
    table.add(70_128, ObjectMessage.Declined.class);
    table.add(70_129, GfsEvent.Adopted.class);
    table.add(70_130, GfsEvent.MetadataSet.class);
    table.add(70_131, ObjectKey.class);
    table.add(70_132, Condition.class);
    table.add(70_133, FileVersion.class);
    table.add(70_134, ListQuery.class);
    table.add(70_135, ObjectProblem.class);
    table.add(70_150, GfsMessage.BytesToVerify.class, new BytesToVerifySerializer());
    table.add(70_151, GfsMessage.ReplicaFile.class);
    table.add(70_152, GfsMessage.ReplicaSpace.class);
    registerPacks(table);
    table.add(70_180, Quota.class);
    table.add(70_181, AttributeMessage.SetQuota.class);
    table.add(70_182, AttributeMessage.QuotaListing.class);
    table.add(70_183, GfsEvent.QuotaSet.class);
    table.add(70_184, GfsEvent.FolderCharged.class);
    table.add(70_190, Requester.class);
  }

  private static void registerPacks(KryoTable table) {
    table.add(70_162, PackRange.class);
    table.add(70_163, PackMessage.Packing.class);
    table.add(70_164, PackMessage.OpenPack.class);
    table.add(70_165, PackMessage.PublishPacked.class);
    table.add(70_166, PackMessage.StillPacked.class);
    table.add(70_167, PackMessage.Unpack.class);
    table.add(70_168, PackMessage.MovePacked.class);
    table.add(70_169, GfsEvent.PackOpened.class);
    table.add(70_170, GfsEvent.PackClosed.class);
    table.add(70_171, GfsEvent.PackDropped.class);
    table.add(70_172, GfsEvent.DraftPacked.class);
    table.add(70_173, GfsEvent.FilesMoved.class);
    table.add(70_174, GfsEvent.Unpacked.class);
  }
}
