package dev.troupe.net.users;

import dev.troupe.kryo.Growing;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.pekko.annotation.InternalApi;

/**
 * One user of the cluster.
 *
 * @param admin an administrator has all rights, and may change the cluster
 * @param secrets each of them is valid; the newest is last
 * @param sshKeys fingerprints, as {@code ssh-keygen -l} prints them
 */
@InternalApi
@Growing
public record User(
    String name, boolean admin, List<Right> rights, List<Verifier> secrets, List<String> sshKeys) {
  private static final Pattern NAME = Pattern.compile("[a-z_][a-z0-9_.-]{0,31}");

  /** Refuses a name that some protocol would have to quote. */
  public User {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "a user's name has up to 32 of a-z, 0-9, '_', '.' and '-', and begins with a letter");
    }
    rights = List.copyOf(rights);
    secrets = List.copyOf(secrets);
    sshKeys = List.copyOf(sshKeys);
  }

  /** A user with one secret, who is no administrator. */
  public static User of(String name, String secret, Right... rights) {
    return new User(name, false, List.of(rights), List.of(Verifier.of(name, secret)), List.of());
  }

  /** An administrator with one secret. */
  public static User administrator(String name, String secret) {
    return new User(name, true, List.of(), List.of(Verifier.of(name, secret)), List.of());
  }
}
