package dev.troupe.app.node.settings;

import com.typesafe.config.Config;
import dev.troupe.app.place.DeclaredPort;
import dev.troupe.net.port.PortAccess;
import dev.troupe.net.tls.BadTlsFile;
import dev.troupe.net.tls.Credentials;
import dev.troupe.net.tls.PemFiles;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** What this node shows others to prove who it is. */
public final class OwnCertificate {

  private OwnCertificate() {}

  /** The files by the section of {@code troupe.node} that names them. */
  static SortedMap<String, PemFiles> of(Config config) {
    SettingsReader in = new SettingsReader(config);
    SortedMap<String, PemFiles> all = new TreeMap<>();
    in.tls().ifPresent(files -> all.put("tls", files.forAll()));
    in.redisTls()
        .filter(files -> in.optionalText("redis-tls.certificate").isPresent())
        .ifPresent(own -> all.put("redis-tls", own));
    return all;
  }

  /**
   * Those, and each further one that a client port of the node shows, by its name in the status.
   */
  public static SortedMap<String, PemFiles> watched(Config config, Set<String> roles) {
    SortedMap<String, PemFiles> all = of(config);
    add(all, "clients", PortAccess.of(config, PortAccess.DEFAULTS));
    for (DeclaredPort port : DeclaredPort.forClients()) {
      if (port.isFor(roles)) {
        add(all, port.name(), PortAccess.of(config, port.section()));
      }
    }
    return all;
  }

  private static void add(Map<String, PemFiles> all, String name, PortAccess access) {
    access
        .tls()
        .map(it -> new PemFiles(it.certificate().toAbsolutePath(), it.key(), Optional.empty()))
        .filter(
            it ->
                all.values().stream()
                    .map(PemFiles::certificate)
                    .noneMatch(it.certificate()::equals))
        .ifPresent(it -> all.put(name + "-tls", it));
  }

  /**
   * Looks at the files before anything starts: a node that the others refuse would say that it
   * serves, and be alone.
   *
   * @throws BadSetting with the file's name and what is wrong with it
   */
  public static void check(Config config) {
    of(config)
        .forEach(
            (section, files) -> {
              try {
                Credentials.checked(files);
              } catch (BadTlsFile e) {
                String key = section + "." + e.part().name().toLowerCase(Locale.ROOT);
                throw new BadSetting(NodeSettings.SECTION + "." + key, e.getMessage());
              }
            });
  }
}
