package dev.troupe.mapreduce.worker;

import dev.troupe.mapreduce.TaskLog;
import dev.troupe.mapreduce.TaskLogs;
import dev.troupe.mapreduce.protocol.MapReduceActors;
import dev.troupe.mapreduce.protocol.MapReduceMessage.ListLogs;
import dev.troupe.mapreduce.protocol.MapReduceMessage.LogList;
import dev.troupe.mapreduce.protocol.MapReduceMessage.LogPiece;
import dev.troupe.mapreduce.protocol.MapReduceMessage.ReadLog;
import dev.troupe.mapreduce.protocol.MapReduceMessage.Refused;
import dev.troupe.mapreduce.protocol.MapReduceMessage.ToClient;
import dev.troupe.mapreduce.protocol.MapReduceMessage.ToLogs;
import dev.troupe.mapreduce.storage.LocalDisk;
import dev.troupe.net.Address;
import dev.troupe.net.Network;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Executor;
import org.apache.commons.io.function.IOSupplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/** Gives the task logs of this node to clients, and deletes the old ones. */
public final class TaskLogServer extends AbstractBehavior<TaskLogServer.Command> {

  /** What it is told. */
  public sealed interface Command {}

  private record Asked(ToLogs request) implements Command {}

  private record Read(Address replyTo, ToClient answer) implements Command {}

  private enum Trim implements Command {
    INSTANCE
  }

  private static final Duration TRIM_INTERVAL = Duration.ofMinutes(10);

  /** So that a listing fits into one message. */
  private static final int MAX_LISTED = 4_000;

  /** Further requests are dropped, and come again. */
  private static final int MAX_READS = 8;

  private final TaskLogFolder folder;
  private final Network network;
  private final LocalDisk disk;
  private final String node;
  private int reading;

  private TaskLogServer(
      ActorContext<Command> context, TaskLogFolder folder, Network network, Executor io) {
    super(context);
    this.folder = folder;
    this.network = network;
    this.disk = new LocalDisk(io);
    this.node =
        network
            .register(
                MapReduceActors.LOGS,
                ToLogs.class,
                context.messageAdapter(ToLogs.class, Asked::new))
            .node();
  }

  /** Makes the actor; {@code io} runs what blocks on the disk. */
  public static Behavior<Command> create(TaskLogFolder folder, Network network, Executor io) {
    Duration interval = Collections.min(List.of(TRIM_INTERVAL, folder.limits().age()));
    return Behaviors.withTimers(
        timers -> {
          timers.startTimerWithFixedDelay(Trim.INSTANCE, Trim.INSTANCE, Duration.ZERO, interval);
          return Behaviors.setup(context -> new TaskLogServer(context, folder, network, io));
        });
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Asked.class, asked -> onAsked(asked.request()))
        .onMessage(Read.class, this::onRead)
        .onMessageEquals(Trim.INSTANCE, this::onTrim)
        .build();
  }

  private Behavior<Command> onAsked(ToLogs request) {
    if (request instanceof ListLogs list) {
      answer(list.replyTo(), list.id(), () -> list(list));
    } else if (request instanceof ReadLog read) {
      answer(read.replyTo(), read.id(), () -> read(read));
    }
    return this;
  }

  private void answer(Address replyTo, long id, IOSupplier<ToClient> work) {
    if (reading < MAX_READS) {
      reading++;
      getContext()
          .pipeToSelf(
              disk.get(work),
              (answer, failure) ->
                  new Read(
                      replyTo,
                      failure == null
                          ? answer
                          : new Refused(id, false, node + " cannot read its logs: " + failure)));
    }
  }

  private LogList list(ListLogs request) {
    List<TaskLog> all = folder.list(node, request.job(), request.task());
    int count = Math.min(all.size(), MAX_LISTED);
    return new LogList(request.id(), List.copyOf(all.subList(0, count)), all.size() - count);
  }

  private LogPiece read(ReadLog request) throws IOException {
    int max = Math.min(request.most(), TaskLogs.PIECE);
    return new LogPiece(request.id(), folder.read(request.attempt(), request.offset(), max));
  }

  private Behavior<Command> onRead(Read read) {
    reading--;
    network.send(read.replyTo(), read.answer());
    return this;
  }

  private Behavior<Command> onTrim() {
    disk.run(folder::trim);
    return this;
  }
}
