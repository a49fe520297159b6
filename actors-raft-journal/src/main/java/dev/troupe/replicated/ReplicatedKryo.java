package dev.troupe.replicated;

import dev.troupe.kryo.KryoModule;
import dev.troupe.kryo.KryoTable;
import dev.troupe.replicated.index.Annex;
import dev.troupe.replicated.index.FeedPage;
import dev.troupe.replicated.index.Generation;
import dev.troupe.replicated.index.Listing;
import dev.troupe.replicated.machine.BlobTable;
import dev.troupe.replicated.machine.EventTable;
import dev.troupe.replicated.machine.FeedTable;
import dev.troupe.replicated.machine.GenerationTable;
import dev.troupe.replicated.protocol.GroupMessage;
import org.apache.pekko.annotation.InternalApi;

/** The numbers of this module's messages and rows, which never change. */
@InternalApi
public final class ReplicatedKryo implements KryoModule {
  @Override
  public int firstId() {
    return 460;
  }

  @Override
  public int lastId() {
    return 539;
  }

  @Override
  public void register(KryoTable table) {
    table.add(460, GroupMessage.WithToken.class);
    table.add(461, GroupMessage.Done.class);
    table.add(462, GroupMessage.Refused.class);
    table.add(463, GroupMessage.Append.class);
    table.add(464, GroupMessage.Entries.class);
    table.add(465, GroupMessage.DeleteEvents.class);
    table.add(466, GroupMessage.ReadEvents.class);
    table.add(467, GroupMessage.Events.class);
    table.add(468, GroupMessage.Event.class);
    table.add(469, GroupMessage.BeginBlob.class);
    table.add(470, GroupMessage.Blob.class);
    table.add(471, GroupMessage.PutPart.class);
    table.add(472, GroupMessage.ReadPart.class);
    table.add(473, GroupMessage.Part.class);
    table.add(474, GroupMessage.RunBlob.class);
    table.add(475, GroupMessage.DropBlob.class);
    table.add(476, GroupMessage.Snapshot.class);
    table.add(477, GroupMessage.SaveSnapshot.class);
    table.add(478, GroupMessage.FindSnapshots.class);
    table.add(479, GroupMessage.Snapshots.class);
    table.add(480, GroupMessage.DeleteSnapshots.class);
    table.add(481, GroupMessage.Claim.class);
    table.add(482, GroupMessage.FindActive.class);
    table.add(483, GroupMessage.Active.class);
    table.add(484, GroupMessage.Acquire.class);
    table.add(485, GroupMessage.Renew.class);
    table.add(486, GroupMessage.Release.class);
    table.add(487, GroupMessage.Granted.class);
    table.add(488, GroupMessage.ListLeases.class);
    table.add(489, GroupMessage.Leases.class);
    table.add(490, GroupMessage.Expire.class);
    table.add(500, GroupMessage.OfWriter.class);
    table.add(501, GroupMessage.Batch.class);
    table.add(502, GroupMessage.IndexSlices.class);
    table.add(491, Annex.class);
    table.add(492, Annex.StreamUpdate.class);
    table.add(493, Annex.Row.class);
    table.add(494, Annex.Entry.class);
    table.add(495, FeedPage.class);
    table.add(496, FeedPage.Item.class);
    table.add(497, Listing.class);
    table.add(498, Listing.Item.class);
    table.add(499, Generation.class);
    table.add(503, GroupMessage.ReadRows.class);
    table.add(504, GroupMessage.ReadFeed.class);
    table.add(505, GroupMessage.ReadGeneration.class);
    table.add(506, GroupMessage.ListStreams.class);
    table.add(507, GroupMessage.Found.class);
    table.add(508, GroupMessage.Sweep.class);
    table.add(509, GroupMessage.Swept.class);
    table.add(510, EventTable.Head.class);
    table.add(511, BlobTable.Unfinished.class);
    table.add(512, FeedTable.Head.class);
    table.add(513, GenerationTable.Mark.class);
    table.add(520, NodeMessage.Forward.class);
    table.add(521, NodeMessage.Forwarded.class);
    table.add(522, NodeMessage.NotForwarded.class);
    table.add(523, NodeMessage.Ping.class);
    table.add(524, NodeMessage.Pong.class);
    table.add(525, NodeMessage.Deliver.class);
    table.add(526, NodeMessage.Delivered.class);
    table.add(527, NodeMessage.NotDelivered.class);
  }
}
