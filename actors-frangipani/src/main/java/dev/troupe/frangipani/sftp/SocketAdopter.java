package dev.troupe.frangipani.sftp;

import java.net.SocketAddress;
import java.nio.channels.AsynchronousChannelGroup;
import java.nio.channels.AsynchronousSocketChannel;
import java.util.Collection;
import java.util.concurrent.ExecutorService;
import org.apache.sshd.common.io.nio2.Nio2Acceptor;
import org.apache.sshd.common.io.nio2.Nio2Session;
import org.apache.sshd.server.SshServer;

/**
 * An acceptor of SSHD that does not listen: it takes the sockets that {@link SftpServer} has
 * accepted.
 */
final class SocketAdopter extends Nio2Acceptor {
  SocketAdopter(SshServer server, AsynchronousChannelGroup sockets, ExecutorService threads) {
    super(null, server, server.getSessionFactory(), sockets, threads);
  }

  @Override
  public void bind(Collection<? extends SocketAddress> addresses) {}

  Nio2Session adopt(AsynchronousSocketChannel socket) throws Exception {
    Nio2Session session =
        new Nio2Session(
            this,
            propertyResolver,
            getIoHandler(),
            setSocketOptions(socket),
            socket.getLocalAddress());
    mapSession(session); // first, so that each way of closing it unmaps it
    try {
      getIoHandler().sessionCreated(session);
      session.startReading();
    } catch (Exception e) {
      boolean clientHasLeft = session.isClosing(); // during the greeting
      session.close(true);
      if (!clientHasLeft) {
        throw e;
      }
    }
    return session;
  }
}
