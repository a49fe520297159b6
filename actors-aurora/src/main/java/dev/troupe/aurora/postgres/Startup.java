package dev.troupe.aurora.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.aurora.AuroraNode;
import dev.troupe.aurora.port.PortSettings;
import dev.troupe.aurora.postgres.wire.Message;
import dev.troupe.aurora.postgres.wire.PgError;
import dev.troupe.net.port.ClientLogin;
import dev.troupe.net.restore.RestoreGate;
import dev.troupe.net.users.Verifier;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A connection until its client has logged in: TLS, the first message, and the password. */
final class Startup {
  static final int VERSION_3 = 3 << 16;

  /** Nobody who has not logged in makes the port hold more. */
  static final int MAX_BYTES = 10_000;

  private static final int CANCEL_REQUEST = 80877102;
  private static final int SSL_REQUEST = 80877103;
  private static final int GSS_REQUEST = 80877104;
  private static final int AUTHENTICATED = 0;
  private static final int SASL = 10;
  private static final int SASL_CONTINUE = 11;
  private static final int SASL_FINAL = 12;
  private static final Pattern OPTION = Pattern.compile("(?:-c *|--)([\\w.-]+)=((?:\\\\.|\\S)*+)");

  private final Connection connection;
  private final PortState shared;
  private final ClientLogin login;
  private final Replies replies;
  private final boolean admitted;
  private boolean encrypted;

  /** Of the first message; null before it. */
  private Map<String, String> wanted;

  private Scram exchange;

  Startup(
      Connection connection,
      PortState shared,
      ClientLogin login,
      Replies replies,
      boolean admitted) {
    this.connection = connection;
    this.shared = shared;
    this.login = login;
    this.replies = replies;
    this.admitted = admitted;
  }

  /** The first messages have no byte for their type. */
  boolean expectsType() {
    return wanted != null;
  }

  void receive(Message message) {
    if (wanted != null) {
      password(message);
      return;
    }
    int code = message.int32();
    if (code == CANCEL_REQUEST) {
      shared.cancel(((long) message.int32() << 32) | Integer.toUnsignedLong(message.int32()));
      connection.end();
    } else if (code == SSL_REQUEST && shared.tls().isPresent() && !encrypted) {
      encrypted = true;
      connection.encrypt(shared.tls().get());
    } else if (code == SSL_REQUEST || code == GSS_REQUEST) {
      replies.oneByte('N');
    } else if (code >> 16 == VERSION_3 >> 16) {
      start(message, code);
    } else {
      throw PgError.fatal("0A000", "unsupported frontend protocol: the server speaks 3.0");
    }
  }

  private void start(Message message, int version) {
    wanted = new HashMap<>();
    for (String name = message.string(); !name.isEmpty(); name = message.string()) {
      wanted.put(name.toLowerCase(Locale.ROOT), message.string());
    }
    message.end();
    for (Matcher it = OPTION.matcher(wanted.getOrDefault("options", "")); it.find(); ) {
      wanted.put(
          it.group(1).toLowerCase(Locale.ROOT).replace('-', '_'),
          it.group(2).replaceAll("\\\\(.)", "$1"));
    }
    Optional<String> refusal = login.refusal("sql");
    if (refusal.isPresent()) {
      throw PgError.fatal("28000", refusal.get());
    }
    if (shared.users().gate().isClosed(AuroraNode.ROLE)) {
      throw PgError.fatal("57P03", RestoreGate.WHY);
    }
    if (!admitted) {
      throw PgError.fatal(
          "53300", "too many clients already: see " + PortSettings.SECTION + ".max-connections");
    }
    if (!encrypted && connection.mustEncrypt()) {
      throw PgError.fatal("28000", "this port demands TLS: connect with sslmode=verify-full");
    }
    List<String> extensions =
        wanted.keySet().stream().filter(it -> it.startsWith("_pq_.")).toList();
    if (version != VERSION_3 || !extensions.isEmpty()) {
      replies.negotiateVersion(extensions);
    }
    if (login.isDemanded()) {
      replies.authentication(SASL, Scram.MECHANISM + "\0\0");
    } else {
      logIn();
    }
  }

  private void password(Message message) {
    if (message.type != 'p' || (exchange == null && !message.string().equals(Scram.MECHANISM))) {
      throw PgError.violation("expected a message of " + Scram.MECHANISM);
    }
    String user = wanted.getOrDefault("user", "");
    if (exchange == null) {
      String first = new String(message.bytes(message.int32()), UTF_8);
      Optional<Scram.Keys> own = shared.keys().filter(keys -> !shared.users().areRequired());
      exchange = new Scram(first, own.map(Scram.Keys::salt).orElse(Verifier.scramSalt(user)));
      replies.authentication(SASL_CONTINUE, exchange.serverFirst);
    } else {
      check(user, new String(message.rest(), UTF_8));
      if (login.overShare().isPresent()) {
        throw PgError.fatal("53300", "too many connections: " + login.overShare().get());
      }
      replies.authentication(SASL_FINAL, exchange.serverFinal());
      logIn();
    }
  }

  private void check(String user, String proof) {
    if (login.byProof(
        user, secret -> exchange.proves(proof, Scram.Keys.of(secret, exchange.salt)))) {
      return;
    } else if (ownKeys().filter(keys -> exchange.proves(proof, keys)).isEmpty()) {
      login.failed("sql", user);
      throw PgError.fatal("28P01", "password authentication failed");
    }
    login.byOwnSecret();
  }

  /** The port's own password holds under any name, so beside users it takes that name's salt. */
  private Optional<Scram.Keys> ownKeys() {
    return shared
        .keys()
        .filter(keys -> Arrays.equals(keys.salt(), exchange.salt))
        .or(() -> shared.settings().password().map(it -> Scram.Keys.of(it, exchange.salt)));
  }

  private void logIn() {
    replies.authentication(AUTHENTICATED, "");
    connection.loggedIn(wanted);
  }
}
