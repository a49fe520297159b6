package dev.troupe.app.kv;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.process.Waits;
import dev.troupe.net.tls.ClientTls;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import javax.net.ssl.SSLException;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Executes one command after the other, each against whichever node answers, within a limit. Writes
 * go through a session: repeated against another node they are executed once.
 */
public final class StoreClient implements AutoCloseable {

  private static final Duration PAUSE = Duration.ofMillis(100);
  private static final Duration CONNECT_LIMIT = Duration.ofSeconds(1);

  /** Well above an election. A node that takes longer may be cut off, so the next is tried. */
  private static final Duration REPLY_LIMIT = Duration.ofSeconds(6);

  private static final int WINDOW = 1;

  private final List<Endpoint> nodes;
  private final Function<Endpoint, Optional<String>> passwords;
  private final Optional<ClientTls> tls;
  private final Duration limit;
  private final String session =
      "cli-"
          + ProcessHandle.current().pid()
          + "-"
          + Long.toHexString(new SecureRandom().nextLong());
  private int node;
  private long sequence;
  private boolean sessionUsed;
  private StoreConnection connection;
  private boolean connectionHasSession;
  private Optional<JedisDataException> refusal = Optional.empty();
  private boolean somebodyIsThere;
  private Optional<String> name = Optional.empty();

  /** Nodes whose certificate was refused, and why. */
  private final Map<Endpoint, String> untrusted = new LinkedHashMap<>();

  /** Nodes that have said that they serve nobody any more. */
  private final Set<Endpoint> removed = new HashSet<>();

  /**
   * @param nodes those to try, in this order
   * @param limit for each command, over all tries
   */
  public StoreClient(List<Endpoint> nodes, Optional<String> password, Duration limit) {
    this(nodes, password, Optional.empty(), limit);
  }

  /** The same, over TLS if that is given. */
  public StoreClient(
      List<Endpoint> nodes, Optional<String> password, Optional<ClientTls> tls, Duration limit) {
    this(nodes, tls, limit, any -> password);
  }

  /** The same, with a password for each node. */
  public StoreClient(
      List<Endpoint> nodes,
      Optional<ClientTls> tls,
      Duration limit,
      Function<Endpoint, Optional<String>> passwords) {
    this.tls = tls;
    this.nodes = List.copyOf(nodes);
    this.passwords = passwords;
    this.limit = limit;
  }

  /** Names its connections. It must come before the first command. */
  public StoreClient named(Optional<String> name) {
    this.name = name;
    return this;
  }

  /** A command that changes nothing. */
  public Object read(String... words) {
    return execute(false, List.of(), raw(words));
  }

  /** A command that is executed once, however often it has to be sent. */
  public Object write(String... words) {
    sequence++;
    return execute(true, List.of(), raw(words));
  }

  /** Commands of any bytes that are executed together and once; fails if one of them does. */
  public void writeAll(List<byte[][]> commands) {
    sequence++;
    if (commands.size() == 1) { // may be larger than a transaction can be
      execute(true, List.of(), commands.get(0));
      return;
    }
    List<byte[][]> queued = new ArrayList<>(commands);
    queued.add(0, raw("MULTI"));
    for (Object reply : (List<?>) execute(true, queued, raw("EXEC"))) {
      if (reply instanceof JedisDataException e) {
        throw CommandFailure.failed(words(e), e);
      }
    }
  }

  private static byte[][] raw(String... words) {
    return Arrays.stream(words).map(StoreConnection::bytes).toArray(byte[][]::new);
  }

  private Object execute(boolean write, List<byte[][]> before, byte[][] words) {
    long deadline = System.nanoTime() + limit.toNanos();
    refusal = Optional.empty();
    somebodyIsThere = false;
    do {
      Duration left = Duration.ofNanos(Math.max(1_000_000, deadline - System.nanoTime()));
      try {
        connect(write, left);
        before.forEach(connection::send);
        before.forEach(sent -> connection.reply());
        return attempt(write, words);
      } catch (JedisConnectionException e) {
        failIfNoneIsTrusted(e);
        disconnect();
      } catch (JedisDataException e) {
        refusal = Optional.of(e);
        if (isRemoved(e)) {
          removed.add(nodes.get(node));
        }
        disconnect();
        if (!isWorthARetry(e)) {
          throw CommandFailure.failed(words(e), e);
        }
      }
    } while (!removed.containsAll(nodes) && System.nanoTime() < deadline && Waits.pause(PAUSE));
    throw gaveUp();
  }

  private void failIfNoneIsTrusted(JedisConnectionException error) {
    if (error.getCause() instanceof SSLException why
        && why.getCause() instanceof CertificateException) {
      untrusted.put(nodes.get(node), why.getMessage());
      if (untrusted.keySet().containsAll(nodes)) {
        throw notTrusted();
      }
    }
  }

  private CommandFailure notTrusted() {
    var first = untrusted.entrySet().iterator().next();
    return CommandFailure.failed(
        "the certificate of %s is not trusted (--cacert names the authority): %s"
            .formatted(first.getKey(), first.getValue()));
  }

  private static boolean isRemoved(JedisDataException error) {
    return String.valueOf(error.getMessage()).startsWith("CLUSTERDOWN this node was removed");
  }

  private void connect(boolean write, Duration left) {
    if (connection == null) {
      Duration connectLimit = shorter(left, CONNECT_LIMIT);
      connection =
          StoreConnection.open(
              nodes.get(node),
              passwords.apply(nodes.get(node)),
              tls,
              connectLimit,
              shorter(left, REPLY_LIMIT));
      somebodyIsThere = true;
      if (name.isPresent()) {
        connection.send(raw("CLIENT", "SETNAME", name.get()));
        connection.reply();
      }
    }
    if (write && !connectionHasSession) {
      connection.openSession(session, WINDOW, sessionUsed);
      connectionHasSession = true;
    }
  }

  private static Duration shorter(Duration a, Duration b) {
    return a.compareTo(b) < 0 ? a : b;
  }

  private Object attempt(boolean write, byte[][] words) {
    if (write) {
      sessionUsed = true;
      connection.sendNumbered(sequence, words);
    } else {
      connection.send(words);
    }
    return connection.reply();
  }

  /** True for the errors by which a node says that it did not execute the command just now. */
  static boolean isWorthARetry(JedisDataException error) {
    String message = String.valueOf(error.getMessage());
    return message.startsWith("CLUSTERDOWN")
        || message.startsWith("LOADING Redis is loading") // an unfinished restore may never end
        || message.startsWith("TRYAGAIN")
        || message.startsWith("BUSY")
        || message.startsWith("UNKNOWN");
  }

  /** What a node answered; where it wants a password, also how to say it. */
  static String words(JedisDataException error) {
    String message = String.valueOf(error.getMessage());
    boolean refused = message.startsWith("NOAUTH") || message.startsWith("WRONGPASS");
    return refused
        ? message
            + ": say the password in TROUPE_PASSWORD, or name its file by --password-file; a user needs a right to store"
        : message.replace(", and not run 'troupe.session'", "");
  }

  private CommandFailure gaveUp() {
    if (refusal.isPresent()) {
      return new CommandFailure(ExitCode.DEGRADED, refusal.get().getMessage(), refusal.get());
    }
    if (somebodyIsThere) {
      return new CommandFailure(
          ExitCode.DEGRADED,
          "nodes are there, but none executed the command in "
              + limit.toSeconds()
              + " s; `troupe status` shows whether the store has a leader");
    }
    if (!untrusted.isEmpty()) {
      return notTrusted();
    }
    String how = tls.isPresent() ? " over TLS" : "";
    return new CommandFailure(
        ExitCode.NOBODY, "nobody answers" + how + " within " + limit.toSeconds() + " s: " + nodes);
  }

  private void disconnect() {
    close();
    node = (node + 1) % nodes.size();
  }

  @Override
  public void close() {
    if (connection != null) {
      connection.close();
      connection = null;
      connectionHasSession = false;
    }
  }
}
