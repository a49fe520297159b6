package dev.troupe.app.users;

import dev.troupe.net.users.User;
import dev.troupe.net.users.Verifier;
import org.apache.pekko.annotation.InternalApi;

/** A user's name and secret, as a client has them. */
@InternalApi
public record Credential(String name, String secret) {
  /** With a new secret. */
  public static Credential draw(String name) {
    return new Credential(name, Verifier.newSecret());
  }

  /** The line of a user's file. */
  public String text() {
    return name + ":" + secret;
  }

  /** The text of a {@code troupe.users.seed-file} that makes this user an administrator. */
  public String seed() {
    return UserList.seed(User.administrator(name, secret)).text() + "\n";
  }

  @Override
  public String toString() {
    return name;
  }
}
