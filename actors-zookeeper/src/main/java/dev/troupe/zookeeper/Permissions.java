package dev.troupe.zookeeper;

import java.util.IdentityHashMap;
import java.util.List;

/** What some identities may do. It remembers what the last long ACLs give them. */
final class Permissions {
  private static final int SHORT = 2;

  /** A watcher who may read nothing gets no reply, so nothing else ends this memory soon. */
  private static final int MOST_KNOWN = 64;

  private final List<Id> ids;
  private IdentityHashMap<List<Acl>, Integer> known;

  Permissions(List<Id> ids) {
    this.ids = ids;
  }

  boolean areOf(List<Id> others) {
    return ids.equals(others);
  }

  boolean allow(List<Acl> acl, int anyOf) {
    if (acl.size() <= SHORT) {
      return AclRules.allows(acl, anyOf, ids);
    }
    known = known == null || known.size() >= MOST_KNOWN ? new IdentityHashMap<>() : known;
    return (known.computeIfAbsent(acl, first -> AclRules.granted(acl, ids)) & anyOf) != 0;
  }

  void require(List<Acl> acl, int anyOf) throws Refusal {
    Refusal.unless(allow(acl, anyOf), ErrorCode.NO_AUTH);
  }
}
