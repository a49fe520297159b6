package dev.troupe.shards.group;

import dev.troupe.raft.StateMachine;
import dev.troupe.raft.kv.KvCommand;
import dev.troupe.raft.kv.KvOp;
import dev.troupe.raft.kv.KvStateMachine;
import dev.troupe.raft.kv.KvUsage;
import dev.troupe.raft.kv.events.FeedPage;
import dev.troupe.raft.kv.migration.Revision;
import dev.troupe.shards.Shards;
import dev.troupe.shards.Wire;
import dev.troupe.shards.group.GroupState.Saved;
import dev.troupe.shards.protocol.Operation;
import dev.troupe.shards.protocol.ShardMessage;
import dev.troupe.shards.protocol.ShardMessage.Abort;
import dev.troupe.shards.protocol.ShardMessage.Commit;
import dev.troupe.shards.protocol.ShardMessage.Decide;
import dev.troupe.shards.protocol.ShardMessage.DecideTried;
import dev.troupe.shards.protocol.ShardMessage.Done;
import dev.troupe.shards.protocol.ShardMessage.Forget;
import dev.troupe.shards.protocol.ShardMessage.Found;
import dev.troupe.shards.protocol.ShardMessage.GetScript;
import dev.troupe.shards.protocol.ShardMessage.GetVote;
import dev.troupe.shards.protocol.ShardMessage.Inquire;
import dev.troupe.shards.protocol.ShardMessage.ListUnfinished;
import dev.troupe.shards.protocol.ShardMessage.Locked;
import dev.troupe.shards.protocol.ShardMessage.OfTransfer;
import dev.troupe.shards.protocol.ShardMessage.Prepare;
import dev.troupe.shards.protocol.ShardMessage.Probe;
import dev.troupe.shards.protocol.ShardMessage.Query;
import dev.troupe.shards.protocol.ShardMessage.Read;
import dev.troupe.shards.protocol.ShardMessage.ReadRows;
import dev.troupe.shards.protocol.ShardMessage.Rejected;
import dev.troupe.shards.protocol.ShardMessage.Script;
import dev.troupe.shards.protocol.ShardMessage.Survey;
import dev.troupe.shards.protocol.ShardMessage.Trial;
import dev.troupe.shards.protocol.ShardMessage.Work;
import dev.troupe.shards.protocol.ShardMessage.Write;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The state machine of one group of the store. Until its log has {@link Found}, the first group is
 * a plain {@link KvStateMachine}, with that one's commands and snapshots.
 */
public final class ShardMachine implements StateMachine {
  /** The reply to each plain command from then on. It has two lines, so no script can return it. */
  public static final byte[] NOW_SHARDED =
      "!32\r\nthe store has several groups now\r\n".getBytes(StandardCharsets.US_ASCII);

  private static final byte[] LOCKED = Wire.bytes(new Locked());

  /** A snapshot of a plain store begins with 0. */
  private static final int SHARDED_FORMAT = 0xf1;

  private final String group;
  private final KvStateMachine keys;
  private final KvStateMachine sessions;
  private final Consumer<Map<String, String>> onFounded;
  private GroupState state; // null while the store is plain
  private byte[] previewed; // by mayTakeLong, which spares its next decoding
  private ShardMessage preview;

  /** {@code onFounded} is told the founders of the controller's group; it must not block. */
  public ShardMachine(
      String group, KvUsage ofKeys, KvUsage ofSessions, Consumer<Map<String, String>> onFounded) {
    this.group = group;
    this.keys = new KvStateMachine(ofKeys);
    this.sessions = new KvStateMachine(ofSessions);
    this.onFounded = onFounded;
    if (!group.equals(Shards.FIRST_GROUP)) {
      become(Saved.first(group, Map.of(), 0));
    }
  }

  private void become(Saved saved) {
    state = new GroupState(group, keys, sessions, saved);
    if (group.equals(Shards.FIRST_GROUP)) {
      onFounded.accept(state.founders);
    }
  }

  @Override
  public byte[] apply(long index, long timeMillis, byte[] command) {
    if (!Wire.isMessage(command)) {
      return state == null ? keys.apply(index, timeMillis, command) : NOW_SHARDED;
    }
    advanceTime(timeMillis);
    ShardMessage request = decoded(command);
    if (state == null && request instanceof Found found) {
      become(Saved.first(group, found.members(), index));
      state.rows.touchAbsentKeys();
    }
    return Wire.bytes(state == null ? plain() : run(request, timeMillis));
  }

  private static Rejected plain() {
    return new Rejected("the store is one group: let another one join first");
  }

  private ShardMessage run(ShardMessage request, long now) {
    if (request instanceof Write write) {
      return ServeRules.write(state, write.work(), now);
    } else if (request instanceof Prepare prepare) {
      return CommitRules.prepare(state, prepare, now);
    } else if (request instanceof Decide decide) {
      return CommitRules.decide(state, decide, List.of(), now);
    } else if (request instanceof Trial trial) {
      return TrialRules.vote(state, trial, now);
    } else if (request instanceof DecideTried tried) {
      return CommitRules.decide(state, tried.decide(), tried.effects(), now);
    } else if (request instanceof Commit commit) {
      return CommitRules.commit(state, commit.id(), commit.changes());
    } else if (request instanceof Abort abort) {
      return CommitRules.abort(state, abort.id());
    } else if (request instanceof Forget forget) {
      state.committed.remove(forget.id());
      return new Done();
    } else if (request instanceof Inquire inquire) {
      return CommitRules.inquire(state, inquire.id());
    } else if (request instanceof OfTransfer step) {
      return state.shards.step(step);
    } else if (request instanceof Read || request instanceof ReadRows) {
      return answer(request, now); // a large query comes through the log
    }
    return request instanceof Found ? new Found(state.founders) : new Rejected("no such command");
  }

  @Override
  public byte[] query(byte[] query) {
    return query(query, 0);
  }

  @Override
  public byte[] query(byte[] query, long timeMillis) {
    if (!Wire.isMessage(query)) {
      return state == null || FeedPage.isQuery(query) ? keys.query(query, timeMillis) : NOW_SHARDED;
    }
    return Wire.bytes(state == null ? plain() : answer(decoded(query), timeMillis));
  }

  private ShardMessage answer(ShardMessage query, long now) {
    if (query instanceof Read read) {
      return ServeRules.read(state, read.work(), now);
    } else if (query instanceof ReadRows read) {
      return ServeRules.readRows(state, read.scope(), now);
    } else if (query instanceof GetVote get) {
      return CommitRules.vote(state, get, now);
    } else if (query instanceof Probe probe) {
      return state.shards.refusal(Shards.bit(probe.shard())).orElseGet(Done::new);
    } else if (query instanceof Survey survey) {
      return ServeRules.survey(state, survey, now).get();
    } else if (query instanceof GetScript get) {
      return new Script(state.rows.keys.script(get.digest()));
    } else if (query instanceof ListUnfinished list) {
      return CommitRules.unfinished(state, list.overdueOnly() ? now : Long.MAX_VALUE);
    }
    return query instanceof Query && query instanceof OfTransfer read
        ? state.shards.step(read)
        : new Rejected("no such query");
  }

  /** So a transaction has its vote as soon as it has its locks, and need not ask all the time. */
  @Override
  public boolean holdsBack(byte[] query, byte[] answer, long timeMillis) {
    if (!Wire.isMessage(query)) {
      return keys.holdsBack(query, answer, timeMillis);
    }
    return Arrays.equals(answer, LOCKED)
        && Wire.message(query) instanceof GetVote get
        && !state.locks.isOverdue(get.id(), timeMillis);
  }

  @Override
  public boolean awaitsExpiry(byte[] query, long timeMillis) {
    if (!Wire.isMessage(query)) {
      return keys.awaitsExpiry(query, timeMillis);
    }
    return commandsOf(Wire.message(query)).anyMatch(one -> keys.awaitsExpiry(one, timeMillis));
  }

  private static Stream<byte[]> commandsOf(ShardMessage query) {
    if (query instanceof Read read) {
      return read.work().operations().stream().map(Operation::command);
    } else if (query instanceof ReadRows read) {
      return read.scope().keys().stream()
          .map(
              key ->
                  KvCommand.encode(KvOp.WATCH, Revision.HIDES_DUE_KEYS.flag(), 0, 0, key.bytes()));
    }
    return query instanceof Survey survey ? Stream.of(survey.command()) : Stream.empty();
  }

  @Override
  public boolean hasHugeReplies() {
    return true;
  }

  @Override
  public boolean mayTakeLong(byte[] command) {
    if (!Wire.isMessage(command)) {
      return keys.mayTakeLong(command);
    }
    preview = Wire.message(command);
    previewed = command;
    if (preview instanceof Write write) {
      return mayTakeLong(write.work());
    } else if (preview instanceof Read read) {
      return mayTakeLong(read.work());
    } else if (preview instanceof Decide decide) {
      return mayTakeLong(decide.work());
    }
    return preview instanceof Trial
        || preview instanceof DecideTried
        || (preview instanceof Commit commit && !commit.changes().commands().isEmpty());
  }

  private boolean mayTakeLong(Work work) {
    return work.operations().stream().map(Operation::command).anyMatch(keys::mayTakeLong);
  }

  @SuppressWarnings("ReferenceEquality") // a command's bytes never change
  private ShardMessage decoded(byte[] command) {
    ShardMessage message = command == previewed ? preview : Wire.message(command);
    previewed = null;
    preview = null;
    return message;
  }

  @Override
  public boolean isSlow(byte[] query) {
    return state == null ? keys.isSlow(query) : Wire.isSlow(query);
  }

  @Override
  public Supplier<byte[]> slowQuery(byte[] query, long timeMillis) {
    if (state == null) {
      return keys.slowQuery(query, timeMillis);
    } else if (!Wire.isMessage(query)) {
      return () -> NOW_SHARDED;
    }
    Supplier<ShardMessage> answer =
        ServeRules.survey(state, Wire.read(Survey.class, query), timeMillis);
    return () -> Wire.bytes(answer.get());
  }

  @Override
  public void prefetch(List<byte[]> next) {
    if (state == null) {
      keys.prefetch(next);
    }
  }

  @Override
  public void advanceTime(long timeMillis) {
    keys.advanceTime(timeMillis);
    sessions.advanceTime(timeMillis);
  }

  @Override
  public long nextDeadline() {
    return Math.min(keys.nextDeadline(), sessions.nextDeadline());
  }

  @Override
  public Capture capture() {
    Capture ofKeys = keys.capture();
    if (state == null) {
      return ofKeys;
    }
    Capture ofSessions = sessions.capture();
    Saved saved = state.saved();
    return out -> {
      out.write(SHARDED_FORMAT);
      ofKeys.writeTo(out);
      ofSessions.writeTo(out);
      out.write(Wire.bytes(saved));
    };
  }

  @Override
  public void restore(InputStream stream) throws IOException {
    PushbackInputStream in = new PushbackInputStream(stream);
    int format = in.read();
    if (format == SHARDED_FORMAT) {
      keys.restore(in);
      sessions.restore(in);
      become(Wire.read(Saved.class, in.readAllBytes()));
    } else {
      in.unread(format);
      keys.restore(in);
    }
  }
}
