package dev.troupe.zookeeper.protocol;

import java.util.List;

/**
 * The log, the tree and backups hold {@code sasl:NAME} as {@code x509:sasl:NAME}. Each version of
 * the state machine treats that as SASL needs it: it is valid, matches by equality, and counts for
 * "auth". The scheme {@code sasl} itself must stay invalid there, because logs hold writes that
 * were refused for it.
 *
 * <p>No certificate proves such an identity: a subject begins with a keyword or an OID, and "=".
 */
public final class SaslIds {
  private static final String PREFIX = Id.SASL + ":";

  private SaslIds() {}

  public static Id stored(Id id) {
    return isSasl(id) ? new Id(Id.X509, PREFIX + id.id()) : id;
  }

  public static List<Acl> stored(List<Acl> acl) {
    return acl.stream().anyMatch(entry -> isSasl(entry.id()))
        ? acl.stream().map(entry -> new Acl(entry.perms(), stored(entry.id()))).toList()
        : acl;
  }

  public static Request.Write stored(Request.Write write) {
    if (write instanceof Request.Create it) {
      return new Request.Create(
          it.path(), it.data(), stored(it.acl()), it.mode(), it.ttl(), it.withStat());
    } else if (write instanceof Request.SetAcl it) {
      return new Request.SetAcl(it.path(), stored(it.acl()), it.version());
    } else if (write instanceof Request.Multi it) {
      return new Request.Multi(it.operations().stream().map(SaslIds::stored).toList());
    }
    return write;
  }

  private static boolean isSasl(Id id) {
    return id.scheme().equals(Id.SASL) && !id.id().isEmpty();
  }

  public static Id shown(Id id) {
    return id.scheme().equals(Id.X509) && id.id().startsWith(PREFIX)
        ? new Id(Id.SASL, id.id().substring(PREFIX.length()))
        : id;
  }
}
