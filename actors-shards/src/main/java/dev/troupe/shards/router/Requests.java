package dev.troupe.shards.router;

import dev.troupe.raft.Call;
import dev.troupe.raft.SessionOpened;
import dev.troupe.raft.kv.KvFootprint;
import dev.troupe.raft.kv.migration.Revision;
import dev.troupe.shards.ShardSetup;
import dev.troupe.shards.protocol.Operation;
import dev.troupe.shards.protocol.Operation.InSession;
import dev.troupe.shards.protocol.RowKey;
import dev.troupe.shards.router.Job.Request;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

/** Makes operations of calls. A call has only its session's number, so the names are kept here. */
final class Requests {
  /** Above the numbers of a plain store's sessions, and exact as a double. */
  private static final long MIN_ID = 1L << 48;

  private static final long MAX_ID = 1L << 53;
  private static final RowKey UNKNOWN = new RowKey(true, new byte[0]);

  private final ShardSetup setup;
  private final Map<Long, RowKey> names = new LinkedHashMap<>(16, 0.75f, true);

  Requests(ShardSetup setup) {
    this.setup = setup;
  }

  Request of(Call call) {
    long left = call.timeLeft(setup.settings().requestTimeout().toNanos());
    Operation operation =
        call.kind() == Call.Kind.OPEN_SESSION ? opening(call.payload()) : command(call);
    return new Request(
        call,
        operation,
        KvFootprint.of(operation.command()),
        setup.clock().monotonicNanos() + left);
  }

  /** The payload is as {@link Call#sessionName} makes it. */
  private Operation opening(byte[] payload) {
    boolean resumeOnly = payload.length == 0 || payload[0] == 1;
    RowKey name =
        new RowKey(true, Arrays.copyOfRange(payload, Math.min(1, payload.length), payload.length));
    long id = resumeOnly ? Call.NO_SESSION : setup.random().nextLong(MIN_ID, MAX_ID);
    return new Operation(new byte[0], new InSession(name, id, 0, 0, sessionMillis()));
  }

  private Operation command(Call call) {
    byte[] command = call.payload();
    if (command.length < 2 || !Revision.HIDES_DUE_KEYS.isIn(command[1])) {
      command = Arrays.copyOf(command, Math.max(2, command.length));
      Revision.HIDES_DUE_KEYS.mark(command);
    }
    if (call.session() == Call.NO_SESSION) {
      return new Operation(command, null);
    }
    RowKey name = names.getOrDefault(call.session(), UNKNOWN);
    return new Operation(
        command,
        new InSession(name, call.session(), call.sequence(), call.acknowledged(), sessionMillis()));
  }

  private long sessionMillis() {
    return setup.settings().raft().sessions().timeout().toMillis();
  }

  void answered(Request request, byte[] reply) {
    if (request.operation().opensSession()) {
      names.put(SessionOpened.fromBytes(reply).session(), request.operation().session().name());
      if (names.size() > setup.settings().raft().sessions().maxSessions()) {
        names.remove(names.keySet().iterator().next());
      }
    }
  }
}
