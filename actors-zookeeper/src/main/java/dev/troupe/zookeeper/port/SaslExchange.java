package dev.troupe.zookeeper.port;

import dev.troupe.zookeeper.ZooKeeperSettings;
import dev.troupe.zookeeper.protocol.ErrorCode;
import dev.troupe.zookeeper.protocol.Request;
import dev.troupe.zookeeper.protocol.Response;
import java.util.Optional;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.sasl.AuthorizeCallback;
import javax.security.sasl.RealmCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;

/**
 * One connection's login by DIGEST-MD5 (RFC 2831). It belongs to the port, as TLS does: the server
 * only learns the identity, and sends each answer in its turn.
 */
final class SaslExchange {
  /** Both are a part of the digest, and all of ZooKeeper's clients have these. */
  private static final String SERVICE = "zookeeper";

  private static final String HOST = "zk-sasl-md5";

  private final ZooKeeperSettings settings;
  private final UserCheck users;
  private SaslServer server;

  /** Null unless the next token responds to it. */
  private byte[] firstChallenge;

  SaslExchange(ZooKeeperSettings settings, UserCheck users) {
    this.users = users;
    this.settings = settings;
  }

  /** Takes the client's next token, which may be null. */
  Request.Sasl take(byte[] token) {
    if (settings.saslUsers().isEmpty() && !users.isDemanded()) {
      return refusal(ErrorCode.AUTH_FAILED);
    }
    if (firstChallenge != null && token != null) {
      DigestResponse response = new DigestResponse(firstChallenge, token);
      firstChallenge = null;
      if (users.logsIn(response)) { // the server learns of this user from its Peer
        return new Request.Sasl(
            new Response.Sasl(ErrorCode.OK, response.serverProof()), Optional.empty());
      }
    }
    try {
      boolean first = server == null;
      if (first) {
        server = Sasl.createSaslServer("DIGEST-MD5", SERVICE, HOST, null, this::answer);
      }
      byte[] challenge = server.evaluateResponse(token == null ? new byte[0] : token);
      firstChallenge = first ? challenge : null;
      return new Request.Sasl(
          new Response.Sasl(ErrorCode.OK, challenge),
          server.isComplete() ? Optional.of(server.getAuthorizationID()) : Optional.empty());
    } catch (SaslException | RuntimeException wrong) { // the JDK's parser throws either
      return refusal(
          settings.authRequired() ? ErrorCode.AUTHENTICATION_REQUIRED : ErrorCode.AUTH_FAILED);
    }
  }

  /** ZooKeeper's Java client ignores the code, and knows a failure by the null token. */
  private static Request.Sasl refusal(ErrorCode code) {
    return new Request.Sasl(new Response.Sasl(code, null), Optional.empty());
  }

  private void answer(Callback[] callbacks) {
    String user = "";
    for (Callback callback : callbacks) {
      if (callback instanceof RealmCallback realm) {
        realm.setText(realm.getDefaultText());
      } else if (callback instanceof NameCallback name) {
        user = name.getDefaultName();
      } else if (callback instanceof PasswordCallback password) {
        password.setPassword(
            settings.saslUsers().password(user).map(String::toCharArray).orElse(null));
      } else if (callback instanceof AuthorizeCallback authorize) {
        // A client may ask to act as any user, and gets the one whose password it knows.
        authorize.setAuthorized(true);
        authorize.setAuthorizedID(authorize.getAuthenticationID());
      }
    }
  }
}
