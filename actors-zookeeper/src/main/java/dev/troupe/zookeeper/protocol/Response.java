package dev.troupe.zookeeper.protocol;

import java.util.Collection;
import java.util.List;

/** What a server tells a client. Responses share their arrays and lists with the tree. */
public sealed interface Response {

  /** Its length on the wire, behind the header; exact for data, lists and a multi's results. */
  default long bytes() {
    return Integer.BYTES;
  }

  /** Answers the {@link Handshake}. */
  record Connected(long session, byte[] password, int timeoutMillis) implements Response {
    public static final Connected EXPIRED = new Connected(0, new byte[Handshake.PASSWORD_BYTES], 0);

    /** Whether the session is over, or was never the client's. */
    public boolean isExpired() {
      return session == 0;
    }
  }

  record Failed(ErrorCode code) implements Response {}

  /** Success without a body. Within a multi, the kind tells the operation. */
  enum Done implements Response {
    OK,
    DELETED,
    CHECKED;

    @Override
    public long bytes() {
      return 0;
    }
  }

  /** The path of a new znode, or of a sync. */
  record Name(String path) implements Response {
    @Override
    public long bytes() {
      return Paths.wireBytes(path);
    }
  }

  record Created(String path, Stat stat) implements Response {
    @Override
    public long bytes() {
      return (long) Paths.wireBytes(path) + Stat.BYTES;
    }
  }

  record Status(Stat stat) implements Response {
    @Override
    public long bytes() {
      return Stat.BYTES;
    }
  }

  record Data(byte[] data, Stat stat) implements Response {
    @Override
    public long bytes() {
      return Integer.BYTES + (data == null ? 0L : data.length) + Stat.BYTES;
    }
  }

  /**
   * Names of children, or paths of ephemerals.
   *
   * @param stat null unless the client asked for it
   */
  record Names(Collection<String> names, Stat stat, long bytes) implements Response {}

  record Acls(List<Acl> acl, Stat stat) implements Response {
    @Override
    public long bytes() {
      long bytes = Integer.BYTES + Stat.BYTES;
      for (Acl entry : acl) {
        bytes +=
            Integer.BYTES + Paths.wireBytes(entry.id().scheme()) + Paths.wireBytes(entry.id().id());
      }
      return bytes;
    }
  }

  record Count(int count) implements Response {}

  record Identities(List<Id> ids) implements Response {}

  /** The next challenge of a login. With a code other than OK the token is null. */
  record Sasl(ErrorCode code, byte[] token) implements Response {}

  /** One for each operation of a multi. */
  record Results(List<Response> results) implements Response {
    private static final int HEADER_BYTES = 9;

    @Override
    public long bytes() {
      return HEADER_BYTES + results.stream().mapToLong(one -> HEADER_BYTES + one.bytes()).sum();
    }
  }

  /** A watch has fired. */
  record Event(EventType type, String path) implements Response {
    @Override
    public long bytes() {
      return 3L * Integer.BYTES + path.length();
    }
  }
}
