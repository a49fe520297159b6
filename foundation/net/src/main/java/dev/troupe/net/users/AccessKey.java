package dev.troupe.net.users;

import java.util.Locale;

/**
 * A key for S3. The nodes must store its secret to check a signature, so it is a hash of the user's
 * secret, and opens no other port. Both parts are as long as Amazon's.
 */
public record AccessKey(String secret) {
  /** The key that belongs to a user's secret. */
  public static AccessKey of(String userSecret) {
    return new AccessKey(Verifier.sha256Of("s3:" + userSecret).substring(0, 40));
  }

  /** The public part, by which a request names the key. */
  public String id() {
    return "TR" + Verifier.sha256Of("id:" + secret).substring(0, 18).toUpperCase(Locale.ROOT);
  }

  @Override
  public String toString() {
    return id();
  }
}
