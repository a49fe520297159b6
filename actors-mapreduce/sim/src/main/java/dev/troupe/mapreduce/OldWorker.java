package dev.troupe.mapreduce;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.mapreduce.MapReduceMessage.WorkerReport;
import dev.troupe.mapreduce.task.JobFormat;
import dev.troupe.net.Address;
import dev.troupe.net.ForwardingNetwork;
import dev.troupe.net.Network;

/** The network of a worker that is to look like one of release 0.5: its reports say no more. */
record OldWorker(Network network) implements ForwardingNetwork {
  @Override
  public void send(Address to, KryoMessage message) {
    network.send(to, message instanceof WorkerReport all ? older(all) : message);
  }

  private static WorkerReport older(WorkerReport all) {
    return new WorkerReport(
        all.worker(),
        all.life(),
        all.number(),
        all.rack(),
        all.slots(),
        all.attempts(),
        JobFormat.PIPELINES,
        all.current(),
        all.busy(),
        all.declined(),
        all.full(),
        all.evicted(),
        all.cold(),
        all.noSandbox());
  }
}
