package dev.troupe.kryo;

import java.util.List;
import org.apache.pekko.Version;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.annotation.InternalApi;
import org.apache.pekko.util.ManifestInfo;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Stops a start on a Pekko whose plugin interfaces or internals differ from those that Troupe uses.
 * Pekko makes the serializer with each ActorSystem, and the serializer calls this.
 */
@InternalApi
public final class SupportedPekko {
  private static final List<String> USED =
      List.of(
          "pekko-actor",
          "pekko-actor-typed",
          "pekko-cluster",
          "pekko-cluster-typed",
          "pekko-persistence",
          "pekko-persistence-query",
          "pekko-persistence-typed",
          "pekko-remote",
          "pekko-stream");

  private SupportedPekko() {}

  /**
   * For code that runs before there is an ActorSystem.
   *
   * @throws IllegalStateException with the version, and those that are supported
   */
  public static void check() {
    check(Version.current());
  }

  /** Also refuses mixed versions, even where {@code pekko.fail-mixed-versions} is off. */
  public static void check(ClassicActorSystemProvider system) {
    check();
    ManifestInfo.get(system)
        .checkSameVersion("Apache Pekko", CollectionConverters.asScala(USED).toList(), false, true);
  }

  static void check(String version) {
    if (!version.matches("1\\.[1-9].*")) {
      throw new IllegalStateException(
          "Troupe needs Apache Pekko 1.1 or a later 1.x, but this is Pekko "
              + version
              + ": take Pekko's version from troupe-bom");
    }
  }
}
