package dev.troupe.tx;

import dev.troupe.tx.TxEvent.CommittedAlone;
import dev.troupe.tx.TxEvent.Finished;
import dev.troupe.tx.TxEvent.Forgotten;
import dev.troupe.tx.TxEvent.Prepared;
import dev.troupe.tx.TxException.Reason;
import dev.troupe.tx.TxMessage.Abort;
import dev.troupe.tx.TxMessage.Ack;
import dev.troupe.tx.TxMessage.Answer;
import dev.troupe.tx.TxMessage.Branch;
import dev.troupe.tx.TxMessage.Cancel;
import dev.troupe.tx.TxMessage.Commit;
import dev.troupe.tx.TxMessage.CommitAlone;
import dev.troupe.tx.TxMessage.Done;
import dev.troupe.tx.TxMessage.Inquire;
import dev.troupe.tx.TxMessage.ListUnfinished;
import dev.troupe.tx.TxMessage.Listed;
import dev.troupe.tx.TxMessage.Lock;
import dev.troupe.tx.TxMessage.No;
import dev.troupe.tx.TxMessage.Prepare;
import dev.troupe.tx.TxMessage.Read;
import dev.troupe.tx.TxMessage.ReadAt;
import dev.troupe.tx.TxMessage.Refused;
import dev.troupe.tx.TxMessage.Request;
import dev.troupe.tx.TxMessage.Resolve;
import dev.troupe.tx.TxMessage.Write;
import dev.troupe.tx.TxMessage.Yes;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A table of keys and values that takes part in transactions (§12.3, §12.4).
 *
 * <pre>
 * Working -Prepare-&gt; Prepared (in doubt) -Commit or Abort-&gt; Finished
 *    '-a conflict, its time limit, a crash-&gt; aborted, of which nothing is written
 * </pre>
 */
public final class Participant {
  private static final Logger LOG = LoggerFactory.getLogger(Participant.class);

  private final SiteLog<ParticipantState> log;
  private final Site self;
  private final Site coordinator;
  private final ConcurrencyControl control;

  private Participant(SiteLog<ParticipantState> log, Site self) {
    this.log = log;
    this.self = self;
    this.coordinator = log.setup.coordinator();
    this.control = new ConcurrencyControl(log, self);
  }

  /** To be spawned once, or given to {@link ReplicatedSite}. */
  public static Behavior<SiteCommand> create(TxSetup setup, Site self) {
    return SiteActor.create(
        setup, self, ParticipantState.EMPTY, log -> new Participant(log, self).role());
  }

  private SiteActor.Role role() {
    return new SiteActor.Role(this::on, this::tick, () -> {});
  }

  private void on(TxMessage message) {
    if (message instanceof Request request) {
      onRequest(request);
    } else if (message instanceof Prepare prepare) {
      log.send(coordinator, vote(prepare));
    } else if (message instanceof Commit commit) {
      onDecision(commit.id(), true);
      log.send(coordinator, new Ack(commit.id(), self.name(), false)); // also if long forgotten
    } else if (message instanceof Abort abort) {
      onDecision(abort.id(), false);
    } else if (message instanceof Cancel cancel) {
      control.abort(cancel.id(), new Refused(Reason.CONFLICT, cancel.why()));
    }
    control.wake();
  }

  private void onRequest(Request request) {
    if (request instanceof Read read) {
      control.read(read);
    } else if (request instanceof Lock lock) {
      control.lock(lock);
    } else if (request instanceof ReadAt read) {
      control.readAt(read);
    } else if (request instanceof CommitAlone alone) {
      log.reply(request.caller(), commitAlone(alone));
    } else if (request instanceof ListUnfinished) {
      log.reply(
          request.caller(),
          new Listed(
              log.state().prepared().values().stream().map(this::describe).toList(), List.of()));
    } else if (request instanceof Resolve resolve && resolve.how() != Resolution.FORGET) {
      log.reply(request.caller(), resolve(resolve.id(), resolve.how() == Resolution.COMMIT));
    } else {
      log.reply(
          request.caller(),
          new Refused(Reason.REFUSED, self.name() + " is a participant, not the coordinator"));
    }
  }

  private TxMessage vote(Prepare ask) {
    TxId id = ask.id();
    List<Write> writes = ask.branch().writes();
    if (!log.state().prepared().containsKey(id)) {
      Optional<List<KeyRange>> reads = control.validate(id, ask.branch().ticket());
      if (reads.isEmpty()) {
        return new No(id, self.name(), control.whyEnded(id));
      }
      if (writes.isEmpty()) {
        control.release(id); // the transaction takes no more locks anywhere
      } else {
        log.record(
            new Prepared(id, ask.timestamp(), writes, reads.get(), log.setup.clock().wallMillis()));
      }
    }
    return new Yes(id, self.name(), writes.isEmpty(), XaSession.NO_RECEIPT);
  }

  private Answer commitAlone(CommitAlone ask) {
    Branch branch = ask.branch();
    if (control.validate(ask.id(), branch.ticket()).isEmpty()) {
      return log.state().recent().outcome(ask.id(), branch.ticket(), control.whyEnded(ask.id()));
    }
    if (!branch.writes().isEmpty()) {
      control.beforeWriting(branch.writes(), ask.timestamp());
      log.record(new CommittedAlone(ask.id(), ask.timestamp(), branch.writes()));
    }
    control.release(ask.id());
    return new Done();
  }

  private void onDecision(TxId id, boolean commit) {
    Boolean guess = log.state().heuristics().get(id);
    if (guess != null) {
      log.record(new Forgotten(id));
      if (guess != commit) {
        LOG.error(
            "{} is not atomic: the coordinator says {}, and an operator has done the opposite at {}",
            id,
            commit ? "commit" : "abort",
            self.name());
      }
    }
    finish(new Finished(id, commit, false));
    control.abort(id, Ended.IN_ORDER);
  }

  private void finish(Finished end) {
    Prepared vote = log.state().prepared().get(end.id());
    if (vote != null) {
      if (end.committed()) {
        control.beforeWriting(vote.writes(), vote.timestamp());
      }
      log.record(end);
      control.release(end.id());
    }
  }

  private Answer resolve(TxId id, boolean commit) {
    finish(new Finished(id, commit, true));
    return Objects.equals(log.state().heuristics().get(id), commit)
        ? new Done()
        : new Refused(Reason.REFUSED, id + " is not in doubt at " + self.name());
  }

  private Unfinished describe(Prepared vote) {
    return new Unfinished(vote.id(), false, vote.sinceMillis(), List.of(coordinator.name()));
  }

  /** After its Yes a participant has no time limit: it blocks until the coordinator answers. */
  private void tick() {
    control.tick();
    Stream.concat(
            log.state().prepared().keySet().stream(), log.state().heuristics().keySet().stream())
        .forEach(id -> log.send(coordinator, new Inquire(id, self)));
  }
}
