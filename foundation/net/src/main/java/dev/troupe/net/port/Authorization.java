package dev.troupe.net.port;

import java.util.Base64;
import java.util.Optional;

/** Reads HTTP's header of this name. */
public final class Authorization {
  private Authorization() {}

  /** The text behind the scheme; empty for another scheme. */
  public static Optional<String> of(String scheme, String header) {
    return Optional.of(header.strip().split(" +", 2))
        .filter(parts -> parts.length == 2 && parts[0].equalsIgnoreCase(scheme))
        .map(parts -> parts[1]);
  }

  /** The bytes of NAME:PASSWORD. */
  public static Optional<byte[]> basic(String header) {
    try {
      return of("Basic", header).map(Base64.getDecoder()::decode);
    } catch (IllegalArgumentException noBase64) {
      return Optional.empty();
    }
  }
}
