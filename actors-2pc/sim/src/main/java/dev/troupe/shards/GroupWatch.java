package dev.troupe.shards;

import dev.troupe.raft.StateMachine;
import dev.troupe.shards.protocol.Footprint;
import dev.troupe.shards.protocol.ShardMessage;
import dev.troupe.shards.protocol.ShardMessage.Abort;
import dev.troupe.shards.protocol.ShardMessage.Activate;
import dev.troupe.shards.protocol.ShardMessage.Commit;
import dev.troupe.shards.protocol.ShardMessage.Decide;
import dev.troupe.shards.protocol.ShardMessage.DecideTried;
import dev.troupe.shards.protocol.ShardMessage.Done;
import dev.troupe.shards.protocol.ShardMessage.Executed;
import dev.troupe.shards.protocol.ShardMessage.Forget;
import dev.troupe.shards.protocol.ShardMessage.Freeze;
import dev.troupe.shards.protocol.ShardMessage.Hosted;
import dev.troupe.shards.protocol.ShardMessage.Inquire;
import dev.troupe.shards.protocol.ShardMessage.KeysMissing;
import dev.troupe.shards.protocol.ShardMessage.Tried;
import dev.troupe.shards.protocol.ShardMessage.Write;
import dev.troupe.tx.sim.World;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Judges each entry that a member applies. */
final class GroupWatch {
  final HostingWatch hosting;
  private final World world;
  private final Map<String, byte[]> replies = new HashMap<>();
  private final Map<String, StateMachine> machines = new TreeMap<>();
  private final String[] serving = new String[Shards.COUNT];

  /** For each committed transaction, the groups that have yet to apply its changes. */
  private final Map<TransactionId, Set<String>> owed = new HashMap<>();

  GroupWatch(World world) {
    this.world = world;
    this.hosting = new HostingWatch(world);
    Arrays.fill(serving, Shards.FIRST_GROUP);
  }

  /** The same machine, with all its optional methods, whose entries are seen here. */
  StateMachine over(String node, String group, StateMachine machine) {
    machines.put(node + "/" + group, machine);
    InvocationHandler watched =
        (proxy, method, arguments) -> {
          Object result = method.invoke(machine, arguments);
          if (method.getName().equals("apply")) {
            applied(group, group + "@" + arguments[0], (byte[]) arguments[2], (byte[]) result);
          }
          return result;
        };
    return (StateMachine)
        Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {StateMachine.class}, watched);
  }

  StateMachine machine(String node, String group) {
    return machines.get(node + "/" + group);
  }

  private void applied(String group, String entry, byte[] command, byte[] reply) {
    byte[] first = replies.putIfAbsent(entry, reply);
    if (first != null) {
      world.require(Arrays.equals(first, reply), "all members answer alike", entry);
    } else if (Wire.isMessage(command)) {
      ShardMessage request = Wire.message(command);
      ShardMessage answer = Wire.message(reply);
      judgeOwners(group, request, answer);
      if (answer instanceof Hosted hosted) {
        hosting.recorded(hosted.hosting());
      }
      judgeCommits(group, request instanceof DecideTried tried ? tried.decide() : request, answer);
    }
  }

  private void judgeOwners(String group, ShardMessage request, ShardMessage answer) {
    if (request instanceof Freeze freeze
        && answer instanceof Done
        && group.equals(serving[freeze.transfer().shard()])) {
      serving[freeze.transfer().shard()] = null;
    } else if (request instanceof Activate activate && answer instanceof Done) {
      world.require(
          serving[activate.transfer().shard()] == null, "one group serves a shard", activate);
      serving[activate.transfer().shard()] = group;
      world.count("shards moved");
    } else if (request instanceof Write write && answer instanceof Executed) {
      for (int shard : Shards.each(Footprint.of(write.work().operations()).shards)) {
        world.require(
            group.equals(serving[shard]), "only its group writes a shard", group + " " + shard);
      }
    }
  }

  private void judgeCommits(String group, ShardMessage request, ShardMessage answer) {
    if (request instanceof Decide decide && answer instanceof Executed executed) {
      owed.put(decide.own().id(), new HashSet<>(executed.changes().keySet()));
      world.count(decide.votes().isEmpty() ? "commits behind a lock" : "commits over groups");
    } else if (request instanceof Commit commit) {
      owed.get(commit.id()).remove(group);
    } else if (request instanceof Abort abort) {
      world.require(
          !owed.getOrDefault(abort.id(), Set.of()).contains(group),
          "no participant aborts what is committed",
          abort);
    } else if (request instanceof Forget forget) {
      world.require(
          owed.get(forget.id()).isEmpty(),
          "a commit is remembered until the last acknowledgement",
          forget);
    } else if (answer instanceof KeysMissing) {
      world.count("searches for a script's keys");
    } else if (answer instanceof Tried) {
      world.count("trials");
    } else if (request instanceof Inquire) {
      world.count("inquiries");
    }
  }
}
