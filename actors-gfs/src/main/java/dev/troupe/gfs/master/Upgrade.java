package dev.troupe.gfs.master;

import dev.troupe.gfs.GfsEvent;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsMessage.Delete;
import dev.troupe.gfs.GfsMessage.MasterRequest;
import dev.troupe.gfs.GfsMessage.NewRequest;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.common.RefusalTexts;
import dev.troupe.gfs.master.metadata.Namespace;
import dev.troupe.gfs.master.metadata.Turn;
import dev.troupe.gfs.objects.ObjectMetadata;
import dev.troupe.gfs.objects.ObjectProblem;
import dev.troupe.gfs.protocol.AttributeMessage;
import dev.troupe.gfs.protocol.ObjectMessage;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.annotation.InternalApi;

/**
 * During a rolling upgrade a node of fd3f04f6 may become the master again, and must then read the
 * whole operation log. So the master holds back all that is new until it has logged that no such
 * node is left. Objects wait in the same way for the nodes of 08f2418d, and quotas for those of
 * c132f717.
 */
@InternalApi
public final class Upgrade {
  private final Optional<Boolean> setting;
  private final Peers peers;
  private final long patientUntilNanos;
  private final long announcedNanos;

  /**
   * @param sinceNanos when this life of the master began
   */
  public Upgrade(GfsSettings settings, Peers peers, long sinceNanos) {
    this.setting = settings.names().upgraded();
    this.peers = peers;
    this.announcedNanos = sinceNanos + settings.master().missingAfter().toNanos();
    this.patientUntilNanos = sinceNanos + settings.master().startWait().toNanos();
  }

  public void look(Turn turn) {
    if (!turn.state().isUpgraded() && setting.orElseGet(peers::areUpgraded)) {
      turn.record(new GfsEvent.Upgraded());
    }
  }

  /** False if it has refused the message. A refusal is not logged, so the client may ask again. */
  public boolean admits(Turn turn, GfsMessage.ToMaster message) {
    if (turn.state().isUpgraded() && message instanceof ObjectMessage.ObjectChange change) {
      return admitsObjects(turn, change);
    } else if (turn.state().isUpgraded() && message instanceof AttributeMessage.SetQuota set) {
      return admitsQuotas(turn, set);
    }
    boolean hides = message instanceof Delete delete && !delete.forGood();
    if (turn.state().isUpgraded() || !(hides || message instanceof NewRequest)) {
      return true;
    }
    List<String> older = peers.older();
    boolean mayComeSoon = setting.isEmpty() && older.isEmpty();
    // A new cluster takes a second to find out, and a deletion in that second should not be final.
    if (hides && !(mayComeSoon && turn.nanos() - patientUntilNanos < 0)) {
      return true;
    }
    String why =
        setting.isPresent()
            ? "troupe.gfs.master.upgraded is off"
            : older.isEmpty()
                ? "one has not been seen with it; start that node, or see troupe.gfs.master.upgraded"
                : "upgrade " + String.join(", ", older);
    MasterRequest request = (MasterRequest) message;
    turn.send(
        request.replyTo(),
        new Refused(
            request.id(),
            mayComeSoon ? Refusal.NOT_YET : Refusal.BAD_REQUEST,
            "this needs all nodes to run the master's version of Troupe: " + why));
    return false;
  }

  /** A log with a quota shows that an earlier master has seen all nodes upgraded. */
  private boolean admitsQuotas(Turn turn, MasterRequest request) {
    if (!turn.state().names().quotas().isEmpty() || peers.readQuotas()) {
      return true;
    }
    Refusal why = turn.nanos() - announcedNanos < 0 ? Refusal.NOT_YET : Refusal.BAD_REQUEST;
    turn.send(request.replyTo(), new Refused(request.id(), why, RefusalTexts.NO_QUOTAS_YET));
    return false;
  }

  private boolean admitsObjects(Turn turn, MasterRequest request) {
    if (turn.state().names().metadata(Namespace.Entry.ROOT.id()) != null) {
      return true;
    }
    List<String> older = peers.withoutObjects(setting.orElse(false));
    if (older.isEmpty()) {
      turn.record(new GfsEvent.MetadataSet("/", ObjectMetadata.NONE.pack()));
      return true;
    }
    String why =
        "objects need all voters to run the master's version of Troupe: start or upgrade "
            + String.join(", ", older);
    // The nodes of a new cluster take some seconds to show their release.
    turn.send(
        request.replyTo(),
        turn.nanos() - announcedNanos < 0
            ? new Refused(request.id(), Refusal.NOT_YET, why)
            : new ObjectMessage.Declined(request.id(), ObjectProblem.NOT_UPGRADED, why));
    return false;
  }
}
