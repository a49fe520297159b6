package dev.troupe.frangipani.sftp;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.net.audit.Audit;
import dev.troupe.net.audit.AuditEvent;
import dev.troupe.net.audit.Origin;
import dev.troupe.net.port.PortAccess;
import dev.troupe.net.port.SecretFile;
import dev.troupe.net.users.Login;
import dev.troupe.net.users.Shares;
import dev.troupe.net.users.Users;
import java.io.IOException;
import java.security.MessageDigest;
import java.security.PublicKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.sshd.common.AttributeRepository.AttributeKey;
import org.apache.sshd.common.SshConstants;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.config.keys.PublicKeyEntry;
import org.apache.sshd.common.digest.BuiltinDigests;
import org.apache.sshd.common.session.Session;
import org.apache.sshd.common.session.SessionContext;
import org.apache.sshd.common.session.SessionListener;
import org.apache.sshd.common.util.buffer.Buffer;
import org.apache.sshd.server.auth.UserAuthFactory;
import org.apache.sshd.server.auth.UserAuthNone;
import org.apache.sshd.server.auth.UserAuthNoneFactory;
import org.apache.sshd.server.auth.password.UserAuthPasswordFactory;
import org.apache.sshd.server.auth.pubkey.UserAuthPublicKeyFactory;
import org.apache.sshd.server.session.ServerSession;

/** Checks logins against the cluster's users, and against the port's own keys and password. */
final class Logins implements SessionListener {
  private static final String PORT = "SFTP";

  /** A client tries all its keys in turn, so a refused key alone is no failed login. */
  private static final Duration AFTER_WRONG_KEY = Duration.ofMillis(100);

  private record Admitted(Optional<Login> user, BooleanSupplier isValid, Audit audit) {}

  /** An offer of a key sets it, too. The attempt that succeeds is the last to do so. */
  private static final AttributeKey<Admitted> ADMITTED = new AttributeKey<>();

  private static final AttributeKey<String> REFUSED_NAME = new AttributeKey<>();
  private static final AttributeKey<Runnable> END_WATCH = new AttributeKey<>();
  private static final AttributeKey<Shares.Holding> PLACE = new AttributeKey<>();

  private final SftpSettings settings;
  private final PortAccess access;
  private final Users users;
  private final Shares shares;
  private final Optional<byte[]> password;

  Logins(SftpSettings settings, PortAccess access, Users users, Shares shares) throws IOException {
    this.shares = shares;
    this.settings = settings;
    this.access = access;
    this.users = users;
    this.password =
        settings.passwordFile().isPresent()
            ? Optional.of(
                SecretFile.firstLine(
                        SftpSettings.PATH + "password-file", settings.passwordFile().get())
                    .getBytes(UTF_8))
            : Optional.empty();
  }

  /** Empty for a client that may do everything. */
  static Optional<Login> user(SessionContext session) {
    return session.getAttribute(ADMITTED).user();
  }

  /** Writes the audit log's line for a folder that the session has deleted. */
  static void deletedFolder(SessionContext session, String path) {
    Origin origin = Origin.of(user(session), PORT, session.getRemoteAddress());
    session
        .getAttribute(ADMITTED)
        .audit()
        .record(AuditEvent.folderDeleted(origin, "frangipani", path));
  }

  /** Some libraries never try "none", but begin with the password or key that they were given. */
  List<UserAuthFactory> methods() {
    List<UserAuthFactory> methods = new ArrayList<>();
    boolean both = !settings.demandsAuthentication() || users.areRequired();
    if (isOpen()) {
      methods.add(new Anonymous());
    }
    if (both || settings.authorizedKeys().isPresent()) {
      methods.add(UserAuthPublicKeyFactory.INSTANCE);
    }
    if (both || password.isPresent()) {
      methods.add(UserAuthPasswordFactory.INSTANCE);
    }
    return methods;
  }

  boolean byKey(String name, PublicKey key, ServerSession session) {
    String line = PublicKeyEntry.toString(key);
    boolean own =
        settings.authorizedKeys().filter(it -> AuthorizedKeys.admit(it, line)).isPresent();
    String fingerprint = KeyUtils.getFingerPrint(BuiltinDigests.sha256, key);
    if (admit(session, users.bySshKey(name, fingerprint), own)) {
      return true;
    }
    session.setAttribute(REFUSED_NAME, name);
    return refuseAfter(AFTER_WRONG_KEY);
  }

  boolean byPassword(String name, String given, ServerSession session) {
    boolean own =
        password.filter(it -> MessageDigest.isEqual(given.getBytes(UTF_8), it)).isPresent();
    return admit(session, users.byPassword(name, given), own)
        || refuseAfter(users.failed(PORT, name, session.getRemoteAddress()));
  }

  private boolean admit(Session session, Optional<Login> user, boolean ownCredential) {
    // Another account may have connected while there were users, and wait for the last to go.
    boolean own = access.stranger(session.getLocalAddress(), session.getRemoteAddress()).isEmpty();
    BooleanSupplier isValid =
        () ->
            user.map(it -> it.maySee("frangipani", "/")).orElse(ownCredential || (own && isOpen()));
    session.setAttribute(ADMITTED, new Admitted(user, isValid, users.audit()));
    return isValid.getAsBoolean();
  }

  private boolean isOpen() {
    return !settings.demandsAuthentication() && !users.areRequired();
  }

  /** The thread is the session's own meanwhile. */
  private static boolean refuseAfter(Duration delay) {
    try {
      Thread.sleep(delay.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return false;
  }

  @Override
  public void sessionCreated(Session session) {
    session.setAttribute(PLACE, shares.open());
    session.setAttribute(END_WATCH, users.onChange(() -> closeIfRevoked(session)));
  }

  @Override
  public void sessionEvent(Session session, Event event) {
    closeIfRevoked(session);
    if (event == Event.Authenticated) {
      session.getAttribute(PLACE).hold(user(session), 1).ifPresent(why -> refuse(session, why));
    }
  }

  /**
   * SSHD tells of a login between encrypting its answer and sending it. A packet of this thread
   * would overtake that answer, and the client could decrypt neither.
   */
  private static void refuse(Session session, String why) {
    session
        .getFactoryManager()
        .getScheduledExecutorService()
        .execute(() -> disconnect(session, why));
  }

  private static void disconnect(Session session, String why) {
    try {
      session.disconnect(SshConstants.SSH2_DISCONNECT_TOO_MANY_CONNECTIONS, why);
    } catch (IOException gone) {
      session.close(true);
    }
  }

  private static void closeIfRevoked(Session session) {
    if (session.isAuthenticated() && !session.getAttribute(ADMITTED).isValid().getAsBoolean()) {
      session.close(true);
    }
  }

  @Override
  public void sessionClosed(Session session) {
    Optional.ofNullable(session.getAttribute(END_WATCH)).ifPresent(Runnable::run);
    Optional.ofNullable(session.getAttribute(PLACE)).ifPresent(Shares.Holding::close);
    String refused = session.getAttribute(REFUSED_NAME);
    if (refused != null && !session.isAuthenticated()) {
      users.failed(PORT, refused, session.getRemoteAddress());
    }
  }

  /** The method "none". The first user may have come since it was offered. */
  private final class Anonymous extends UserAuthNoneFactory {
    @Override
    public UserAuthNone createUserAuth(ServerSession session) {
      return new UserAuthNone() {
        @Override
        public Boolean doAuth(Buffer buffer, boolean init) {
          return admit(session, Optional.empty(), false);
        }
      };
    }
  }
}
