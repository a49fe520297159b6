package dev.troupe.journal.plugin;

import java.util.List;
import org.apache.pekko.Version;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;
import org.apache.pekko.actor.ExtensionIdProvider;
import org.apache.pekko.util.ManifestInfo;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Stops an ActorSystem's start on an unsupported Pekko, which might not even load the plugins'
 * classes. The journal runs without {@code actors-kryo}, whose check covers the other modules.
 */
public final class PekkoCheck extends AbstractExtensionId<Extension>
    implements ExtensionIdProvider {
  private static final List<String> USED =
      List.of("pekko-actor", "pekko-persistence", "pekko-persistence-query", "pekko-stream");

  @Override
  public PekkoCheck lookup() {
    return this;
  }

  @Override
  public Extension createExtension(ExtendedActorSystem system) {
    check(Version.current());
    ManifestInfo.get(system)
        .checkSameVersion("Apache Pekko", CollectionConverters.asScala(USED).toList(), false, true);
    return new Extension() {};
  }

  static void check(String version) {
    if (!version.matches("1\\.[1-9].*")) {
      throw new IllegalStateException(
          "Troupe needs Apache Pekko 1.1 or a later 1.x, but this is Pekko %s: take Pekko's version from troupe-bom"
              .formatted(version));
    }
  }
}
