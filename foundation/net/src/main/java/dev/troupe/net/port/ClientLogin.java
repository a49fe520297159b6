package dev.troupe.net.port;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.net.users.Login;
import dev.troupe.net.users.Shares;
import dev.troupe.net.users.Users;
import dev.troupe.net.users.Verifier;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Tracks who one connection is, and what it may do with a system. A secret of the port's own
 * settings gives the right to write. A connection that loses a right is closed, so that no
 * transaction or watch outlives it. From its login on it counts towards its user's share of the
 * port. Any thread may ask; only the connection's may log in.
 */
public final class ClientLogin {
  private enum Level {
    NONE,
    READ,
    WRITE,
    ADMIN
  }

  private static final int LOGIN_SECONDS = 10;

  private final Users users;
  private final String system;
  private final Optional<String> secret;
  private final Channel client;
  private final boolean stranger;
  private final ConnectionLimit limit;
  private final Shares.Holding place;
  private Optional<String> overShare = Optional.empty();
  private volatile Optional<Login> user = Optional.empty();
  private volatile boolean knowsSecret;
  private Level granted;
  private boolean paused;

  /** For a new connection, with the password of the port's own settings. */
  public ClientLogin(Users users, String system, Optional<String> secret, Channel client) {
    this.users = users;
    this.system = system;
    this.secret = secret;
    this.client = client;
    this.stranger = client.attr(ClientPort.STRANGER).get() != null;
    users.closeUnless(client, this::keepsRights);
    var unused = client.closeFuture().addListener(closed -> noteFailedHandshake());
    users.gate().dropAtClose(system, client);
    granted = level();
    ConnectionLimit ofPort = client.attr(ClientPort.LIMIT).get();
    limit = ofPort == null ? new ConnectionLimit("no port", 1) : ofPort;
    place = limit.shares().open();
    var unusedRelease = client.closeFuture().addListener(closed -> place.close());
    if (ofPort != null && isDemanded()) {
      Future<?> watch =
          client
              .eventLoop()
              .scheduleWithFixedDelay(
                  this::makeSpace, LOGIN_SECONDS, LOGIN_SECONDS, TimeUnit.SECONDS);
      var unusedToo = client.closeFuture().addListener(closed -> watch.cancel(false));
    }
  }

  /** Connections that never log in belong to no share, and could fill the reserve. */
  private void makeSpace() {
    if (limit.isCrowded() && !mayRead()) {
      disconnect();
    }
  }

  public void disconnect() {
    var unused = client.close();
  }

  /**
   * Why the last login did not count though its secret was right. The connection is anonymous then,
   * and the protocol must end it.
   */
  public Optional<String> overShare() {
    return overShare;
  }

  private void noteFailedHandshake() {
    SslHandler tls = client.pipeline().get(SslHandler.class);
    if (tls != null) {
      users.audit().handshakeFailed(system, client.remoteAddress(), tls.handshakeFuture().cause());
    }
  }

  private boolean keepsRights() {
    Level before = granted;
    granted = level();
    return granted.compareTo(before) >= 0;
  }

  private Level level() {
    if (user.filter(Login::isAdmin).isPresent()) {
      return Level.ADMIN;
    }
    return mayWrite() ? Level.WRITE : mayRead() ? Level.READ : Level.NONE;
  }

  /** Whether this client gets nothing without a login. */
  public boolean isDemanded() {
    return stranger || isPossible();
  }

  private boolean isPossible() {
    return secret.isPresent() || users.areRequired();
  }

  /** Whether it is another account of this machine. */
  public boolean isStranger() {
    return stranger;
  }

  /** See {@link ClientPort#refusal}. */
  public Optional<String> refusal(String port) {
    return ClientPort.refusal(client, port, isPossible());
  }

  public boolean mayRead() {
    Optional<Login> now = user;
    return now.isPresent() ? now.get().mayRead(system) : knowsSecret || !isDemanded();
  }

  public boolean mayWrite() {
    Optional<Login> now = user;
    return now.isPresent() ? now.get().mayWrite(system) : knowsSecret || !isDemanded();
  }

  /** Whether it has shown a password or a certificate of the port's own settings. */
  public boolean knowsSecret() {
    return knowsSecret;
  }

  /** Empty unless it has logged in as a user of the list. */
  public Optional<Login> user() {
    return user;
  }

  /** Logs in by a secret alone: a user's, or the port's own. */
  public boolean byToken(String token) {
    if (secret
        .filter(it -> MessageDigest.isEqual(token.getBytes(UTF_8), it.getBytes(UTF_8)))
        .isPresent()) {
      byOwnSecret();
      return true;
    }
    return as(users.byToken(token));
  }

  /** Logs a user in, unless the password is wrong or the user may not read the system. */
  public boolean byPassword(String name, String password) {
    return as(users.byPassword(name, password));
  }

  /** The same by the response to a challenge; see {@link Users#byProof}. */
  public boolean byProof(String name, Predicate<Verifier> matches) {
    return as(users.byProof(name, matches));
  }

  /** The protocol has checked a password or a certificate of the port's own settings. */
  public void byOwnSecret() {
    become(Optional.empty(), true);
  }

  /** Makes it anonymous again. */
  public void logOut() {
    become(Optional.empty(), false);
  }

  private boolean as(Optional<Login> proved) {
    boolean admitted = proved.filter(it -> it.mayRead(system)).isPresent();
    if (admitted) {
      become(proved, false);
    }
    return admitted;
  }

  private void become(Optional<Login> proved, boolean bySecret) {
    boolean named = bySecret || proved.isPresent();
    overShare = named ? place.hold(proved, 1) : Optional.empty();
    if (!named || overShare.isPresent()) {
      place.set(0);
    }
    knowsSecret = bySecret && overShare.isEmpty();
    user = proved.filter(it -> overShare.isEmpty());
    granted = level();
  }

  /** Where there are users, logs a failed login and holds the connection's answers back a while. */
  public void failed(String port, String name) {
    failed(port, name, () -> {});
  }

  /** The same for a connection that stays. It takes no request while it {@link #isPaused}. */
  public void failed(String port, String name, Runnable resume) {
    if (overShare.isPresent()) {
      return;
    }
    if (!users.areRequired() || paused) {
      users.refused(port, name, client.remoteAddress());
      return;
    }
    paused = true;
    HeldOutput held = new HeldOutput();
    client.pipeline().addFirst(held);
    Runnable release =
        () -> {
          paused = false;
          held.release();
          resume.run();
        };
    long millis = users.failed(port, name, client.remoteAddress()).toMillis();
    var unused = client.eventLoop().schedule(release, millis, TimeUnit.MILLISECONDS);
  }

  public boolean isPaused() {
    return paused;
  }
}
