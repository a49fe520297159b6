package dev.troupe.frangipani.sftp;

import java.io.IOException;
import org.apache.sshd.common.SshException;
import org.apache.sshd.common.io.AbstractIoWriteFuture;
import org.apache.sshd.common.io.IoSession;
import org.apache.sshd.common.io.IoWriteFuture;
import org.apache.sshd.common.util.buffer.Buffer;
import org.apache.sshd.server.ServerFactoryManager;
import org.apache.sshd.server.session.ServerSessionImpl;

/** SSHD's session, without a warning for a client that goes away. */
final class Connection extends ServerSessionImpl {
  Connection(ServerFactoryManager server, IoSession socket) throws Exception {
    super(server, socket);
  }

  /**
   * A session refuses packets a moment before its channels know that it closes. A channel that
   * sends its exit status or gives back window space in that moment would log the refusal, so the
   * packet fails as it does in a closing channel: in its future.
   */
  @Override
  public IoWriteFuture writePacket(Buffer packet) throws IOException {
    try {
      return super.writePacket(packet);
    } catch (SshException refused) {
      if (isOpen()) {
        throw refused;
      }
      return AbstractIoWriteFuture.fulfilled(toString(), refused);
    }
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
