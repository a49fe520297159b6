package dev.troupe.app.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.net.port.Authorization;
import dev.troupe.zookeeper.ZooKeeperSettings;
import dev.troupe.zookeeper.protocol.Id;
import dev.troupe.zookeeper.tree.AclRules;
import java.security.MessageDigest;
import java.util.Optional;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;

/** Who may pass all ACLs over HTTP, and who may read within them. */
final class SuperUsers {
  static final RawHeader CHALLENGE =
      RawHeader.create("WWW-Authenticate", "Basic realm=\"zookeeper\"");

  private static final String KEY = "troupe.zookeeper.auth.super-users";
  private static final String KEYS = KEY + " or auth.sasl.super-users";

  private SuperUsers() {}

  /**
   * Why a request may not; empty if it may.
   *
   * @param authorization its header: HTTP's Basic, or "digest name:password" as in ZooKeeper
   */
  static Optional<String> refusal(ZooKeeperSettings settings, Optional<String> authorization) {
    if (settings.superUsers().isEmpty() && settings.saslUsers().superUsers().isEmpty()) {
      return settings.authRequired()
          ? Optional.of("this passes all ACLs and needs a super-user, but " + KEY + " names none")
          : Optional.empty();
    }
    Optional<byte[]> secret = authorization.flatMap(SuperUsers::secret);
    if (secret.isEmpty()) {
      return Optional.of("this passes all ACLs: give the name and password of one of " + KEYS);
    }
    return settings.superUsers().contains(AclRules.digest(secret.get()))
            || saslUser(settings, secret.get())
                .filter(settings.saslUsers().superUsers()::contains)
                .isPresent()
        ? Optional.empty()
        : Optional.of("this name and password are not among " + KEYS);
  }

  /** The same for what world:anyone may read: whoever ZooKeeper's port would serve may see it. */
  static Optional<String> refusalOfReader(
      ZooKeeperSettings settings, Optional<String> authorization) {
    boolean known =
        authorization
            .flatMap(SuperUsers::secret)
            .filter(secret -> isUser(settings, secret))
            .isPresent();
    return known || !settings.authRequired()
        ? Optional.empty()
        : Optional.of(
            "give the name and password of one of troupe.zookeeper.auth.users, super-users or sasl");
  }

  private static boolean isUser(ZooKeeperSettings settings, byte[] secret) {
    Id id = AclRules.digest(secret);
    return settings.users().contains(id)
        || settings.superUsers().contains(id)
        || saslUser(settings, secret).isPresent();
  }

  /** The user of the JAAS file whom "name:password" proves. */
  private static Optional<String> saslUser(ZooKeeperSettings settings, byte[] secret) {
    String name = new String(secret, UTF_8).split(":", 2)[0];
    return settings
        .saslUsers()
        .password(name)
        .filter(password -> MessageDigest.isEqual(secret, (name + ":" + password).getBytes(UTF_8)))
        .map(password -> name);
  }

  private static Optional<byte[]> secret(String header) {
    return Authorization.basic(header)
        .or(() -> Authorization.of("digest", header).map(it -> it.getBytes(UTF_8)));
  }
}
