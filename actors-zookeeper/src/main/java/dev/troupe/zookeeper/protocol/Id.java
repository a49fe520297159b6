package dev.troupe.zookeeper.protocol;

/** An identity that a connection has proved, or that an {@link Acl} names. */
public record Id(String scheme, String id) {
  public static final String WORLD = "world";
  public static final String AUTH = "auth";
  public static final String DIGEST = "digest";
  public static final String IP = "ip";
  public static final String X509 = "x509";
  public static final String SASL = "sasl";

  public static final Id ANYONE = new Id(WORLD, "anyone");

  /** Passes every check. No ACL can name it. */
  public static final Id SUPER = new Id("super", "");

  /** Whether it rests on a secret, unlike an address. */
  public boolean isAuthenticated() {
    return scheme.equals(DIGEST) || scheme.equals(X509);
  }
}
