package dev.troupe.zookeeper;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.security.URIParameter;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import org.apache.pekko.annotation.InternalApi;

/** Who may log in by SASL. DIGEST-MD5 needs the passwords themselves, so no text shows them. */
@InternalApi
public final class SaslUsers {

  private static final String SECTION = "Server";
  private static final String PREFIX = "user_";
  private static final Pattern LINE = Pattern.compile("Line [0-9]+");

  private final Map<String, String> passwords;
  private final Set<String> superUsers;

  SaslUsers(Map<String, String> passwords, Set<String> superUsers) {
    this.passwords = Map.copyOf(passwords);
    this.superUsers = Set.copyOf(superUsers);
  }

  /** The passwords of a JAAS file as ZooKeeper's server takes it. No login module is loaded. */
  static Map<String, String> read(Path file) throws IOException {
    Map<String, String> passwords = new HashMap<>();
    for (AppConfigurationEntry entry : section(file)) {
      entry
          .getOptions()
          .forEach(
              (key, value) -> {
                if (key.startsWith(PREFIX)) {
                  passwords.put(key.substring(PREFIX.length()), (String) value);
                }
              });
    }
    if (passwords.isEmpty()) {
      throw new IOException(
          file + " has no user_NAME=\"PASSWORD\" in a section Server; Kerberos is not supported");
    }
    return passwords;
  }

  private static AppConfigurationEntry[] section(Path file) throws IOException {
    if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
      throw new IOException(file + " is no file that can be read");
    }
    try {
      AppConfigurationEntry[] entries =
          Configuration.getInstance("JavaLoginConfig", new URIParameter(file.toUri()))
              .getAppConfigurationEntry(SECTION);
      return entries == null ? new AppConfigurationEntry[0] : entries;
    } catch (NoSuchAlgorithmException malformed) {
      // Without the parser's message, which may quote a password.
      Matcher line = LINE.matcher(String.valueOf(malformed.getCause()));
      throw new IOException(
          file + " is no valid JAAS file" + (line.find() ? " (" + line.group() + ")" : ""));
    }
  }

  public boolean isEmpty() {
    return passwords.isEmpty();
  }

  /** Empty for an unknown user. */
  public Optional<String> password(String user) {
    return Optional.ofNullable(passwords.get(user));
  }

  /** The names of those who pass every ACL. */
  public Set<String> superUsers() {
    return superUsers;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof SaslUsers users
        && passwords.equals(users.passwords)
        && superUsers.equals(users.superUsers);
  }

  @Override
  public int hashCode() {
    return passwords.keySet().hashCode();
  }

  @Override
  public String toString() {
    return "SaslUsers" + passwords.keySet();
  }
}
