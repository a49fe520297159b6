package dev.troupe.replicated;

import dev.troupe.journal.JournalException;
import dev.troupe.raft.CallFailure;
import dev.troupe.raft.RaftClock;
import dev.troupe.replicated.protocol.GroupMessage;
import dev.troupe.replicated.protocol.GroupMessage.BeginBlob;
import dev.troupe.replicated.protocol.GroupMessage.Blob;
import dev.troupe.replicated.protocol.GroupMessage.Done;
import dev.troupe.replicated.protocol.GroupMessage.DropBlob;
import dev.troupe.replicated.protocol.GroupMessage.Part;
import dev.troupe.replicated.protocol.GroupMessage.PutPart;
import dev.troupe.replicated.protocol.GroupMessage.Query;
import dev.troupe.replicated.protocol.GroupMessage.ReadPart;
import dev.troupe.replicated.protocol.GroupMessage.Refused;
import dev.troupe.replicated.protocol.GroupMessage.RunBlob;
import dev.troupe.replicated.protocol.Parts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorSystem;

/** Asks the group, again and again until it answers or the time is over. Any thread may call. */
final class GroupCalls {
  private static final String DISPATCHER = "troupe.replicated.dispatcher";
  private static final Duration PAUSE = Duration.ofMillis(50);
  private static final int MAX_DOUBLINGS = 4;

  private final ActorSystem<?> system;
  private final ReplicatedSettings settings;
  private final RaftClock clock;
  private final GroupAccess access;
  private final GroupCommit writes;

  /** The group has been silent for the whole operation timeout, and ever since. */
  private volatile boolean outage;

  GroupCalls(ActorSystem<?> system, GroupSetup setup, GroupAccess access) {
    this.system = system;
    this.settings = setup.settings();
    this.clock = setup.clock();
    this.access = access;
    this.writes =
        new GroupCommit(
            access,
            clock,
            system.classicSystem().dispatchers().lookup(DISPATCHER),
            settings.partBytes());
  }

  /** The answer, which may be a refusal; or {@link GroupUnavailableException}. */
  CompletionStage<GroupMessage> ask(GroupMessage request, Duration limit) {
    return send(
        (bytes, nanos, then) -> access.ask(request instanceof Query, bytes, nanos, then),
        Wire.bytes(request),
        limit);
  }

  /** An answer of this type; a refusal is a {@link JournalException}. */
  <T> CompletionStage<T> expect(Class<T> type, GroupMessage request) {
    // During an outage recoveries fail soon: they hold the permits that a restarting member needs.
    boolean brief = outage && request instanceof Query;
    return ask(request, brief ? settings.checkInterval() : settings.operationTimeout())
        .thenApply(reply -> type.cast(granted(reply)));
  }

  /** Carries out a command of any size. */
  CompletionStage<Void> run(GroupMessage command) {
    return call(command).thenAccept(done -> {});
  }

  /** The same, with its answer. */
  CompletionStage<GroupMessage> call(GroupMessage command) {
    byte[] bytes = Wire.bytes(command);
    if (bytes.length <= settings.partBytes()) {
      return send(writes::ask, bytes, settings.operationTimeout()).thenApply(GroupCalls::granted);
    }
    return upload(bytes)
        .thenCompose(
            blob ->
                call(new RunBlob(blob)).whenComplete((done, failure) -> run(new DropBlob(blob))));
  }

  /** One part at a time, so that the small writes of others pass between them. */
  CompletionStage<Blob> upload(byte[] bytes) {
    Parts parts = new Parts(bytes, settings.partBytes());
    CompletionStage<Blob> sent = expect(Blob.class, new BeginBlob(parts.count(), parts.get(0)));
    for (int i = 1; i < parts.count(); i++) {
      int part = i;
      sent =
          sent.thenCompose(
              blob ->
                  expect(Done.class, new PutPart(blob.number(), part, parts.get(part)))
                      .thenApply(done -> blob));
    }
    return sent;
  }

  CompletionStage<List<byte[]>> download(Blob blob) {
    List<byte[]> parts = new ArrayList<>();
    CompletionStage<Void> read = CompletableFuture.completedFuture(null);
    for (int i = 0; i < blob.parts(); i++) {
      ReadPart next = new ReadPart(blob.number(), i);
      read =
          read.thenCompose(before -> expect(Part.class, next))
              .thenAccept(part -> parts.add(part.bytes()));
    }
    return read.thenApply(done -> parts);
  }

  private static GroupMessage granted(GroupMessage reply) {
    if (reply instanceof Refused refused) {
      throw refused.fenced()
          ? new WriterFencedException(refused.why())
          : new JournalException(refused.why());
    }
    return reply;
  }

  private CompletionStage<GroupMessage> send(Attempt attempt, byte[] request, Duration limit) {
    Asking asking = new Asking(attempt, request, limit);
    asking.run();
    return asking.reply.thenApply(bytes -> Wire.read(GroupMessage.class, bytes));
  }

  private interface Attempt {
    void make(byte[] request, long nanos, Consumer<GroupAccess.Outcome> onOutcome);
  }

  private final class Asking implements Runnable {
    private final CompletableFuture<byte[]> reply = new CompletableFuture<>();
    private final long began = clock.monotonicNanos();
    private final Attempt attempt;
    private final byte[] request;
    private final Duration limit;
    private int timesBusy;

    Asking(Attempt attempt, byte[] request, Duration limit) {
      this.attempt = attempt;
      this.request = request;
      this.limit = limit;
    }

    private long nanosLeft() {
      return limit.toNanos() - (clock.monotonicNanos() - began);
    }

    @Override
    public void run() {
      attempt.make(request, Math.max(1, nanosLeft()), this::onOutcome);
    }

    /** Only a busy group is asked ever more seldom: the end of an election must be seen soon. */
    private Duration pauseAfter(CallFailure why) {
      if (why != CallFailure.BUSY) {
        timesBusy = 0;
        return PAUSE;
      }
      long nanos = PAUSE.toNanos() << Math.min(timesBusy++, MAX_DOUBLINGS);
      return Duration.ofNanos(Math.max(PAUSE.toNanos(), Math.min(nanos, nanosLeft() / 2)));
    }

    private void onOutcome(GroupAccess.Outcome outcome) {
      CallFailure why = outcome.failure();
      if (why == null) {
        outage = false;
        reply.complete(outcome.reply());
      } else if (why == CallFailure.TOO_LARGE || why == CallFailure.QUERY_FAILED) {
        reply.completeExceptionally(
            new JournalException(
                "the group " + settings.group() + " says " + why + "; see its leader's log"));
      } else if (nanosLeft() > PAUSE.toNanos()) {
        system.scheduler().scheduleOnce(pauseAfter(why), this, system.executionContext());
      } else {
        if (limit.compareTo(settings.operationTimeout()) >= 0) {
          outage = true;
        }
        reply.completeExceptionally(
            new GroupUnavailableException(
                "no majority of the group %s has answered within %s ms (%s)"
                    .formatted(settings.group(), limit.toMillis(), why)));
      }
    }
  }
}
