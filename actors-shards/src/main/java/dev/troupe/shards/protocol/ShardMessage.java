package dev.troupe.shards.protocol;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.raft.CallFailure;
import dev.troupe.raft.kv.KvRow;
import dev.troupe.shards.InDoubt;
import dev.troupe.shards.Placement;
import dev.troupe.shards.Placement.Place;
import dev.troupe.shards.Placement.Transfer;
import dev.troupe.shards.ShardConfiguration;
import dev.troupe.shards.TransactionId;
import dev.troupe.shards.protocol.Operation.Result;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What the groups are asked, and what they answer. A request that is given up may still come late.
 */
public sealed interface ShardMessage extends KryoMessage {

  /** Changes nothing, and is not in the log. */
  sealed interface Query extends ShardMessage {}

  record Done() implements ShardMessage {}

  record Rejected(String why) implements ShardMessage {}

  /** In place of an answer; never leaves its node. */
  record Unanswered(CallFailure why) implements ShardMessage {}

  // ---- the controller (lab 4A)

  /** Tells the first group who founds the controller's; answered by the first such request. */
  record Found(Map<String, String> members) implements ShardMessage {}

  record Join(List<String> groups, Map<String, String> members) implements ShardMessage {}

  record Leave(List<String> groups) implements ShardMessage {}

  record Move(int shard, String group) implements ShardMessage {}

  record Rebalance() implements ShardMessage {}

  /** The latest configuration if none has this number. */
  record GetConfiguration(int number) implements Query {}

  record Configured(ShardConfiguration configuration) implements ShardMessage {}

  record GetPlacement() implements Query {}

  record Placed(Placement placement) implements ShardMessage {}

  // ---- the members of groups, at the controller

  /** Answered by {@link Hosted}. None may be sent before all voters know them. */
  sealed interface OfHosting extends ShardMessage {}

  record Spread(int copies, Map<String, String> voters) implements OfHosting {}

  /** From the controller's leader, whenever it hears the nodes otherwise than they are recorded. */
  record Observed(Map<String, Hosting.Node> nodes) implements OfHosting {}

  record Retire(String node, boolean leaves) implements OfHosting {}

  /** From a group's leader, before it changes its voters. */
  record TakeOrder(String group, long term) implements OfHosting {}

  /** That leader has committed the voters of the order, at this index or before. */
  record Carried(String group, long order, long term, long index) implements OfHosting {}

  record GetHosting() implements Query {}

  record Hosted(Hosting hosting) implements ShardMessage {}

  // ---- a transfer (lab 4B), in the order of its steps

  /** A step of a transfer, for one of its two groups. */
  sealed interface OfTransfer extends ShardMessage {
    Transfer transfer();
  }

  record Expect(Transfer transfer) implements OfTransfer {}

  record Freeze(Transfer transfer) implements OfTransfer {}

  record ReadPage(Transfer transfer, boolean sessions, long cursor) implements OfTransfer, Query {}

  /**
   * {@code version} is above all that the shard's keys have had. The elements of the {@code
   * unfinished} collections follow.
   */
  @Growing
  record Page(List<Row> rows, long next, long version, List<RowKey> unfinished, int keyEvents)
      implements ShardMessage {}

  record Install(Transfer transfer, Page page) implements OfTransfer {}

  record ReadElements(Transfer transfer, RowKey key, int from) implements OfTransfer, Query {}

  /** The fragment is null if the key has expired, and {@code next} is 0 at the end. */
  record Elements(RowKey key, byte[] fragment, int next) implements ShardMessage {}

  record InstallElements(Transfer transfer, Elements elements) implements OfTransfer {}

  record Activate(Transfer transfer) implements OfTransfer {}

  record Delete(Transfer transfer) implements OfTransfer {}

  /** For the controller. */
  record Transferred(Transfer transfer) implements ShardMessage {}

  /** The new group has had the whole shard already. */
  record Passed() implements ShardMessage {}

  // ---- operations within one group

  record Row(RowKey key, KvRow row) implements KryoMessage {}

  /** With {@code scriptsSought} a script that this group lacks is in no other either. */
  record Work(List<Operation> operations, boolean scriptsSought) implements KryoMessage {}

  record Write(Work work) implements ShardMessage {}

  record Read(Work work) implements Query {}

  /** The first operations are executed, perhaps not all; {@code changes} are for other groups. */
  record Executed(List<Result> results, Map<String, Changes> changes) implements ShardMessage {}

  record WrongGroup(int shard, Place place) implements ShardMessage {}

  /** A transaction is in the way. One that has asked keeps its place in the queue. */
  record Locked() implements ShardMessage {}

  record ScriptsMissing() implements ShardMessage {}

  record GetScript(byte[] digest) implements Query {}

  /** The source is null if the group lacks it. */
  record Script(byte[] source) implements ShardMessage {}

  // ---- reads over several groups

  /** Keys of which the value is needed, other keys, and whole shards. */
  record Scope(List<RowKey> values, List<RowKey> names, long wholeShards) implements KryoMessage {
    public List<RowKey> keys() {
      return Stream.concat(values.stream(), names.stream()).toList();
    }
  }

  record ReadRows(Scope scope) implements Query {}

  record Rows(List<Row> rows, long timeMillis) implements ShardMessage {}

  /** Does the group serve this shard? */
  record Probe(int shard) implements Query {}

  /** A command about all keys that the group has of these shards. */
  record Survey(byte[] command, long shards) implements Query {}

  /** {@code oldestLock} is the group's version when its oldest transaction came. */
  record Surveyed(byte[] reply, long shards, long version, long oldestLock)
      implements ShardMessage {}

  // ---- two-phase commit

  /**
   * Locks the scope; {@link Rows} is the vote Yes.
   *
   * @param patienceMillis after so long the group asks the coordinator
   * @param room the most bytes that the rows may have
   */
  record Prepare(TransactionId id, String coordinator, Scope scope, long patienceMillis, int room)
      implements ShardMessage {}

  /**
   * The coordinator locks its own keys, executes the work on them and on the rows of the votes, and
   * commits, all in one entry.
   */
  record Decide(Prepare own, Map<String, Rows> votes, Work work) implements ShardMessage {}

  /** The answer that a queued {@link Prepare} would have now, without an entry in the log. */
  record GetVote(TransactionId id, boolean withRows) implements Query {}

  /** Nothing is executed: scripts have used these undeclared keys, which need locks and votes. */
  record KeysMissing(List<RowKey> keys) implements ShardMessage {}

  record TooLarge() implements ShardMessage {}

  record Aborted() implements ShardMessage {}

  /**
   * With {@code flush}, the shards that the transaction has locked are emptied, except the
   * databases whose bits are in {@code spared}. The commands have had a {@link Trial}.
   */
  @Growing
  record Changes(List<Row> rows, boolean flush, int spared, List<byte[]> commands)
      implements KryoMessage {
    public Changes with(List<byte[]> tried) {
      return new Changes(rows, flush, spared, tried);
    }

    public boolean isEmpty() {
      return rows.isEmpty() && !flush && commands.isEmpty();
    }

    public long bytes() {
      return bytesOf(rows)
          + commands.stream().mapToLong(command -> Long.BYTES + command.length).sum();
    }
  }

  record Commit(TransactionId id, Changes changes) implements ShardMessage {}

  record Abort(TransactionId id) implements ShardMessage {}

  /** All participants have acknowledged. */
  record Forget(TransactionId id) implements ShardMessage {}

  /** Asks the coordinator, which aborts what it has not committed. */
  record Inquire(TransactionId id) implements ShardMessage {}

  record Committed(Map<String, Changes> changes, long sinceMillis, long dueMillis)
      implements ShardMessage {}

  record ListUnfinished(boolean overdueOnly) implements Query {}

  record Unfinished(List<InDoubt> all) implements ShardMessage {}

  // ---- transactions on collections; all members know these once a collection exists

  /** The rows that were asked for have collections, so the request needs a {@link Trial}. */
  record HoldsCollections() implements ShardMessage {}

  /** A {@link Prepare} whose vote also has the replies of commands that have no effect yet. */
  record Trial(Prepare prepare, List<byte[]> commands) implements ShardMessage {}

  record Tried(Rows vote, List<byte[]> replies) implements ShardMessage {}

  /** A command that a group runs at the commit, if the operation of this index is executed. */
  record Effect(int operation, String group, byte[] command) implements KryoMessage {}

  record DecideTried(Decide decide, List<Effect> effects) implements ShardMessage {}

  /** About what the rows take in a message; {@code ShardSettings.spaceForRows} leaves a margin. */
  static long bytesOf(List<Row> rows) {
    int overhead = 32;
    long bytes = 0;
    for (Row row : rows) {
      byte[] value = row.row().value();
      bytes += overhead + row.key().bytes().length + (value == null ? 0 : value.length);
      bytes += row.row().collection() == null ? 0 : row.row().collection().bytes();
    }
    return bytes;
  }
}
