package dev.troupe.app.users;

import dev.troupe.net.users.User;
import dev.troupe.net.users.Verifier;
import java.util.List;
import java.util.Optional;

/** A user's name and secret, as a client has them. */
public record Credential(String name, String secret) {
  /** With a new secret. */
  public static Credential draw(String name) {
    return new Credential(name, Verifier.newSecret());
  }

  /** The inverse of {@link #text}. */
  public static Optional<Credential> parse(String text) {
    String[] parts = text.split(":", 2);
    return parts.length == 2 ? Optional.of(new Credential(parts[0], parts[1])) : Optional.empty();
  }

  /** The line of a user's file. */
  public String text() {
    return name + ":" + secret;
  }

  /** The text of a {@code troupe.users.seed-file} that makes this user an administrator. */
  public String seed() {
    return UserJson.write(List.of(User.administrator(name, secret))) + "\n";
  }

  @Override
  public String toString() {
    return name;
  }
}
