package dev.troupe.shards;

import dev.troupe.raft.Configuration;
import dev.troupe.raft.SimulatedMember;
import dev.troupe.shards.protocol.Hosting;
import dev.troupe.shards.protocol.Hosting.Members;
import dev.troupe.tx.sim.World;
import java.util.HashMap;
import java.util.Map;

/**
 * Judges the controller's record of members, and each erasure, by what the groups' leaders have.
 */
final class HostingWatch {
  private record Led(String leader, long term, Configuration members) {}

  private final World world;
  private final Map<String, Led> latest = new HashMap<>();
  private Hosting record = Hosting.NONE;

  HostingWatch(World world) {
    this.world = world;
  }

  SimulatedMember.Watcher of(String node, String group) {
    return new SimulatedMember.Watcher() {
      @Override
      public void leads(long term, Configuration members) {
        Led before = latest.getOrDefault(group, new Led(node, 0, members));
        world.require(
            term != before.term() || node.equals(before.leader()),
            "a group is founded once",
            group + " on " + node);
        if (term >= before.term()) {
          latest.put(group, new Led(node, term, members));
          judge(group);
        }
      }

      @Override
      public void erased() {
        world.count("members erased");
        world.require(!members(group).isVoter(node), "no voter is erased", group + " on " + node);
      }
    };
  }

  /** By the log of the group's latest leader. */
  Configuration members(String group) {
    return latest.containsKey(group) ? latest.get(group).members() : Configuration.NONE;
  }

  String leader(String group) {
    return latest.get(group).leader();
  }

  void recorded(Hosting now) {
    now.groups()
        .forEach(
            (group, members) -> {
              Members before = record.groups().getOrDefault(group, members);
              if (!before.settled().voters().equals(members.settled().voters())) {
                world.count("members moved");
              }
            });
    record = now;
    now.groups().keySet().forEach(this::judge);
  }

  private void judge(String group) {
    Members told = record.groups().get(group);
    if (told != null) {
      world.require(
          told.possible().containsAll(members(group).members().keySet()),
          "a group needs no node that the controller has released",
          group + " is " + members(group) + ", not " + told);
    }
  }
}
