package dev.troupe.zookeeper.tree;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.net.Hashes;
import dev.troupe.net.IpRange;
import dev.troupe.zookeeper.protocol.Acl;
import dev.troupe.zookeeper.protocol.ErrorCode;
import dev.troupe.zookeeper.protocol.Id;
import dev.troupe.zookeeper.protocol.Refusal;
import dev.troupe.zookeeper.protocol.SaslIds;
import java.util.AbstractList;
import java.util.Base64;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Who may do what with a znode. An ACL holds for its own znode, not for the children. */
public final class AclRules {
  /** Each write of a znode goes through the list. */
  private static final int MAX_ENTRIES = 1_000;

  /** Up to here a list has no index, which would take more heap than the list. */
  private static final int SHORT = 4;

  private AclRules() {}

  /** The identity that {@code user:password} proves. The protocol prescribes SHA-1. */
  public static Id digest(byte[] userAndPassword) {
    String user = new String(userAndPassword, UTF_8).split(":", 2)[0];
    byte[] hash = Hashes.named("SHA-1").digest(userAndPassword);
    return new Id(Id.DIGEST, user + ":" + Base64.getEncoder().encodeToString(hash));
  }

  public static boolean allows(List<Acl> acl, int anyOf, List<Id> ids) {
    return (granted(acl, ids) & anyOf) != 0 || ids.contains(Id.SUPER);
  }

  static void require(List<Acl> acl, int anyOf, List<Id> ids) throws Refusal {
    Refusal.unless(allows(acl, anyOf, ids), ErrorCode.NO_AUTH);
  }

  private static int granted(List<Acl> acl, List<Id> ids) {
    if (acl instanceof IndexedAcl indexed) {
      return indexed.granted(ids);
    }
    int granted = 0;
    for (Acl entry : acl) {
      if (names(entry.id(), ids)) {
        granted |= entry.perms();
      }
    }
    return granted;
  }

  private static boolean names(Id named, List<Id> ids) {
    return switch (named.scheme()) {
      case Id.WORLD -> true;
      case Id.IP ->
          ids.stream().anyMatch(id -> id.scheme().equals(Id.IP) && covers(named.id(), id.id()));
      default -> ids.contains(named);
    };
  }

  private static boolean covers(String range, String address) {
    return IpRange.parse(range)
        .flatMap(network -> IpRange.parse(address).filter(network::covers))
        .isPresent();
  }

  /** The form in which a znode holds these entries. */
  public static List<Acl> stored(Collection<Acl> entries) {
    if (entries.size() > SHORT) {
      return new IndexedAcl(entries);
    }
    List<Acl> acl = List.copyOf(entries);
    return acl.equals(Acl.OPEN) ? Acl.OPEN : acl;
  }

  /** The list as it is stored: no entry twice, and the caller's identities for "auth". */
  static List<Acl> resolve(List<Acl> asked, List<Id> ids) throws Refusal {
    if (asked.equals(Acl.OPEN)) {
      return Acl.OPEN; // most znodes share this one list
    }
    Refusal.unless(!asked.isEmpty(), ErrorCode.INVALID_ACL);
    Set<Acl> resolved = new LinkedHashSet<>();
    for (Acl entry : asked) {
      if (entry.id().scheme().equals(Id.AUTH)) {
        List<Id> proved = ids.stream().filter(Id::isAuthenticated).toList();
        Refusal.unless(!proved.isEmpty(), ErrorCode.INVALID_ACL);
        proved.forEach(id -> resolved.add(new Acl(entry.perms(), id)));
      } else {
        Refusal.unless(isValid(entry.id()), ErrorCode.INVALID_ACL);
        resolved.add(entry);
      }
      Refusal.unless(resolved.size() <= MAX_ENTRIES, ErrorCode.INVALID_ACL);
    }
    return stored(resolved);
  }

  public static boolean isValid(Id id) {
    return switch (id.scheme()) {
      case Id.WORLD -> id.equals(Id.ANYONE);
      case Id.DIGEST -> id.id().matches("[^:]*:[^:]+");
      case Id.IP -> IpRange.parse(id.id()).isPresent();
      case Id.X509 -> !id.id().isEmpty();
      default -> false;
    };
  }

  /**
   * The list as a client sees it. It is a view, because thousands of replies may wait with it.
   *
   * @param admin whether the reader may change it; a digest can be guessed from, so others see none
   */
  static List<Acl> shown(List<Acl> acl, boolean admin) {
    return new AbstractList<>() {
      @Override
      public Acl get(int index) {
        Acl entry = acl.get(index);
        Id id = SaslIds.shown(entry.id());
        return new Acl(entry.perms(), admin ? id : withoutDigest(id, ":x"));
      }

      @Override
      public int size() {
        return acl.size();
      }
    };
  }

  public static Id withoutDigest(Id id, String instead) {
    return id.scheme().equals(Id.DIGEST)
        ? new Id(Id.DIGEST, id.id().split(":", 2)[0] + instead)
        : id;
  }
}
