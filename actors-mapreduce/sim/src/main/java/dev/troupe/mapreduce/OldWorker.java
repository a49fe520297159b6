package dev.troupe.mapreduce;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.mapreduce.MapReduceMessage.FetchOutputs;
import dev.troupe.mapreduce.MapReduceMessage.OutputBatch;
import dev.troupe.mapreduce.MapReduceMessage.OutputsAt;
import dev.troupe.mapreduce.MapReduceMessage.RunMap;
import dev.troupe.mapreduce.MapReduceMessage.RunReduce;
import dev.troupe.mapreduce.MapReduceMessage.WorkerReport;
import dev.troupe.mapreduce.task.JobFormat;
import dev.troupe.net.Address;
import dev.troupe.net.Network;
import org.apache.pekko.actor.typed.ActorRef;

/** The network of a worker that is to look like one of fd3f04f6: its reports say no more. */
record OldWorker(Network network) implements Network {

  /** Whether that release could read the message, and would do the right thing. */
  static boolean understands(KryoMessage message) {
    if (message instanceof RunMap map) {
      return map.format() == 0 && !JobFormat.needsCurrent(map.spec());
    }
    if (message instanceof RunReduce reduce) {
      return reduce.format() == 0 && !JobFormat.needsCurrent(reduce.spec());
    }
    return !(message instanceof OutputsAt
        || message instanceof FetchOutputs
        || message instanceof OutputBatch);
  }

  @Override
  public <M> Address register(String actor, Class<M> type, ActorRef<? super M> receiver) {
    return network.register(actor, type, receiver);
  }

  @Override
  public void unregister(String actor) {
    network.unregister(actor);
  }

  @Override
  public void send(Address to, KryoMessage message) {
    network.send(
        to,
        message instanceof WorkerReport all
            ? new WorkerReport(
                all.worker(), all.life(), all.number(), all.rack(), all.slots(), all.attempts())
            : message);
  }
}
