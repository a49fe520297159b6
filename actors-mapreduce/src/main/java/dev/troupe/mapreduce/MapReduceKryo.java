package dev.troupe.mapreduce;

import dev.troupe.kryo.KryoModule;
import dev.troupe.kryo.KryoTable;
import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.chain.ChainDriver;
import dev.troupe.mapreduce.chain.DriverCall;
import dev.troupe.mapreduce.chain.JobKey;
import dev.troupe.mapreduce.chain.RegisteredChain;
import dev.troupe.mapreduce.migration.CoordinatorSnapshot;
import dev.troupe.mapreduce.protocol.AttemptOutcome;
import dev.troupe.mapreduce.protocol.AttemptReport;
import dev.troupe.mapreduce.protocol.AttemptState;
import dev.troupe.mapreduce.protocol.JobSnapshot;
import dev.troupe.mapreduce.protocol.MapReduceEvent;
import dev.troupe.mapreduce.protocol.MapReduceMessage;
import dev.troupe.mapreduce.protocol.RegisteredJob;
import dev.troupe.mapreduce.protocol.RegistrySnapshot;
import dev.troupe.mapreduce.protocol.TaskTrouble;
import dev.troupe.mapreduce.protocol.TimedAttempt;
import dev.troupe.mapreduce.protocol.Timeline;
import dev.troupe.mapreduce.registry.AttemptChange;
import dev.troupe.mapreduce.registry.HistoryState;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.TaskId;
import dev.troupe.mapreduce.task.TaskProgress;
import org.apache.pekko.annotation.InternalApi;

/** The numbers of this module's messages and events. None ever changes. */
@InternalApi
public final class MapReduceKryo implements KryoModule {

  @Override
  public int firstId() {
    return 380;
  }

  @Override
  public int lastId() {
    return 459;
  }

  @Override
  public void register(KryoTable table) {
    // 380 to 399: jobs and tasks.
    table.add(380, JobSpec.class);
    table.add(381, InputKind.class);
    table.add(382, OutputKind.class);
    table.add(383, TaskId.class);
    table.add(384, TaskId.Kind.class);
    table.add(385, AttemptId.class);
    table.add(386, Split.class);
    table.add(387, Fault.class);
    table.add(388, Fault.Kind.class);
    table.add(389, TaskProgress.class);
    table.add(390, JobKey.class);
    table.add(391, RegisteredChain.class);
    table.add(392, ChainDriver.class);
    table.add(393, RegisteredChain.Step.class);
    table.add(394, DriverCall.class);
    table.add(395, DriverCall.Kind.class);
    table.add(396, MapReduceMessage.Drive.class);
    table.add(397, MapReduceMessage.FromDriver.class);
    table.add(398, TaskLog.class);
    // From 400: what coordinator, workers and clients say to each other.
    // 406, 418 and 420 to 422 are retired.
    table.add(400, JobPhase.class);
    table.add(401, JobStatus.class);
    table.add(402, TaskCount.class);
    table.add(403, AttemptState.class);
    table.add(404, AttemptReport.class);
    table.add(405, AttemptReport.MissingOutput.class);
    table.add(407, MapReduceMessage.Submit.class);
    table.add(408, MapReduceMessage.AskJob.class);
    table.add(409, MapReduceMessage.ListJobs.class);
    table.add(410, MapReduceMessage.KillJob.class);
    table.add(411, MapReduceMessage.Job.class);
    table.add(412, MapReduceMessage.Jobs.class);
    table.add(413, MapReduceMessage.Refused.class);
    table.add(414, MapReduceMessage.WorkerReport.class);
    table.add(415, MapReduceMessage.ReportSeen.class);
    table.add(416, MapReduceMessage.RunMap.class);
    table.add(417, MapReduceMessage.RunReduce.class);
    table.add(419, MapReduceMessage.Settle.class);
    table.add(423, MapReduceMessage.NodeReachable.class);
    table.add(424, MapReduceEvent.JobAccepted.class);
    table.add(425, MapReduceEvent.JobStarted.class);
    table.add(426, MapReduceEvent.JobKilled.class);
    table.add(427, MapReduceEvent.JobEnded.class);
    table.add(428, RegisteredJob.class);
    table.add(429, RegistrySnapshot.class);
    table.add(430, MapReduceEvent.CoordinatorBegan.class);
    table.add(431, MapReduceEvent.MapFinished.class);
    table.add(432, MapReduceEvent.MapsLost.class);
    table.add(433, MapReduceEvent.ReduceFinished.class);
    table.add(434, MapReduceEvent.AttemptFailed.class);
    table.add(435, MapReduceEvent.JobFinished.class);
    table.add(436, TaskTrouble.class);
    table.add(437, CoordinatorSnapshot.class);
    table.add(438, MapReduceMessage.ListLogs.class);
    table.add(439, MapReduceMessage.LogList.class);
    table.add(440, MapReduceMessage.ReadLog.class);
    table.add(441, MapReduceMessage.LogPiece.class);
    table.add(443, MapReduceMessage.OutputsAt.class);
    table.add(444, MapReduceMessage.OutputNode.class);
    table.add(445, MapReduceMessage.FetchOutputs.class);
    table.add(446, MapReduceMessage.OutputCursor.class);
    table.add(447, MapReduceMessage.OutputBatch.class);
    table.add(448, MapReduceMessage.OutputPart.class);
    table.add(449, JobSnapshot.class);
    table.add(450, JobSnapshot.MapsOn.class);
    // 453 to 459: the history of attempts.
    table.add(453, AttemptOutcome.class);
    table.add(454, TimedAttempt.class);
    table.add(455, Timeline.class);
    table.add(456, AttemptChange.class);
    table.add(457, HistoryState.Snapshot.class);
    table.add(458, MapReduceMessage.AskTimeline.class);
    table.add(459, MapReduceMessage.JobTimeline.class);
  }
}
