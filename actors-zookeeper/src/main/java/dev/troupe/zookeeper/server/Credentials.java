package dev.troupe.zookeeper.server;

import dev.troupe.net.users.Login;
import dev.troupe.zookeeper.ZooKeeperSettings;
import dev.troupe.zookeeper.protocol.ErrorCode;
import dev.troupe.zookeeper.protocol.Id;
import dev.troupe.zookeeper.protocol.Refusal;
import dev.troupe.zookeeper.protocol.Request;
import dev.troupe.zookeeper.protocol.Response;
import dev.troupe.zookeeper.protocol.SaslIds;
import dev.troupe.zookeeper.tree.AclRules;
import java.util.ArrayList;
import java.util.List;

/**
 * The identities that one connection has proved. They end with it; a client proves them again.
 *
 * @param admitted whether the connection may ask anything at all
 */
record Credentials(List<Id> ids, boolean admitted) {
  /** Each write carries all identities through the log. */
  private static final int MAX_IDS = 32;

  private static final int MAX_SECRET_BYTES = 1024;

  /** Of a new connection: its address, and its certificate if it has shown one. */
  static Credentials of(List<Id> ids, ZooKeeperSettings settings) {
    return new Credentials(ids, !settings.authRequired() || has(ids, Id.X509));
  }

  private static boolean has(List<Id> ids, String scheme) {
    return ids.stream().anyMatch(id -> id.scheme().equals(scheme));
  }

  /** Any password proves some digest; only ACLs and the list of users give that a meaning. */
  Credentials plus(Request.Auth auth, ZooKeeperSettings settings) throws Refusal {
    if (!auth.scheme().equals(Id.DIGEST)) {
      Refusal.unless(!auth.scheme().equals(Id.SUPER.scheme()), ErrorCode.AUTH_FAILED);
      Refusal.unless(!auth.scheme().equals(Id.SASL), ErrorCode.AUTH_FAILED);
      Refusal.unless(has(shown(), auth.scheme()), ErrorCode.AUTH_FAILED);
      return this;
    }
    Refusal.unless(
        auth.secret() != null && auth.secret().length <= MAX_SECRET_BYTES, ErrorCode.AUTH_FAILED);
    Id proved = AclRules.digest(auth.secret());
    return plus(proved, settings.users().contains(proved), settings.superUsers().contains(proved));
  }

  /** With a user who has logged in by SASL. */
  Credentials plusSasl(String user, ZooKeeperSettings settings) throws Refusal {
    boolean superUser = settings.saslUsers().superUsers().contains(user);
    return plus(SaslIds.stored(new Id(Id.SASL, user)), true, superUser);
  }

  /** With a user of the cluster's list, whom ACLs name by its id, as one of SASL. */
  Credentials plus(Login user) throws Refusal {
    Credentials named = plus(SaslIds.stored(new Id(Id.SASL, user.id())), true, false);
    return user.isAdmin() ? named.plus(Id.SUPER, true, false) : named;
  }

  private Credentials plus(Id proved, boolean known, boolean superUser) throws Refusal {
    if (ids.contains(proved)) {
      return this;
    }
    Refusal.unless(ids.size() < MAX_IDS, ErrorCode.AUTH_FAILED);
    List<Id> more = new ArrayList<>(ids);
    more.add(proved);
    if (superUser) {
      more.add(Id.SUPER);
    }
    return new Credentials(List.copyOf(more), admitted || superUser || known);
  }

  Response whoAmI() {
    return new Response.Identities(shown());
  }

  private List<Id> shown() {
    return ids.stream().map(id -> AclRules.withoutDigest(SaslIds.shown(id), "")).toList();
  }
}
