package dev.troupe.raft.transport;

import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;

/**
 * Lets a host keep a node's members and clients from sending, while another process may hold their
 * name. Two members of one name and one storage could each complete a majority.
 */
public final class MemberGate implements Extension {
  private static final ExtensionId<MemberGate> ID =
      new ExtensionId<>() {
        @Override
        public MemberGate createExtension(ActorSystem<?> system) {
          return new MemberGate();
        }
      };

  private volatile boolean hosted;
  private volatile boolean open = true;

  private MemberGate() {}

  /** The one of this system, which is open at first. */
  public static MemberGate of(ActorSystem<?> system) {
    return ID.apply(system);
  }

  /** The caller also takes on telling the operator about this node's moves. */
  public void setOpen(boolean now) {
    hosted = true;
    open = now;
  }

  /** False while all that the members send is dropped. */
  public boolean isOpen() {
    return open;
  }

  boolean isHosted() {
    return hosted;
  }
}
