package dev.troupe.app.routes;

import com.typesafe.config.ConfigException;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.disk.ConfigFiles;
import dev.troupe.app.disk.TextFiles;
import dev.troupe.app.place.Place;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Finds the NAME:SECRET by which a command logs in. */
public final class CommandUser {
  /** The header of a command's request. Authorization may be taken by a service's own password. */
  public static final String HEADER = "Troupe-User";

  /** How to give one, for messages. */
  public static final String HINT = "TROUPE_USER_FILE names a command's file with NAME:SECRET";

  private static final String VARIABLE = "TROUPE_USER_FILE";
  private static final String SETTING = "troupe.users.user-file";

  private CommandUser() {}

  /** The user that was named, or else the node's own. */
  public static Optional<String> of(Place node) {
    return named(node.configFile()).or(() -> ofNode(node.data()));
  }

  /** The user of the environment or of the settings, who is valid at every node. */
  public static Optional<String> named(Path configFile) {
    return ofEnvironment().or(() -> setting(configFile).map(file -> read(SETTING, Path.of(file))));
  }

  /** The user of TROUPE_USER_FILE. */
  public static Optional<String> ofEnvironment() {
    return Optional.ofNullable(System.getenv(VARIABLE))
        .filter(file -> !file.isEmpty())
        .map(file -> read(VARIABLE, Path.of(file)));
  }

  /** The administrator whom only this node knows, if it demands a login and its folder is ours. */
  public static Optional<String> ofNode(Path data) {
    return Optional.of(fileOfNode(data))
        .filter(Files::isReadable)
        .map(file -> read("the node's user", file));
  }

  /** The file of {@link #ofNode}. */
  public static Path fileOfNode(Path data) {
    return data.resolve("node.user");
  }

  private static Optional<String> setting(Path file) {
    try {
      return ConfigFiles.text(ConfigFiles.resolveOwn(ConfigFiles.parseIfThere(file)), SETTING);
    } catch (ConfigException beingEdited) { // a running node is not to become unreachable by that
      return Optional.empty();
    }
  }

  /** The line of a user's file; {@code source} tells an error who named the file. */
  public static String read(String source, Path file) {
    try {
      String line = TextFiles.read(file).strip();
      if (!line.matches("[\\w.-]+:\\p{Graph}+")) {
        throw CommandFailure.usage(source + ": " + file + " must have one line NAME:SECRET");
      }
      return line;
    } catch (IOException e) {
      throw CommandFailure.usage(source + ": cannot read " + file + ": " + e, e);
    }
  }
}
