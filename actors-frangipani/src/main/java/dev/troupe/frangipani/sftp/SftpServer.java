package dev.troupe.frangipani.sftp;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.frangipani.nio.FrangipaniFileSystem;
import dev.troupe.net.Daemons;
import dev.troupe.net.peer.AllowedAccounts;
import dev.troupe.net.port.ConnectionLimit;
import dev.troupe.net.port.PortAccess;
import dev.troupe.net.port.SecretFile;
import dev.troupe.net.restore.RestoreGate;
import dev.troupe.net.users.Users;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.AsynchronousChannelGroup;
import java.nio.channels.AsynchronousServerSocketChannel;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.apache.pekko.annotation.InternalApi;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A port for sftp, scp and sshfs. Until its first connection it is only a listening socket: loading
 * SSHD and its cryptography takes seconds, and most nodes never see a client.
 *
 * <p>An application adds {@code sshd-sftp}, {@code sshd-scp} and {@code bcprov-jdk18on} in the
 * versions of the parent POM. Switch off the loggers {@code ChannelAsyncOutputStream} and {@code
 * BufferedIoOutputStream} in {@code org.apache.sshd.common.channel}, which warn of each abandoned
 * download.
 */
public final class SftpServer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SftpServer.class);

  /** Without it a process that is out of descriptors would spin on accept. */
  private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(1);

  private static final Daemons THREADS = new Daemons("frangipani-sftp");

  private final SftpSettings settings;
  private final PortAccess access;
  private final ConnectionLimit limit;
  private final Users users;
  private final Path folderForHostKey;
  private final SharedHostKeys sharedKeys;
  private final Supplier<FrangipaniFileSystem> files;

  /** The limits of sessions and channels bound them. */
  private final ExecutorService threads = Executors.newCachedThreadPool(THREADS);

  private final AsynchronousChannelGroup sockets;
  private final AsynchronousServerSocketChannel listener;
  private final int port;
  private volatile SshService ssh;
  private HostKeys keys;

  private SftpServer(
      SftpSettings settings,
      InetSocketAddress address,
      PortAccess access,
      Users users,
      Path folderForHostKey,
      SharedHostKeys sharedKeys,
      Supplier<FrangipaniFileSystem> files)
      throws IOException {
    this.settings = settings;
    this.access = access;
    this.limit = new ConnectionLimit(SftpSettings.PATH + "max-sessions", settings.maxSessions());
    this.users = users;
    this.folderForHostKey = folderForHostKey;
    this.sharedKeys = sharedKeys;
    this.files = files;
    sockets = AsynchronousChannelGroup.withCachedThreadPool(threads, 0);
    try {
      listener = AsynchronousServerSocketChannel.open(sockets).bind(address);
      port = ((InetSocketAddress) listener.getLocalAddress()).getPort();
    } catch (IOException e) {
      sockets.shutdownNow();
      throw e;
    }
  }

  /**
   * Listens.
   *
   * @param port 0 for any free one
   * @param folderForHostKey the first connection makes the keys there, unless they exist
   * @param mountedAtFirstUse asked when the first client has logged in, and again only if it threw.
   *     Its owner closes the file system, after this server
   * @throws BindException if the port is taken
   * @throws IOException also if the host is beyond loopback and the settings demand no
   *     authentication, or if the keys or the password cannot be read
   */
  public static SftpServer bind(
      SftpSettings settings,
      String host,
      int port,
      Path folderForHostKey,
      Supplier<FrangipaniFileSystem> mountedAtFirstUse)
      throws IOException {
    return bind(settings, host, port, folderForHostKey, Supplier::get, mountedAtFirstUse);
  }

  /** The same, for one of several servers that show the same host keys. */
  public static SftpServer bind(
      SftpSettings settings,
      String host,
      int port,
      Path folderForHostKey,
      SharedHostKeys sharedKeys,
      Supplier<FrangipaniFileSystem> mountedAtFirstUse)
      throws IOException {
    PortAccess access = PortAccess.plain(PortAccess.DEFAULTS, settings.allowedAccounts()).at(host);
    return bind(
        settings, access, new Users(), port, folderForHostKey, sharedKeys, mountedAtFirstUse);
  }

  /** The same, for the allowed networks and the cluster's users. */
  @InternalApi
  public static SftpServer bind(
      SftpSettings settings,
      PortAccess access,
      Users users,
      int port,
      Path folderForHostKey,
      SharedHostKeys sharedKeys,
      Supplier<FrangipaniFileSystem> mountedAtFirstUse)
      throws IOException {
    InetAddress address = InetAddress.getAllByName(access.host())[0];
    if (!address.isLoopbackAddress()
        && !settings.demandsAuthentication()
        && !users.areAlwaysRequired()) {
      throw new IOException(
          "SFTP on %s, beyond loopback, needs %sauthorized-keys or %<spassword-file"
              .formatted(access.host(), SftpSettings.PATH));
    }
    if (settings.authorizedKeys().isPresent()) {
      AuthorizedKeys.read(settings.authorizedKeys().get());
    }
    if (settings.passwordFile().isPresent()) {
      SecretFile.firstLine(SftpSettings.PATH + "password-file", settings.passwordFile().get());
    }
    SftpServer server =
        new SftpServer(
            settings,
            new InetSocketAddress(address, port),
            access,
            users,
            folderForHostKey,
            sharedKeys,
            mountedAtFirstUse);
    var unused = users.whenKnown().thenRun(THREADS.newThread(server::acceptAll)::start);
    return server;
  }

  public int port() {
    return port;
  }

  /** The open connections, with those that have not logged in yet. */
  public int sessions() {
    return limit.open();
  }

  /** Null until the first connection. */
  SshService service() {
    return ssh;
  }

  /** Frees the port and ends all sessions. The file system stays mounted. */
  @Override
  public synchronized void close() {
    try {
      listener.close();
      if (ssh != null) {
        ssh.close(true).await(Duration.ofSeconds(5));
      }
      sockets.shutdownNow();
    } catch (IOException e) {
      LOG.warn("The SFTP port {} did not close cleanly: {}", port, e.toString());
    }
  }

  private void acceptAll() {
    while (listener.isOpen()) {
      try {
        serve(listener.accept().get());
      } catch (ExecutionException | IOException e) {
        if (listener.isOpen()) {
          LOG.warn("The SFTP port {} cannot accept a connection: {}", port, e.getMessage());
          LockSupport.parkNanos(PAUSE_AFTER_FAILURE.toNanos());
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return;
      }
    }
  }

  private synchronized void serve(AsynchronousSocketChannel socket)
      throws IOException, InterruptedException {
    Optional<String> stranger =
        access.stranger(socket.getLocalAddress(), socket.getRemoteAddress());
    if (!listener.isOpen()
        || !users.areKnown()
        || !access.networks().admit(socket.getRemoteAddress(), socket.getLocalAddress(), "SFTP")) {
      socket.close();
    } else if (stranger.isPresent() && !settings.demandsAuthentication() && !users.areRequired()) {
      AllowedAccounts.log("SFTP", stranger.get());
      refuse(socket, stranger.get());
    } else if (users.gate().isClosed("frangipani")) {
      refuse(socket, RestoreGate.WHY);
    } else if (!limit.enter()) {
      refuse(socket, "Too many sessions");
    } else {
      try {
        started().adopt(socket).addCloseFutureListener(closed -> limit.leave());
      } catch (Exception | LinkageError e) { // the latter if SSHD is not on the class path
        limit.leave();
        LOG.error("The SFTP port {} cannot serve a connection: {}", port, e.toString());
        refuse(socket, "The server cannot serve SSH: see its log");
      }
    }
  }

  /** Its host keys, for a backup and its restore. */
  @InternalApi
  public HostKeyFolder hostKeys() {
    return new HostKeyFolder(this, folderForHostKey, sharedKeys);
  }

  synchronized void reloadHostKeys() throws IOException {
    if (keys != null) {
      keys.load();
    }
  }

  private SshService started() throws IOException {
    if (ssh == null) {
      keys = new HostKeys(folderForHostKey, sharedKeys, threads);
      ssh =
          SshService.start(
              settings,
              new Logins(settings, access, users, limit.shares()),
              keys,
              files,
              sockets,
              threads,
              port);
    }
    return ssh;
  }

  /**
   * SSH allows lines of text before the server's version (RFC 4253, 4.2). A new socket has space
   * for one.
   */
  private static void refuse(AsynchronousSocketChannel socket, String why)
      throws IOException, InterruptedException {
    try (socket) {
      socket.write(UTF_8.encode(why + "\r\n")).get();
    } catch (ExecutionException e) {
      LOG.debug("A refused client has left already", e);
    }
  }
}
