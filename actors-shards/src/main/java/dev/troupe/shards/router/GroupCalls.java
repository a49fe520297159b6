package dev.troupe.shards.router;

import dev.troupe.raft.Call;
import dev.troupe.raft.CallFailure;
import dev.troupe.raft.GroupClient;
import dev.troupe.shards.Shards;
import dev.troupe.shards.TransactionId;
import dev.troupe.shards.Wire;
import dev.troupe.shards.protocol.ShardMessage;
import dev.troupe.shards.protocol.ShardMessage.Changes;
import dev.troupe.shards.protocol.ShardMessage.Commit;
import dev.troupe.shards.protocol.ShardMessage.Done;
import dev.troupe.shards.protocol.ShardMessage.GetPlacement;
import dev.troupe.shards.protocol.ShardMessage.Placed;
import dev.troupe.shards.protocol.ShardMessage.Query;
import dev.troupe.shards.protocol.ShardMessage.Unanswered;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Asks groups on behalf of one actor. Each request has one answer, which may be {@link Unanswered}.
 *
 * @param actor runs what is done with an answer, and never inside the call that asks
 */
public record GroupCalls(Groups groups, Executor actor) {

  public long now() {
    return groups.setup.clock().monotonicNanos();
  }

  public long usualDeadline() {
    return now() + groups.setup.settings().requestTimeout().toNanos();
  }

  /** True if a request of then has taken much longer than a round of Raft should. */
  boolean isLongAgo(long nanos) {
    return now() - nanos > groups.setup.settings().slowAfter().toNanos();
  }

  public void ask(String group, ShardMessage request, Consumer<ShardMessage> then) {
    ask(group, request, usualDeadline(), then);
  }

  public void ask(String group, ShardMessage request, long deadline, Consumer<ShardMessage> then) {
    GroupClient client = groups.client(group);
    if (client == null) {
      actor.execute(() -> then.accept(new Unanswered(CallFailure.NO_LEADER)));
      return;
    }
    byte[] bytes;
    try {
      bytes = Wire.bytes(request);
    } catch (IllegalArgumentException beyondCodec) {
      actor.execute(() -> then.accept(new Unanswered(CallFailure.TOO_LARGE)));
      return;
    }
    client.submit(
        new Call(request instanceof Query ? Call.Kind.READ : Call.Kind.WRITE, bytes) {
          @Override
          public boolean mayBeLarge() {
            return true;
          }

          @Override
          public long timeLeft(long usual) {
            return deadline - now();
          }

          @Override
          protected void onReply(byte[] reply) {
            actor.execute(() -> then.accept(Wire.message(reply)));
          }

          @Override
          protected void onFailure(CallFailure why) {
            actor.execute(() -> then.accept(new Unanswered(why)));
          }
        });
  }

  /** For a request whose loss another actor mends. */
  void tell(String group, ShardMessage request) {
    ask(group, request, answer -> {});
  }

  /**
   * Asks all at once. If not all answers have the type, {@code otherwise} gets one that has not.
   */
  <A extends ShardMessage> void askAll(
      Collection<String> names,
      Function<String, ShardMessage> request,
      long deadline,
      Class<A> type,
      Consumer<SortedMap<String, A>> then,
      Consumer<ShardMessage> otherwise) {
    int count = names.size();
    SortedMap<String, A> answers = new TreeMap<>();
    AtomicBoolean failed = new AtomicBoolean();
    if (count == 0) {
      actor.execute(() -> then.accept(answers));
    }
    for (String group : names) {
      ask(
          group,
          request.apply(group),
          deadline,
          answer -> {
            if (type.isInstance(answer)) {
              answers.put(group, type.cast(answer));
              if (answers.size() == count) {
                then.accept(answers);
              }
            } else if (!failed.getAndSet(true)) {
              otherwise.accept(answer);
            }
          });
    }
  }

  /** The second phase: the coordinator forgets its decision only after every acknowledgement. */
  void commit(
      TransactionId id, Map<String, Changes> changes, Runnable acknowledged, Runnable otherwise) {
    askAll(
        changes.keySet(),
        group -> new Commit(id, changes.get(group)),
        usualDeadline(),
        Done.class,
        all -> acknowledged.run(),
        missing -> otherwise.run());
  }

  /** Asks the controller for all groups, as this node may not have heard of the latest. */
  void withGroups(long deadline, Consumer<Set<String>> action, Consumer<ShardMessage> otherwise) {
    ask(
        Shards.CONTROLLER,
        new GetPlacement(),
        deadline,
        answer -> {
          if (answer instanceof Placed placed) {
            action.accept(placed.placement().allGroups());
          } else {
            otherwise.accept(answer);
          }
        });
  }
}
