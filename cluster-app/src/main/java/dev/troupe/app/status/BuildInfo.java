package dev.troupe.app.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.Properties;

/**
 * Identifies a build of Troupe.
 *
 * @param version the number of its release; empty if a node does not answer
 * @param commit abbreviated; empty if it was not built in a Git clone
 * @param date the commit's day in UTC, so that builds are reproducible
 * @param format the version of stored data and messages; empty if a node does not answer
 */
public record BuildInfo(
    Optional<String> version,
    Optional<String> commit,
    Optional<String> date,
    Optional<Integer> format) {

  /** Rises with each release that writes what the last cannot read; see the upgrade page. */
  static final int FORMAT = 7;

  private static final String UNKNOWN = "unknown";
  private static final BuildInfo CURRENT = load();

  /** The running program's build. */
  public static BuildInfo current() {
    return CURRENT;
  }

  private static BuildInfo load() {
    Properties build = new Properties();
    for (String file : List.of("version.properties", "git.properties")) {
      try (InputStream in = BuildInfo.class.getResourceAsStream(file)) {
        if (in != null) {
          build.load(in);
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return of(build);
  }

  static BuildInfo of(Properties build) {
    return new BuildInfo(
        Optional.ofNullable(build.getProperty("version")),
        matching(build.getProperty("git.commit.id.abbrev"), "[0-9a-f]+"),
        matching(build.getProperty("git.commit.time"), "\\d{4}-\\d\\d-\\d\\d"),
        Optional.of(FORMAT));
  }

  private static Optional<String> matching(String value, String pattern) {
    return Optional.ofNullable(value).filter(it -> it.matches(pattern));
  }

  static BuildInfo ofJson(JsonNode build) {
    Optional<Integer> format =
        Optional.of(build.path("format")).filter(JsonNode::isInt).map(JsonNode::intValue);
    return new BuildInfo(
        Optional.ofNullable(build.path("version").textValue()),
        Optional.ofNullable(build.path("commit").textValue()),
        Optional.ofNullable(build.path("date").textValue()),
        format);
  }

  /** The field {@code build} of a node's status, with null for each unknown value. */
  public JsonNode json() {
    return JsonNodeFactory.instance
        .objectNode()
        .put("version", version.orElse(null))
        .put("commit", commit.orElse(null))
        .put("date", date.orElse(null))
        .put("format", format.orElse(null));
  }

  /** The version for people. */
  public String versionText() {
    return version.orElse(UNKNOWN);
  }

  /** All but the version, in one line for people. */
  public String text() {
    return "commit %s, date %s, format %s".formatted(cells().subList(0, 3).toArray());
  }

  List<String> cells() {
    return List.of(
        commit.orElse(UNKNOWN),
        date.orElse(UNKNOWN),
        format.map(String::valueOf).orElse(UNKNOWN),
        versionText());
  }
}
