package dev.troupe.mapreduce;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.mapreduce.MapReduceMessage.FetchOutputs;
import dev.troupe.mapreduce.MapReduceMessage.OutputBatch;
import dev.troupe.mapreduce.MapReduceMessage.OutputsAt;
import dev.troupe.mapreduce.MapReduceMessage.RunMap;
import dev.troupe.mapreduce.MapReduceMessage.RunReduce;
import dev.troupe.mapreduce.MapReduceMessage.WorkerReport;
import dev.troupe.mapreduce.task.JobFormat;
import dev.troupe.mapreduce.task.JobFormatRules;
import dev.troupe.net.Address;
import dev.troupe.net.ForwardingNetwork;
import dev.troupe.net.Network;

/**
 * The network of a worker that is to look like one of an earlier release: its reports say no more.
 *
 * @param format 0 for release 0.2, or {@link JobFormat#CURRENT} for release 0.4
 */
record OldWorker(Network network, int format) implements ForwardingNetwork {

  /** Whether release 0.2 could read the message, and would do the right thing. */
  static boolean understands(KryoMessage message) {
    if (message instanceof RunMap map) {
      return map.format() == 0 && !JobFormatRules.needsCurrent(map.spec());
    }
    if (message instanceof RunReduce reduce) {
      return reduce.format() == 0 && !JobFormatRules.needsCurrent(reduce.spec());
    }
    return !(message instanceof OutputsAt
        || message instanceof FetchOutputs
        || message instanceof OutputBatch);
  }

  @Override
  public void send(Address to, KryoMessage message) {
    network.send(to, message instanceof WorkerReport all ? older(all) : message);
  }

  private WorkerReport older(WorkerReport all) {
    return format == 0
        ? new WorkerReport(
            all.worker(), all.life(), all.number(), all.rack(), all.slots(), all.attempts())
        : new WorkerReport(
            all.worker(),
            all.life(),
            all.number(),
            all.rack(),
            all.slots(),
            all.attempts(),
            format,
            all.current(),
            all.busy(),
            all.declined(),
            all.full(),
            all.evicted());
  }
}
