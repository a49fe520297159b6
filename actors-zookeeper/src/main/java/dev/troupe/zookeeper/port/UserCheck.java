package dev.troupe.zookeeper.port;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.net.port.ClientLogin;
import dev.troupe.net.users.Login;
import dev.troupe.zookeeper.ZooKeeperSettings;
import dev.troupe.zookeeper.protocol.ErrorCode;
import dev.troupe.zookeeper.protocol.Id;
import dev.troupe.zookeeper.protocol.Request;
import dev.troupe.zookeeper.tree.AclRules;

/**
 * Holds one connection's requests against the cluster's users, before the server checks the ACLs. A
 * connection is one user at most, because it keeps each identity until it ends.
 */
final class UserCheck {
  private final ZooKeeperSettings settings;
  private final ClientLogin login;
  private String name = "";
  private boolean refused;

  UserCheck(ZooKeeperSettings settings, ClientLogin login) {
    this.settings = settings;
    this.login = login;
  }

  boolean isDemanded() {
    return login.isDemanded();
  }

  /** The request, or the refusal that stands in its place. */
  Request check(Request request) {
    if (request instanceof Request.Auth auth) {
      return takes(auth) ? auth : refuse(new Request.Invalid(ErrorCode.AUTH_FAILED));
    } else if (request instanceof Request.Sasl sasl) {
      sasl.user().ifPresent(ofJaasFile -> byOwnSecret());
      return sasl.answer().code() == ErrorCode.OK ? sasl : refuse(sasl);
    } else if (request instanceof Request.Ping || request instanceof Request.CloseSession) {
      return request;
    } else if (!login.mayRead()) {
      return refuse(new Request.Invalid(ErrorCode.AUTHENTICATION_REQUIRED));
    }
    return request instanceof Request.Write && !login.mayWrite()
        ? new Request.Invalid(ErrorCode.NO_AUTH)
        : request;
  }

  /** A client of the port's own users may send digests for ACLs before the one that admits it. */
  private boolean takes(Request.Auth auth) {
    if (!auth.scheme().equals(Id.DIGEST) || auth.secret() == null) {
      return true; // the server judges it
    }
    Id digest = AclRules.digest(auth.secret());
    String[] both = new String(auth.secret(), UTF_8).split(":", 2);
    if (settings.users().contains(digest) || settings.superUsers().contains(digest)) {
      byOwnSecret();
    } else if (both.length == 2 && mayBecome(both[0])) {
      login.byPassword(both[0], both[1]);
      leaveIfOverShare();
    }
    return login.mayRead() || !settings.users().isEmpty() || !settings.superUsers().isEmpty();
  }

  boolean logsIn(DigestResponse response) {
    boolean proved = mayBecome(response.user()) && login.byProof(response.user(), response::proves);
    leaveIfOverShare();
    return proved && login.overShare().isEmpty();
  }

  /**
   * Without an answer, as ZooKeeper does beyond its maxClientCnxns: the client then tries again,
   * also at other members, where it would take AUTHFAILED for final.
   */
  private void leaveIfOverShare() {
    if (login.overShare().isPresent()) {
      login.disconnect();
    }
  }

  private boolean mayBecome(String user) {
    name = user;
    return !refused && login.user().map(Login::name).orElse(user).equals(user);
  }

  private void byOwnSecret() {
    if (login.user().isEmpty()) {
      login.byOwnSecret();
    }
  }

  /** The server ends the connection behind such an answer. */
  private Request refuse(Request refusal) {
    if (!refused) {
      refused = true;
      login.failed("ZooKeeper", name);
    }
    return refusal;
  }
}
