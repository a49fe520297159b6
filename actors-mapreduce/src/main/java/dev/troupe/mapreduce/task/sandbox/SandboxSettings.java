package dev.troupe.mapreduce.task.sandbox;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigValue;
import dev.troupe.net.peer.AllowedAccounts;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The keys of {@code troupe.mapreduce.task.sandbox}, which {@code reference.conf} explains.
 *
 * @param hidden all paths that Troupe's settings name, and the files of those settings
 * @param accountIsProof whether the ports between nodes take the node's account for a node
 */
public record SandboxSettings(
    String program, List<Path> readOnly, List<Path> hidden, boolean accountIsProof) {

  private static final String SECTION = "troupe.mapreduce.task.sandbox";

  /** Throws a {@link ConfigException} that names the key of a wrong value. */
  public static SandboxSettings of(Config config) {
    List<String> readOnly = config.getStringList(SECTION + ".read-only");
    if (!readOnly.stream().allMatch(SandboxSettings::isAbsolute) || readOnly.contains("/")) {
      throw new ConfigException.BadValue(
          SECTION + ".read-only", "must have absolute paths of folders below /");
    }
    List<Path> hidden =
        config
            .withOnlyPath("troupe")
            .withFallback(config.withOnlyPath("config-folder"))
            .withoutPath(SECTION)
            .entrySet()
            .stream()
            .flatMap(entry -> texts(entry.getValue()))
            .filter(SandboxSettings::isAbsolute)
            .distinct()
            .map(Path::of)
            .toList();
    boolean tls = config.getString("pekko.remote.artery.transport").equalsIgnoreCase("tls-tcp");
    return new SandboxSettings(
        config.getString(SECTION + ".program"),
        readOnly.stream().map(Path::of).toList(),
        hidden,
        !tls && !AllowedAccounts.of(config).all());
  }

  private static Stream<String> texts(ConfigValue value) {
    Stream<?> own =
        value.unwrapped() instanceof List<?> all ? all.stream() : Stream.of(value.unwrapped());
    // A resource, such as reference.conf, has no secret.
    String file = value.origin().resource() == null ? value.origin().filename() : null;
    return Stream.concat(own.map(String::valueOf), Stream.ofNullable(file));
  }

  private static boolean isAbsolute(String text) {
    return text.startsWith("/") && !text.contains("\0");
  }
}
