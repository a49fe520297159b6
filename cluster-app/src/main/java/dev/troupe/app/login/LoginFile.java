package dev.troupe.app.login;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.disk.Disk;
import dev.troupe.app.disk.TextFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * All that a user's commands need to reach a cluster. It travels as one file, and is kept as a
 * folder like the administrator's, where other clients find the authority and the secret too.
 *
 * @param hosts of the voters
 * @param port their admin port
 * @param authority the text of {@code ca.pem}
 * @param user NAME:SECRET
 */
public record LoginFile(List<String> hosts, int port, String authority, String user) {

  /** The settings in the folder of a kept login. */
  public static final String KEPT = "login.conf";

  public static final String USER = "login.user";
  public static final String AUTHORITY = "ca.pem";

  static final String SECTION = "troupe.login";

  /** The folder of the login that commands use by default. */
  public static Path usualFolder() {
    Path home = absolute("HOME").orElse(Path.of(System.getProperty("user.home")));
    return absolute("XDG_CONFIG_HOME").orElse(home.resolve(".config")).resolve("troupe/login");
  }

  private static Optional<Path> absolute(String variable) {
    return Optional.ofNullable(System.getenv(variable)).map(Path::of).filter(Path::isAbsolute);
  }

  /** Ends the command if the file is no login. It may come from anybody, so it includes nothing. */
  public static LoginFile read(Path file) throws IOException {
    String text = TextFiles.read(file);
    try {
      if (Pattern.compile("(?<![\\w\"/+])include\\s+[\"a-z]").matcher(text).find()) {
        throw new ConfigException.Generic("it includes another file");
      }
      Config login = ConfigFactory.parseString(text).getConfig(SECTION);
      LoginFile found =
          new LoginFile(
              login.getStringList("hosts"),
              login.getInt("port"),
              login
                  .getString("authority")
                  .lines()
                  .map(String::strip)
                  .collect(Collectors.joining("\n", "", "\n"))
                  .stripLeading(),
              login.getString("user"));
      if (found.hosts.isEmpty() || !found.user.matches("[\\w.-]+:\\p{Graph}+")) {
        throw new ConfigException.Generic("it lacks the hosts or the user");
      }
      byte[] authority = found.authority.getBytes(StandardCharsets.UTF_8);
      CertificateFactory.getInstance("X.509")
          .generateCertificates(new ByteArrayInputStream(authority));
      return found;
    } catch (ConfigException | CertificateException e) {
      // Its message may quote the secret.
      throw CommandFailure.usage(
          file + " is no login, or is damaged; `troupe users add NAME --login FILE` writes one", e);
    }
  }

  public String name() {
    return user.substring(0, user.indexOf(':'));
  }

  /** The file for the user. */
  public String text() {
    return """
        # `troupe login THIS_FILE` keeps this login. Whoever has the file has the rights of %s.
        troupe.login {
          hosts = %s
          port = %s
          user = %s
          authority = \"""
        %s
        \"""
        }
        """
        .formatted(name(), quoted(hosts), port, ConfigUtil.quoteString(user), authority.strip());
  }

  /** Writes the files of a kept login into a folder that only this account may enter. */
  public Path keepIn(Path folder) throws IOException {
    Disk.replace(folder.resolve(AUTHORITY), authority);
    Disk.replace(folder.resolve(USER), user + "\n");
    Files.setPosixFilePermissions(
        folder.resolve(USER), PosixFilePermissions.fromString("rw-------"));
    Disk.replace(folder.resolve(KEPT), settings(hosts, port));
    return folder.resolve(KEPT);
  }

  /** Notes the cluster's present voters, so that a login outlasts all machines that it named. */
  static void follow(Path settings, List<String> known, List<String> voters, int port) {
    if (!Set.copyOf(known).equals(Set.copyOf(voters))) {
      try {
        Disk.replace(settings, settings(voters, port));
      } catch (IOException readOnly) {
        // It works for as long as one of the known hosts is a voter.
      }
    }
  }

  private static String settings(List<String> hosts, int port) {
    return """
        # Written by `troupe login`. Commands rewrite it when the voters change.
        troupe.admin { hosts = %s, port = %s, tls.ca = ${config-folder}/%s }
        troupe.users.user-file = ${config-folder}/%s
        """
        .formatted(quoted(hosts), port, AUTHORITY, USER);
  }

  private static List<String> quoted(List<String> texts) {
    return texts.stream().map(ConfigUtil::quoteString).toList();
  }

  @Override
  public String toString() {
    return name();
  }
}
