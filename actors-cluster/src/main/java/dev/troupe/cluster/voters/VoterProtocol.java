package dev.troupe.cluster.voters;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.kryo.KryoTable;
import dev.troupe.raft.Configuration;
import dev.troupe.raft.GroupAdmin;
import dev.troupe.raft.RaftStatus;
import dev.troupe.raft.RaftStatus.RoleName;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.annotation.InternalApi;

/** The messages by which members tell each other of their groups, and change them. */
@InternalApi
public final class VoterProtocol {
  /** The actor below {@code /system} that takes the requests. */
  static final String ACTOR = "troupe-voters";

  private VoterProtocol() {}

  sealed interface Request extends KryoMessage {}

  /**
   * @param hasMembers whether the asking node starts members of the groups
   */
  @Growing
  record Ask(String name, String from, boolean hasMembers, ActorRef<Report> replyTo)
      implements Request {}

  /** Asks a group's leader to give and take votes. */
  @Growing
  record Edit(
      String group,
      Map<String, String> added,
      Set<String> removed,
      ActorRef<GroupAdmin.Reply> replyTo)
      implements Request {}

  /** Asks a node's systems to move their data off a member, or to let it take data again. */
  @Growing
  record HandOver(String member, boolean leaves, ActorRef<Handover> replyTo) implements Request {}

  /**
   * A node's answer to a survey.
   *
   * @param mayFound whether its settings name it among the first voters
   * @param cluster the members of its Pekko cluster; none before it has joined
   */
  @Growing
  record Report(
      String name,
      String address,
      boolean mayFound,
      KnownVoters known,
      Set<String> cluster,
      Map<String, GroupReport> groups)
      implements KryoMessage {
    /** The groups that this node may have to found. */
    List<String> emptyGroups() {
      return groups.keySet().stream()
          .filter(it -> has(it, Stage.EMPTY) && !groups.get(it).dependent())
          .toList();
    }

    /** Whether it waits to take a voter's place at a new address. */
    boolean isMoving() {
      return known.hasElsewhere(name, address);
    }

    boolean has(String group, Stage stage) {
      return groups.containsKey(group) && groups.get(group).stage() == stage;
    }
  }

  /** A member's progress from its start to a log. */
  enum Stage {
    /** It recovers or has stopped, so it may have a log. */
    UNKNOWN,
    /** It knows no voters. */
    EMPTY,
    /** It knows the first voters, and has no log yet. */
    FOUNDING,
    LOGGED
  }

  /**
   * The state of a node's member of one group.
   *
   * @param leads the term in which it leads, or 0
   * @param dependent another group has founded it, and must change its voters first
   */
  @Growing
  record GroupReport(Stage stage, long leads, Configuration members, boolean dependent) {
    static GroupReport of(RaftStatus status, boolean dependent) {
      long leads = status.role() == RoleName.LEADER ? status.term() : 0;
      return new GroupReport(stageOf(status), leads, status.configuration(), dependent);
    }

    private static Stage stageOf(RaftStatus status) {
      if (status.configuration().isEmpty()) {
        return status.role() == RoleName.LEARNER ? Stage.EMPTY : Stage.UNKNOWN;
      }
      return status.lastIndex() == 0 ? Stage.FOUNDING : Stage.LOGGED;
    }
  }

  /** Numbers the messages within the module's range. */
  public static void register(KryoTable table) {
    table.add(991, Ask.class);
    table.add(992, Edit.class);
    table.add(993, Report.class);
    table.add(994, Stage.class);
    table.add(995, GroupReport.class);
    table.add(996, KnownVoters.class);
    table.add(997, HandOver.class);
    table.add(998, Handover.class);
    table.add(999, Handover.State.class);
  }
}
