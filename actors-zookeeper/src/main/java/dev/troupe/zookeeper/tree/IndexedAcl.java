package dev.troupe.zookeeper.tree;

import dev.troupe.net.IpRange;
import dev.troupe.zookeeper.protocol.Acl;
import dev.troupe.zookeeper.protocol.Id;
import java.util.AbstractList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.RandomAccess;
import java.util.TreeMap;

/**
 * A long ACL, in which an identity is looked up. One request can cause 100,000 checks, and going
 * through the list for each would hold up the member until its sessions expire. The maps are sorted
 * because a client can choose names whose hashes collide.
 */
final class IndexedAcl extends AbstractList<Acl> implements RandomAccess {
  private static final Comparator<Id> BY_NAME =
      Comparator.comparing(Id::id).thenComparing(Id::scheme);

  private final List<Acl> entries;
  private final int toAnyone;
  private final Map<Id, Integer> toNamed = new TreeMap<>(BY_NAME);
  private final Map<IpRange, Integer> toRanges = new TreeMap<>();
  private final int[] prefixLengths;

  IndexedAcl(Collection<Acl> acl) {
    entries = acl.stream().map(IndexedAcl::sharingItsScheme).toList();
    int world = 0;
    for (Acl entry : entries) {
      switch (entry.id().scheme()) {
        case Id.WORLD -> world |= entry.perms();
        case Id.IP ->
            IpRange.parse(entry.id().id())
                .ifPresent(range -> toRanges.merge(range, entry.perms(), (a, b) -> a | b));
        default -> toNamed.merge(entry.id(), entry.perms(), (a, b) -> a | b);
      }
    }
    toAnyone = world;
    prefixLengths = toRanges.keySet().stream().mapToInt(IpRange::bits).distinct().toArray();
  }

  /** That saves most of the heap that the index takes, which {@link Znode.Totals} leaves out. */
  private static Acl sharingItsScheme(Acl entry) {
    return new Acl(entry.perms(), new Id(entry.id().scheme().intern(), entry.id().id()));
  }

  /** The sum of all that the list gives to these identities. */
  int granted(List<Id> ids) {
    int granted = toAnyone;
    for (Id id : ids) {
      if (!id.scheme().equals(Id.IP)) {
        granted |= toNamed.getOrDefault(id, 0);
      } else if (!toRanges.isEmpty()) {
        granted |= IpRange.parse(id.id()).map(this::grantedTo).orElse(0);
      }
    }
    return granted;
  }

  private int grantedTo(IpRange address) {
    int granted = 0;
    for (int bits : prefixLengths) {
      if (bits <= address.width()) {
        granted |= toRanges.getOrDefault(address.widenedTo(bits), 0);
      }
    }
    return granted;
  }

  @Override
  public Acl get(int index) {
    return entries.get(index);
  }

  @Override
  public int size() {
    return entries.size();
  }
}
