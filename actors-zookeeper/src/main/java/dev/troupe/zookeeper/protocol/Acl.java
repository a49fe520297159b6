package dev.troupe.zookeeper.protocol;

import java.util.List;

/** One entry of a znode's access control list: what an identity may do, as a sum of the bits. */
public record Acl(int perms, Id id) {
  public static final int READ = 1;
  public static final int WRITE = 2;
  public static final int CREATE = 4;
  public static final int DELETE = 8;
  public static final int ADMIN = 16;
  public static final int ALL = 31;

  /** Anyone may do anything. */
  public static final List<Acl> OPEN = List.of(new Acl(ALL, Id.ANYONE));
}
