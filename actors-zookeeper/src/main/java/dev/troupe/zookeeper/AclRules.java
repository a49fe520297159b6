package dev.troupe.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.util.NetUtil;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Who may do what with a znode. An ACL holds for its own znode, not for the children. */
public final class AclRules {
  /** Each read goes through the list. */
  private static final int MAX_ENTRIES = 1_000;

  private static final Pattern BITS = Pattern.compile("[0-9]{1,3}");

  private AclRules() {}

  /** The identity that {@code user:password} proves. The protocol prescribes SHA-1. */
  public static Id digest(byte[] userAndPassword) {
    String user = new String(userAndPassword, UTF_8).split(":", 2)[0];
    try {
      byte[] hash = MessageDigest.getInstance("SHA-1").digest(userAndPassword);
      return new Id(Id.DIGEST, user + ":" + Base64.getEncoder().encodeToString(hash));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has SHA-1", e);
    }
  }

  static boolean allows(List<Acl> acl, int anyOf, List<Id> ids) {
    return (granted(acl, ids) & anyOf) != 0;
  }

  /** The sum of all that a list gives to these identities. */
  static int granted(List<Acl> acl, List<Id> ids) {
    int granted = 0;
    for (Acl entry : acl) {
      if (names(entry.id(), ids)) {
        granted |= entry.perms();
      }
    }
    return granted != Acl.ALL && ids.contains(Id.SUPER) ? Acl.ALL : granted;
  }

  private static boolean names(Id named, List<Id> ids) {
    return switch (named.scheme()) {
      case Id.WORLD -> true;
      case Id.IP ->
          ids.stream().anyMatch(id -> id.scheme().equals(Id.IP) && covers(named.id(), id.id()));
      default -> ids.contains(named);
    };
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
    return List.copyOf(resolved);
  }

  static boolean isValid(Id id) {
    return switch (id.scheme()) {
      case Id.WORLD -> id.equals(Id.ANYONE);
      case Id.DIGEST -> id.id().matches("[^:]*:[^:]+");
      case Id.IP -> prefixBits(id.id(), addressOf(id.id())) >= 0;
      case Id.X509 -> !id.id().isEmpty();
      default -> false;
    };
  }

  /** The list for a reader who may not change it: a digest can be guessed from, so it is hidden. */
  static List<Acl> withoutDigests(List<Acl> acl) {
    return acl.stream()
        .map(entry -> new Acl(entry.perms(), withoutDigest(entry.id(), ":x")))
        .toList();
  }

  static Id withoutDigest(Id id, String instead) {
    return id.scheme().equals(Id.DIGEST)
        ? new Id(Id.DIGEST, id.id().split(":", 2)[0] + instead)
        : id;
  }

  /** Whether a range such as 10.0.0.0/8 has the address. No name is looked up. */
  private static boolean covers(String range, String address) {
    byte[] network = addressOf(range);
    byte[] host = addressOf(address);
    int bits = prefixBits(range, network);
    if (bits < 0 || host == null || host.length != network.length) {
      return false;
    }
    int first = Arrays.mismatch(network, host);
    if (first < 0) {
      return true;
    }
    int alikeInByte = Integer.numberOfLeadingZeros((network[first] ^ host[first]) << 24);
    return first * Byte.SIZE + alikeInByte >= bits;
  }

  private static byte[] addressOf(String range) {
    return NetUtil.createByteArrayFromIpAddressString(range.split("/", 2)[0]);
  }

  /** How many bits of a range count; -1 if it is none. */
  private static int prefixBits(String range, byte[] network) {
    if (network == null) {
      return -1;
    }
    int most = network.length * Byte.SIZE;
    String[] parts = range.split("/", 2);
    if (parts.length == 1) {
      return most;
    }
    int bits = BITS.matcher(parts[1]).matches() ? Integer.parseInt(parts[1]) : -1;
    return bits <= most ? bits : -1;
  }
}
