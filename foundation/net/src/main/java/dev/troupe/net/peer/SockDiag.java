package dev.troupe.net.peer;

import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;
import org.apache.pekko.annotation.InternalApi;
import org.slf4j.LoggerFactory;

/** Asks Linux for one socket by sock_diag(7), in microseconds however many sockets there are. */
@InternalApi
public final class SockDiag {
  /** Public for the class that jnr-ffi generates. Java itself has no netlink sockets. */
  public interface LibC {
    int socket(int domain, int type, int protocol);

    int send(int socket, byte[] bytes, long length, int flags);

    int recv(int socket, byte[] bytes, long length, int flags);
  }

  private static final int AF_NETLINK = 16;
  private static final int SOCK_DGRAM_CLOEXEC = 2 | 0x80000;
  private static final int NETLINK_SOCK_DIAG = 4;
  private static final int MSG_DONTWAIT = 0x40;
  private static final short SOCK_DIAG_BY_FAMILY = 20;
  private static final short NLM_F_REQUEST = 1;
  private static final byte AF_INET = 2;
  private static final byte AF_INET6 = 10;
  private static final byte IPPROTO_TCP = 6;
  private static final int LOOPBACK_DEVICE = 1;

  /** The sizes of nlmsghdr with inet_diag_req_v2, and with inet_diag_msg. */
  private static final int REQUEST = 72;

  private static final int REPLY = 88;

  private final LibC libc;
  private final int netlink;
  private int sequence;
  private volatile boolean hasFound;

  private SockDiag(LibC libc, int netlink) {
    this.libc = libc;
    this.netlink = netlink;
  }

  /** Uses the jnr-ffi that the journal brings, so that a mere client need not carry it. */
  static Optional<SockDiag> open() {
    try {
      Class<?> loaders = Class.forName("jnr.ffi.LibraryLoader");
      Object loader = loaders.getMethod("create", Class.class).invoke(null, LibC.class);
      loaders.getMethod("failImmediately").invoke(loader);
      LibC libc = (LibC) loaders.getMethod("load", String.class).invoke(loader, "c");
      int netlink = libc.socket(AF_NETLINK, SOCK_DGRAM_CLOEXEC, NETLINK_SOCK_DIAG);
      if (netlink < 0) {
        throw new IllegalStateException("this process may not open a socket of AF_NETLINK");
      }
      return Optional.of(new SockDiag(libc, netlink));
    } catch (ClassNotFoundException client) {
      return Optional.empty();
    } catch (ReflectiveOperationException | LinkageError | RuntimeException e) {
      LoggerFactory.getLogger(SockDiag.class)
          .warn(
              "Each connection from this machine takes some milliseconds to check: {}",
              String.valueOf(e.getCause() == null ? e : e.getCause()).lines().findFirst().get());
      return Optional.empty();
    }
  }

  /** A kernel without the module tcp_diag answers as if it had no sockets. */
  boolean isProven() {
    return hasFound;
  }

  /** Finds the listener at {@code own} if the port of {@code other} is 0. */
  synchronized Optional<TcpSocket> find(InetSocketAddress own, InetSocketAddress other) {
    byte[] address = own.getAddress().getAddress();
    ByteBuffer request = ByteBuffer.allocate(REQUEST).order(ByteOrder.nativeOrder());
    request.putInt(REQUEST).putShort(SOCK_DIAG_BY_FAMILY).putShort(NLM_F_REQUEST);
    request.putInt(++sequence).put(16, address.length == 4 ? AF_INET : AF_INET6);
    request.put(17, IPPROTO_TCP).order(ByteOrder.BIG_ENDIAN);
    request.putShort(24, (short) own.getPort()).putShort(26, (short) other.getPort());
    request.put(28, address).put(44, other.getAddress().getAddress());
    int scope = own.getAddress() instanceof Inet6Address v6 ? v6.getScopeId() : 0;
    // The device matters only for a socket that is bound to one.
    request.order(ByteOrder.nativeOrder()).putInt(60, Math.max(scope, LOOPBACK_DEVICE));
    request.putLong(64, -1); // any cookie
    ByteBuffer reply = ByteBuffer.allocate(REPLY).order(ByteOrder.nativeOrder());
    // The kernel answers within send, and drops the attributes that do not fit the buffer.
    if (libc.send(netlink, request.array(), REQUEST, 0) != REQUEST
        || libc.recv(netlink, reply.array(), REPLY, MSG_DONTWAIT) != REPLY
        || reply.getShort(4) != SOCK_DIAG_BY_FAMILY
        || reply.getInt(8) != sequence) {
      return Optional.empty();
    }
    hasFound = true;
    long uid = Integer.toUnsignedLong(reply.getInt(80));
    // In place of a connection that is gone, Linux gives whoever listens at its port.
    return Optional.of(new TcpSocket(reply.get(17), uid, reply.getInt(84)))
        .filter(found -> found.listens() == (other.getPort() == 0));
  }
}
