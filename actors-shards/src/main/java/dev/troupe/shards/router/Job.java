package dev.troupe.shards.router;

import dev.troupe.raft.Call;
import dev.troupe.raft.CallFailure;
import dev.troupe.raft.kv.KvFootprint;
import dev.troupe.raft.kv.KvOp;
import dev.troupe.raft.kv.keyspace.OfSlots;
import dev.troupe.shards.Shards;
import dev.troupe.shards.protocol.Footprint;
import dev.troupe.shards.protocol.Operation;
import dev.troupe.shards.protocol.Operation.Result;
import dev.troupe.shards.protocol.ShardMessage.Executed;
import dev.troupe.shards.protocol.ShardMessage.Work;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Calls that one client has made one after the other, and that are executed together. */
final class Job {
  /** Limits of what goes into one entry of a log, unless it is a single call. */
  static final int MAX_BYTES = 256 << 10;

  /** A script may hold its group up for as long as a large entry does. */
  private static final int SCRIPT_BYTES = MAX_BYTES / 16;

  private static final int CALL_BYTES = 128;

  /** A call, taken apart. */
  record Request(Call call, Operation operation, KvFootprint command, long deadline) {
    int weight() {
      return operation.command().length + (command.runsScript() ? SCRIPT_BYTES : CALL_BYTES);
    }

    boolean standsAlone() {
      return command.isOfWholeStore() || command.op() == KvOp.WATCH;
    }
  }

  /** The calls of its source that have no outcome yet; its own are the first. */
  final ArrayDeque<Request> queue;

  final Request first;
  final List<Operation> operations = new ArrayList<>(1);
  final Footprint footprint = new Footprint();
  int weight;

  /** What a command about all keys is about; none for any other. */
  final long wholeShards;

  /** Its scripts have used undeclared keys that a transaction lacked. */
  boolean missedKeys;

  /** It has met a lock, and takes its turn in a transaction. */
  boolean contended;

  /** How often a group has aborted its transaction as overdue. */
  int aborts;

  /** It goes to its group by itself, but may share a transaction. */
  boolean apart;

  /** It shares nothing with other jobs. */
  boolean alone;

  /**
   * A refusal has ended its transaction before its turn, so it keeps its place among newer jobs.
   */
  boolean passedOver;

  boolean scriptsSought;

  /** A group may be executing it. */
  boolean proposed;

  /** A group's client has it by its own deadline, and knows best what became of it. */
  boolean timedByGroup;

  boolean ended;

  /** What it fails with if its time runs out while it is not proposed. */
  CallFailure obstacle = CallFailure.BUSY;

  /** Takes at most so many calls. */
  Job(ArrayDeque<Request> queue, int max) {
    this.queue = queue;
    this.first = queue.element();
    this.alone = first.command().isOfWholeStore();
    this.wholeShards = alone ? shardsOf(first.call()) : 0;
    for (Request next : queue) {
      if (!operations.isEmpty()
          && (operations.size() == max
              || first.standsAlone()
              || next.standsAlone()
              || weight + next.weight() > MAX_BYTES)) {
        break;
      }
      operations.add(next.operation());
      footprint.add(next.operation(), next.command());
      weight += next.weight();
    }
  }

  private static long shardsOf(Call call) {
    return call instanceof OfSlots narrowed ? Shards.ofSlots(narrowed.slots()) : Shards.ALL;
  }

  long deadline() {
    return first.deadline();
  }

  KvOp op() {
    return first.command().op();
  }

  Work work() {
    return new Work(operations, scriptsSought);
  }

  /** The answer to a job of one call. */
  static Executed reply(byte[] reply) {
    return new Executed(List.of(Result.of(reply)), Map.of());
  }
}
