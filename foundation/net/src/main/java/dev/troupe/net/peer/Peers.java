package dev.troupe.net.peer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.troupe.net.Daemons;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketAddress;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.apache.pekko.annotation.InternalApi;

/** Tells who is at the other end of a TCP connection. Any thread may ask. */
@InternalApi
public final class Peers {
  /** The account of this process, or -1 where the system does not tell it. */
  public static final long OWN_UID = number("/proc/self/status", "Uid:", 2).orElse(-1L);

  /** In a user namespace, all accounts from outside appear under this one uid. */
  private static final long UNMAPPED =
      number("/proc/self/uid_map", "", 2).filter(mapped -> mapped < 0xffffffffL).isPresent()
          ? number("/proc/sys/kernel/overflowuid", "", 0).orElse(65534L)
          : -1;

  /** A command that opens a few connections is done sooner than jnr-ffi has loaded. */
  private static final int SCANS_BEFORE_NETLINK = 12;

  private static final long ADDRESSES_NANOS = 1_000_000_000;
  private static final Peer GONE = new Peer.Unknown("it had closed the connection already");
  private static final AtomicLong SCANS = new AtomicLong();
  private static final AtomicBoolean LOADS_NETLINK = new AtomicBoolean();
  private static volatile Optional<SockDiag> netlink = Optional.empty();
  private static List<InetAddress> ownAddresses = List.of();
  private static long listedNanos;

  private Peers() {}

  /**
   * The client of a connection that this process has accepted. Ask at once, and best before the
   * next accept: the account of a client that has closed its socket is soon lost.
   */
  public static Peer client(SocketAddress local, SocketAddress remote) {
    return onThisMachine(local, remote, Peers::findClient);
  }

  /** The server of a connection that this process has opened, even before it has accepted. */
  public static Peer server(SocketAddress local, SocketAddress remote) {
    return onThisMachine(local, remote, Peers::findServer);
  }

  /** A server calls it before its first client, who may be gone by the end of a scan of /proc. */
  public static void loadNetlink() {
    if (OWN_UID >= 0 && !LOADS_NETLINK.getAndSet(true)) {
      Daemons.start("troupe-sock-diag", () -> netlink = SockDiag.open());
    }
  }

  static boolean isGone(Peer peer) {
    return peer.equals(GONE);
  }

  /** The process that listens at an address of this machine. */
  static Peer listener(InetSocketAddress at) {
    return onThisMachine(
        at, at, (own, same) -> find(own, new InetSocketAddress(own.getAddress(), 0)));
  }

  private static Optional<TcpSocket> findClient(InetSocketAddress local, InetSocketAddress remote) {
    // A client may have written and reset, and left its port to another whom we have yet to accept.
    return find(remote, local)
        .filter(client -> find(local, remote).filter(TcpSocket::isHeld).isPresent());
  }

  private static Optional<TcpSocket> findServer(InetSocketAddress local, InetSocketAddress remote) {
    // In this order: a connection that still waits proves that its listener has not changed.
    Optional<TcpSocket> listener = find(remote, new InetSocketAddress(local.getAddress(), 0));
    return find(remote, local).flatMap(end -> end.awaitsAccept() ? listener : Optional.of(end));
  }

  private static Peer onThisMachine(
      SocketAddress local,
      SocketAddress remote,
      BiFunction<InetSocketAddress, InetSocketAddress, Optional<TcpSocket>> otherEnd) {
    if (!(local instanceof InetSocketAddress own && remote instanceof InetSocketAddress other)) {
      return GONE;
    }
    if (!isWithinMachine(own.getAddress(), other.getAddress())) {
      return new Peer.Remote();
    }
    if (OWN_UID < 0) {
      return new Peer.Unknown("only Linux with /proc tells the account behind a connection");
    }
    return otherEnd.apply(own, other).filter(TcpSocket::tellsUid).map(Peers::owner).orElse(GONE);
  }

  private static Peer owner(TcpSocket socket) {
    return socket.uid() == UNMAPPED
        ? new Peer.Unknown("its account is outside this process' user namespace")
        : new Peer.Account(socket.uid());
  }

  /** Whether both ends of a connection are on this machine. */
  public static boolean isWithinMachine(InetAddress own, InetAddress other) {
    return own.isLoopbackAddress()
        || other.isLoopbackAddress()
        || own.equals(other)
        || isOwnAddress(other);
  }

  /** Listing the interfaces for each client of another machine would slow its connection down. */
  private static synchronized boolean isOwnAddress(InetAddress address) {
    try {
      if (ownAddresses.isEmpty() || System.nanoTime() - listedNanos > ADDRESSES_NANOS) {
        ownAddresses =
            NetworkInterface.networkInterfaces().flatMap(NetworkInterface::inetAddresses).toList();
        listedNanos = System.nanoTime();
      }
      return ownAddresses.contains(address);
    } catch (SocketException e) {
      return true;
    }
  }

  private static Optional<TcpSocket> find(InetSocketAddress own, InetSocketAddress other) {
    Optional<SockDiag> fast = netlink;
    boolean proven = fast.filter(SockDiag::isProven).isPresent();
    return fast.flatMap(it -> it.find(own, other))
        .or(() -> proven ? Optional.empty() : scan(own, other));
  }

  private static Optional<TcpSocket> scan(InetSocketAddress own, InetSocketAddress other) {
    if (SCANS.incrementAndGet() == SCANS_BEFORE_NETLINK) {
      loadNetlink();
    }
    // A list is read in pieces, and may skip a line if it changes between two of them.
    return ProcNetTcp.find(own, other).or(() -> ProcNetTcp.find(own, other));
  }

  private static Optional<Long> number(String file, String prefix, int column) {
    try (Stream<String> lines = Files.lines(Path.of(file), ISO_8859_1)) {
      return lines
          .filter(line -> line.startsWith(prefix))
          .map(line -> Long.valueOf(line.strip().split("\\s+", -1)[column]))
          .findFirst();
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
