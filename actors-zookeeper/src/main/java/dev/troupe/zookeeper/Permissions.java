package dev.troupe.zookeeper;

import java.util.IdentityHashMap;
import java.util.List;

/** What some identities may do. A multi, or a run of events, goes through a long ACL only once. */
final class Permissions {
  private static final int SHORT = 16;

  private final List<Id> ids;
  private IdentityHashMap<List<Acl>, Integer> known;

  Permissions(List<Id> ids) {
    this.ids = ids;
  }

  boolean allow(List<Acl> acl, int anyOf) {
    if (acl.size() <= SHORT) {
      return AclRules.allows(acl, anyOf, ids);
    }
    known = known == null ? new IdentityHashMap<>() : known;
    return (known.computeIfAbsent(acl, first -> AclRules.granted(acl, ids)) & anyOf) != 0;
  }

  void require(List<Acl> acl, int anyOf) throws Refusal {
    Refusal.unless(allow(acl, anyOf), ErrorCode.NO_AUTH);
  }
}
