package dev.troupe.frangipani.sftp;

import java.io.IOException;
import org.apache.sshd.common.SshException;
import org.apache.sshd.common.io.IoSession;
import org.apache.sshd.server.ServerFactoryManager;
import org.apache.sshd.server.session.ServerSessionImpl;

/** SSHD's session, without a warning for a client that goes away. */
final class Connection extends ServerSessionImpl {
  Connection(ServerFactoryManager server, IoSession socket) throws Exception {
    super(server, socket);
  }

  /** Many clients, and the checks of load balancers, end a connection with a reset. */
  @Override
  public void exceptionCaught(Throwable failure) {
    if (failure instanceof IOException && !(failure instanceof SshException)) {
      log.debug("{} has ended: {}", this, failure.toString());
      close(true);
    } else {
      super.exceptionCaught(failure);
    }
  }
}
