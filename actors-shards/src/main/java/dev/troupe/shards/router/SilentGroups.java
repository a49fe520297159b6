package dev.troupe.shards.router;

import dev.troupe.shards.protocol.ShardMessage;
import dev.troupe.shards.protocol.ShardMessage.Probe;
import dev.troupe.shards.protocol.ShardMessage.Unanswered;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Asks groups for a router's transactions, and notes which of them owe an answer. A transaction
 * that began without such a group would only keep the keys of its other groups locked.
 */
final class SilentGroups {
  private final GroupCalls calls;
  private final Map<String, Long> owesSince = new HashMap<>();
  private final Set<String> probed = new HashSet<>();

  SilentGroups(GroupCalls calls) {
    this.calls = calls;
  }

  void ask(String group, ShardMessage request, long deadline, Consumer<ShardMessage> then) {
    owesSince.putIfAbsent(group, calls.now());
    calls.ask(
        group,
        request,
        deadline,
        answer -> {
          if (!(answer instanceof Unanswered)) {
            owesSince.remove(group);
          }
          then.accept(answer);
        });
  }

  /** If so, the group is asked for a heartbeat. */
  boolean isSilent(String group) {
    Long since = owesSince.get(group);
    boolean silent = since != null && calls.isLongAgo(since);
    if (silent && probed.add(group)) {
      ask(group, new Probe(0), calls.usualDeadline(), answer -> probed.remove(group));
    }
    return silent;
  }
}
