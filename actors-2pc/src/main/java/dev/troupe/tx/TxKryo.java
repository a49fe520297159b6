package dev.troupe.tx;

import dev.troupe.kryo.KryoModule;
import dev.troupe.kryo.KryoTable;
import dev.troupe.tx.coordinator.CoordinatorState;
import dev.troupe.tx.entity.EntityState;
import dev.troupe.tx.participant.ParticipantState;
import dev.troupe.tx.protocol.EntityContent;
import dev.troupe.tx.protocol.EntityLabel;
import dev.troupe.tx.protocol.EntityOrder;
import dev.troupe.tx.protocol.KeyRange;
import dev.troupe.tx.protocol.Payload;
import dev.troupe.tx.protocol.StoredChange;
import dev.troupe.tx.protocol.TxEvent;
import dev.troupe.tx.protocol.TxMessage;
import org.apache.pekko.annotation.InternalApi;

/** The numbers of messages and events, which never change. */
@InternalApi
public final class TxKryo implements KryoModule {
  @Override
  public int firstId() {
    return 540;
  }

  @Override
  public int lastId() {
    return 619;
  }

  @Override
  public void register(KryoTable table) {
    table.add(540, TxId.class);
    table.add(541, Site.class);
    table.add(542, KeyRange.class);
    table.add(543, Unfinished.class);
    table.add(544, Resolution.class);
    table.add(545, TxException.Reason.class);
    table.add(546, CoordinatorState.Saved.class);
    table.add(547, ParticipantState.Saved.class);
    table.add(548, TxMessage.Caller.class);
    table.add(549, TxMessage.Reply.class);
    table.add(550, TxMessage.Done.class);
    table.add(551, TxMessage.Refused.class);
    table.add(552, TxMessage.Ticket.class);
    table.add(553, TxMessage.Read.class);
    table.add(554, TxMessage.Lock.class);
    table.add(555, TxMessage.Granted.class);
    table.add(556, TxMessage.ReadAt.class);
    table.add(557, TxMessage.Cancel.class);
    table.add(558, TxMessage.Waits.class);
    table.add(559, TxMessage.GetTimestamp.class);
    table.add(560, TxMessage.Begin.class);
    table.add(561, TxMessage.Write.class);
    table.add(562, TxMessage.Branch.class);
    table.add(563, TxMessage.Decide.class);
    table.add(564, TxMessage.CommitAlone.class);
    table.add(565, TxMessage.Prepare.class);
    table.add(566, TxMessage.Yes.class);
    table.add(567, TxMessage.No.class);
    table.add(568, TxMessage.Commit.class);
    table.add(569, TxMessage.Ack.class);
    table.add(570, TxMessage.Abort.class);
    table.add(571, TxMessage.Inquire.class);
    table.add(572, TxMessage.ListUnfinished.class);
    table.add(573, TxMessage.Listed.class);
    table.add(574, TxMessage.Resolve.class);
    table.add(575, TxEvent.Started.class);
    table.add(576, TxEvent.Committed.class);
    table.add(577, TxEvent.Forgotten.class);
    table.add(578, TxEvent.Prepared.class);
    table.add(579, TxEvent.Finished.class);
    table.add(580, TxEvent.CommittedAlone.class);
    table.add(581, HeuristicOutcome.class);
    table.add(582, TxEvent.Heuristics.class);
    table.add(583, TxMessage.Identity.class);
    table.add(584, TxMessage.Report.class);
    table.add(585, TxMessage.Forget.class);
    table.add(586, TxMessage.Dismiss.class);
    table.add(587, Payload.class);
    table.add(588, TxMessage.Change.class);
    table.add(589, TxMessage.Changed.class);
    table.add(590, TxMessage.Aborted.class);
    table.add(591, TxEvent.Asked.class);
    table.add(592, TxEvent.EntityPrepared.class);
    table.add(593, TxEvent.Confirmed.class);
    table.add(594, EntityState.class);
    table.add(595, TxMessage.Claim.class);
    table.add(596, TxMessage.NameHeld.class);
    table.add(597, TxMessage.Recalled.class);
    table.add(598, TxMessage.Keyed.class);
    table.add(599, TxEvent.EntityVoted.class);
    table.add(600, EntityContent.class);
    table.add(601, EntityContent.Timer.class);
    table.add(602, EntityOrder.class);
    table.add(603, EntityOrder.Kind.class);
    table.add(604, EntityLabel.class);
    table.add(605, StoredChange.class);
  }
}
