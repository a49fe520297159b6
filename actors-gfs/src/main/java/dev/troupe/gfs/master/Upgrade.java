package dev.troupe.gfs.master;

import dev.troupe.gfs.GfsEvent;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsMessage.MasterRequest;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.master.metadata.Namespace;
import dev.troupe.gfs.master.metadata.Turn;
import dev.troupe.gfs.objects.ObjectMetadata;
import dev.troupe.gfs.protocol.AttributeMessage;
import dev.troupe.gfs.protocol.ObjectMessage;
import java.util.Optional;
import org.apache.pekko.annotation.InternalApi;

/**
 * During an upgrade a node of 0.5 may become the master again, and must then read the whole
 * operation log. So quotas wait for the cluster version. That release also looks in the log for two
 * marks, without which it takes its own features for new.
 */
@InternalApi
public final class Upgrade {
  private final Peers peers;
  private final long patientUntilNanos;

  /**
   * @param sinceNanos when this life of the master began
   */
  public Upgrade(GfsSettings settings, Peers peers, long sinceNanos) {
    this.peers = peers;
    this.patientUntilNanos = sinceNanos + settings.master().missingAfter().toNanos();
  }

  public void look(Turn turn) {
    if (!turn.state().isUpgraded()) {
      turn.record(new GfsEvent.Upgraded());
    }
  }

  /** False if it has refused the message. A refusal is not logged, so the client may ask again. */
  public boolean admits(Turn turn, GfsMessage.ToMaster message) {
    if (message instanceof ObjectMessage.ObjectChange
        && turn.state().names().metadata(Namespace.Entry.ROOT.id()) == null) {
      turn.record(new GfsEvent.MetadataSet("/", ObjectMetadata.NONE.pack()));
    }
    return !(message instanceof AttributeMessage.SetQuota set) || admitsQuota(turn, set);
  }

  /** A log with a quota shows that an earlier master has seen the version rise. */
  private boolean admitsQuota(Turn turn, MasterRequest request) {
    Optional<String> refusal = peers.refusalOfQuotas();
    if (refusal.isEmpty() || !turn.state().names().quotas().isEmpty()) {
      return true;
    }
    Refusal why = turn.nanos() - patientUntilNanos < 0 ? Refusal.NOT_YET : Refusal.BAD_REQUEST;
    turn.send(request.replyTo(), new Refused(request.id(), why, refusal.get()));
    return false;
  }
}
