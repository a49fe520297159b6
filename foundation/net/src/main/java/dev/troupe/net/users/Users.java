package dev.troupe.net.users;

import com.typesafe.config.Config;
import dev.troupe.net.CheckedConfig;
import dev.troupe.net.audit.Action;
import dev.troupe.net.audit.Audit;
import dev.troupe.net.audit.AuditEvent;
import dev.troupe.net.audit.Origin;
import dev.troupe.net.restore.RestoreGate;
import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's view of the cluster's users, against which its ports check logins. It is empty and
 * demands no login until the node fills it. No method blocks.
 */
public final class Users implements Extension {
  private static final Logger LOG = LoggerFactory.getLogger(Users.class);
  private static final String ALWAYS = "troupe.clients.login-required";
  private static final int WAIT_SECONDS = 10;
  private static final int USUAL_RESERVE_PERCENT = 10;
  private static final ExtensionId<Users> ID =
      new ExtensionId<>() {
        @Override
        public Users createExtension(ActorSystem<?> system) {
          Config config = system.settings().config();
          return new Users(
              config.hasPath(ALWAYS) && config.getBoolean(ALWAYS),
              Audit.get(system),
              reserveIn(config));
        }
      };

  /** An access key and its user. The login counts only once the port has checked the signature. */
  public record Signer(AccessKey key, Login login) {}

  private record View(
      boolean known,
      Map<String, User> byName,
      Map<String, User> byId,
      Map<String, String> nameByHash,
      Map<String, Signer> signers) {}

  private final Set<Runnable> listeners = ConcurrentHashMap.newKeySet();
  private final FailedLogins failures = new FailedLogins();
  private final RestoreGate gate = new RestoreGate();
  private final boolean always;
  final int reservePercent;
  private final Audit audit;
  private volatile View view = new View(true, Map.of(), Map.of(), Map.of(), Map.of());

  /** An empty list, for a port outside a node. */
  public Users() {
    this(false, new Audit(), USUAL_RESERVE_PERCENT);
  }

  private Users(boolean always, Audit audit, int reservePercent) {
    this.audit = audit;
    this.always = always;
    this.reservePercent = reservePercent;
  }

  /** Reads {@link ShareRules#RESERVE}, and throws with its key if it is out of bounds. */
  private static int reserveIn(Config config) {
    return config.hasPath(ShareRules.RESERVE)
        ? new CheckedConfig(config, "troupe.clients").count("reserve-percent", 0, 50)
        : USUAL_RESERVE_PERCENT;
  }

  /** The one of this ActorSystem. */
  public static Users get(ActorSystem<?> system) {
    return ID.apply(system);
  }

  /** The node's audit log, for a port that has no ActorSystem at hand. */
  public Audit audit() {
    return audit;
  }

  /** The systems that take no clients for now, whoever they are. */
  public RestoreGate gate() {
    return gate;
  }

  /** Whether a client must log in. A password in the port's own settings still counts. */
  public boolean areRequired() {
    View now = view;
    return always || !now.known() || !now.byName().isEmpty();
  }

  /** Whether the settings demand a login even while there are no users. */
  public boolean areAlwaysRequired() {
    return always;
  }

  /**
   * False until a node with a new folder has heard whether the cluster has users. A port lets its
   * clients wait meanwhile, because a refusal would be wrong in a cluster without users.
   */
  public boolean areKnown() {
    return view.known();
  }

  /**
   * Completes once they {@link #areKnown}, or after ten seconds. A port turns its clients away if
   * they are still unknown then. The caller may end its wait earlier by completing it.
   */
  public CompletableFuture<Void> whenKnown() {
    CompletableFuture<Void> known = new CompletableFuture<>();
    Runnable check =
        () -> {
          if (areKnown()) {
            known.complete(null);
          }
        };
    Runnable cancel = onChange(check);
    var unused = known.whenComplete((done, failure) -> cancel.run());
    check.run();
    return known.completeOnTimeout(null, WAIT_SECONDS, TimeUnit.SECONDS);
  }

  /** Checks a name and its secret. */
  public Optional<Login> byPassword(String name, String secret) {
    return byToken(secret).filter(login -> login.name().equals(name));
  }

  /** Checks a secret alone, which tells its user. */
  public Optional<Login> byToken(String secret) {
    String hash = Verifier.sha256Of(secret);
    return Optional.ofNullable(view.nameByHash().get(hash))
        .flatMap(name -> byProof(name, verifier -> verifier.sha256().equals(hash)));
  }

  /** Checks the response to a challenge: tries the user's secrets, and stops at the first match. */
  public Optional<Login> byProof(String name, Predicate<Verifier> matches) {
    return find(name)
        .flatMap(
            user ->
                user.secrets().stream()
                    .filter(matches)
                    .findFirst()
                    .map(proved -> login(user, proved)));
  }

  /** For work that goes on after its user's login was checked, such as a job. It takes an id. */
  public Login named(String id) {
    return new Login(this, withId(id).map(User::name).orElse(User.nameIn(id)), id, user -> true);
  }

  /** Whether somebody who is no administrator may write the system. */
  public boolean hasWriterOf(String system) {
    return view.byName().values().stream()
        .flatMap(user -> user.rights().stream())
        .anyMatch(right -> right.write() && right.system().equals(system));
  }

  /** Finds an access key by its id. */
  public Optional<Signer> byAccessKey(String id) {
    return Optional.ofNullable(view.signers().get(id));
  }

  private Login login(User as, Verifier proved) {
    return new Login(this, as.name(), as.id(), user -> user.secrets().contains(proved));
  }

  /** Checks that a key is the user's. The caller checks the signature. */
  public Optional<Login> bySshKey(String name, String fingerprint) {
    return find(name)
        .map(as -> new Login(this, name, as.id(), user -> user.sshKeys().contains(fingerprint)))
        .filter(Login::isValid);
  }

  /**
   * Logs a failed login.
   *
   * @param name as the client gave it, or ""; logged only if it is a user's, as it may be a secret
   * @return how long the port must hold back its refusal, and the connection's further requests
   */
  public Duration failed(String port, String name, SocketAddress client) {
    String host = client instanceof InetSocketAddress ip ? ip.getHostString() : "this machine";
    refused(port, name, client);
    FailedLogins.Streak streak = failures.add(host, System.nanoTime());
    if (streak.isLogged()) {
      String who = find(name).map(User::name).orElse("an unknown user");
      LOG.warn(
          "failed login of {} at the {} port from {} ({} in a row)",
          who,
          port,
          host,
          streak.count());
    }
    return streak.delay();
  }

  /** Only the audit log's part of {@link #failed}. */
  public void refused(String port, String name, SocketAddress client) {
    String user = find(name).map(User::id).orElse("");
    audit.record(AuditEvent.of(Action.LOGIN_REFUSED, new Origin(user, port, Origin.host(client))));
  }

  /**
   * Calls back after each change; the listener must not block.
   *
   * @return ends the calls
   */
  public Runnable onChange(Runnable listener) {
    listeners.add(listener);
    return () -> listeners.remove(listener);
  }

  /**
   * After each change asks on the connection's thread whether it may stay, and closes it if not.
   */
  public void closeUnless(Channel connection, BooleanSupplier admitted) {
    Runnable check =
        () -> {
          if (!admitted.getAsBoolean()) {
            var unused = connection.close();
          }
        };
    Runnable cancel = onChange(() -> connection.eventLoop().execute(check));
    var unused = connection.closeFuture().addListener(closed -> cancel.run());
  }

  /** Replaces the list. */
  public void update(Collection<User> all) {
    update(all, true);
  }

  /** The same, for a list that may not be {@link #areKnown known} yet. */
  public void update(Collection<User> all, boolean known) {
    View next = new View(known, new HashMap<>(), new HashMap<>(), new HashMap<>(), new HashMap<>());
    for (User user : all) {
      next.byName().put(user.name(), user);
      next.byId().put(user.id(), user);
      for (Verifier secret : user.secrets()) {
        next.nameByHash().put(secret.sha256(), user.name());
        AccessKey key = new AccessKey(secret.s3Secret());
        next.signers().put(key.id(), new Signer(key, login(user, secret)));
      }
    }
    view = next;
    for (Runnable listener : listeners) {
      try {
        listener.run();
      } catch (RuntimeException e) { // a port that is closing must not keep the others uninformed
        LOG.warn("a port has missed a change of the users", e);
      }
    }
  }

  Optional<User> find(String name) {
    return Optional.ofNullable(view.byName().get(name));
  }

  Optional<User> withId(String id) {
    return Optional.ofNullable(view.byId().get(id));
  }
}
