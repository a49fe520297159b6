package dev.troupe.shards;

import dev.troupe.kryo.KryoModule;
import dev.troupe.kryo.KryoTable;
import dev.troupe.raft.kv.KvRow;
import dev.troupe.shards.controller.ShardController;
import dev.troupe.shards.group.GroupState;
import dev.troupe.shards.group.LockQueue;
import dev.troupe.shards.group.SessionRules;
import dev.troupe.shards.group.ShardTable;
import dev.troupe.shards.protocol.Operation;
import dev.troupe.shards.protocol.RowKey;
import dev.troupe.shards.protocol.ShardMessage;

/** The numbers of what stands in logs and snapshots, which never change. */
final class ShardKryo implements KryoModule {
  @Override
  public int firstId() {
    return 620;
  }

  @Override
  public int lastId() {
    return 694;
  }

  @Override
  public void register(KryoTable table) {
    table.add(620, ShardConfiguration.class);
    table.add(621, Placement.class);
    table.add(622, InDoubt.class);
    table.add(623, TransactionId.class);
    table.add(624, RowKey.class);
    table.add(625, KvRow.class);
    table.add(626, Operation.class);
    table.add(627, ShardController.Saved.class);
    table.add(628, GroupState.Saved.class);
    table.add(629, ShardTable.Phase.class);
    table.add(630, ShardTable.Holding.class);
    table.add(631, LockQueue.Lock.class);
    table.add(632, SessionRules.Kept.class);
    table.add(633, SessionRules.Session.class);
    table.add(634, Operation.InSession.class);
    table.add(635, Operation.Result.class);
    table.add(636, ShardMessage.Done.class);
    table.add(637, ShardMessage.Rejected.class);
    table.add(638, ShardMessage.Found.class);
    table.add(639, ShardMessage.Join.class);
    table.add(640, ShardMessage.Leave.class);
    table.add(641, ShardMessage.Move.class);
    table.add(642, ShardMessage.Rebalance.class);
    table.add(643, ShardMessage.GetConfiguration.class);
    table.add(644, ShardMessage.Configured.class);
    table.add(645, ShardMessage.GetPlacement.class);
    table.add(646, ShardMessage.Placed.class);
    table.add(647, ShardMessage.Expect.class);
    table.add(648, ShardMessage.Freeze.class);
    table.add(649, ShardMessage.ReadPage.class);
    table.add(650, ShardMessage.Page.class);
    table.add(651, ShardMessage.Install.class);
    table.add(652, ShardMessage.Activate.class);
    table.add(653, ShardMessage.Delete.class);
    table.add(654, ShardMessage.Transferred.class);
    table.add(655, ShardMessage.Passed.class);
    table.add(656, ShardMessage.Row.class);
    table.add(657, ShardMessage.Work.class);
    table.add(658, ShardMessage.Write.class);
    table.add(659, ShardMessage.Read.class);
    table.add(660, ShardMessage.Executed.class);
    table.add(661, ShardMessage.WrongGroup.class);
    table.add(662, ShardMessage.Locked.class);
    table.add(663, ShardMessage.ScriptsMissing.class);
    table.add(664, ShardMessage.GetScript.class);
    table.add(665, ShardMessage.Script.class);
    table.add(666, ShardMessage.Scope.class);
    table.add(667, ShardMessage.ReadRows.class);
    table.add(668, ShardMessage.Rows.class);
    table.add(669, ShardMessage.Probe.class);
    table.add(670, ShardMessage.Survey.class);
    table.add(671, ShardMessage.Surveyed.class);
    table.add(672, ShardMessage.Prepare.class);
    table.add(673, ShardMessage.Decide.class);
    table.add(674, ShardMessage.TooLarge.class);
    table.add(675, ShardMessage.Aborted.class);
    table.add(676, ShardMessage.Changes.class);
    table.add(677, ShardMessage.Commit.class);
    table.add(678, ShardMessage.Abort.class);
    table.add(679, ShardMessage.Forget.class);
    table.add(680, ShardMessage.Inquire.class);
    table.add(681, ShardMessage.Committed.class);
    table.add(682, ShardMessage.ListUnfinished.class);
    table.add(683, ShardMessage.Unfinished.class);
    table.add(684, Placement.Place.class);
    table.add(685, Placement.Transfer.class);
    table.add(686, ShardMessage.GetVote.class);
    table.add(687, ShardMessage.KeysMissing.class);
  }
}
