package dev.troupe.app.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigResolver;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import dev.troupe.app.disk.ConfigFiles;
import dev.troupe.app.kv.Password;
import dev.troupe.app.migration.RemovedSettings;
import dev.troupe.app.node.masters.MasterGroup;
import dev.troupe.app.node.masters.RemoteMasters;
import dev.troupe.app.node.membership.MemberDirectory;
import dev.troupe.app.node.membership.RoleVoters;
import dev.troupe.app.node.settings.BadSetting;
import dev.troupe.app.node.settings.HeapBudget;
import dev.troupe.app.node.settings.KnownKeys;
import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.app.node.settings.OwnCertificate;
import dev.troupe.app.node.settings.SettingsReader;
import dev.troupe.app.node.settings.TlsFiles;
import dev.troupe.app.place.FoundPlace;
import dev.troupe.app.spec.Pinning;
import dev.troupe.app.spec.ServiceSpecs;
import dev.troupe.journal.JournalSettings;
import dev.troupe.net.tls.MutualTls;
import dev.troupe.replicated.RaftJournal;
import dev.troupe.replicated.RaftSnapshotStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Puts a node's configuration together: its file, what follows from it, and the defaults. */
public final class NodeConfig {

  /** Keys of other sections that follow from this node's own settings, and from which. */
  private static final Map<String, String> DERIVED =
      Map.of(
          "troupe.journal.dir", "data",
          "troupe.raft.snapshot-dir", "data",
          "troupe.redis.host", "host",
          "troupe.redis.port", "ports.redis",
          "troupe.redis.password", "redis-password-file",
          "pekko.remote.artery.canonical.port", "ports.cluster",
          "pekko.cluster.seed-nodes", "members");

  /** What the extensions read in an application; a node decides that by its own settings. */
  private static final List<String> OF_APPLICATIONS = List.of("troupe.cluster", "troupe.masters");

  private static final String JOURNAL_PLUGIN = "pekko.persistence.journal.plugin";

  /** Resolves a value of the node's file that refers to a default. */
  private record Among(Config all) implements ConfigResolver {
    @Override
    public ConfigValue lookup(String path) {
      return all.hasPath(path) ? all.getValue(path) : null;
    }

    @Override
    public ConfigResolver withFallback(ConfigResolver fallback) {
      return this;
    }
  }

  private NodeConfig() {}

  /**
   * Reads a node's file over the defaults of all libraries.
   *
   * @throws BadSetting if the file cannot be read, or has a key below {@code troupe} that does not
   *     exist
   */
  public static Config load(Path file) {
    if (!Files.isReadable(file)) {
      throw new BadSetting("--config", "cannot read " + file);
    }
    try {
      Config own = ConfigFiles.parse(file);
      Config defaults = ConfigFactory.defaultReference();
      Config all =
          own.withFallback(ConfigFactory.parseResources("troupe-pekko.conf"))
              .withFallback(defaults)
              .resolve();
      Config written = own.resolve(ConfigResolveOptions.defaults().appendResolver(new Among(all)));
      new KnownKeys(defaults).check(RemovedSettings.dropFrom(written));
      DERIVED.forEach((key, source) -> refuseDerived(written, key, source));
      OF_APPLICATIONS.forEach(section -> refuseOfApplications(written, section));
      Config node = FoundPlace.withFolder(all.getConfig(NodeSettings.SECTION), file);
      return all.withValue(NodeSettings.SECTION, node.root());
    } catch (ConfigException e) {
      throw new BadSetting(file.toString(), e.getMessage());
    }
  }

  private static void refuseOfApplications(Config own, String section) {
    if (own.hasPath(section)) {
      throw new BadSetting(
          section, "is for applications that embed a system; a node reads " + NodeSettings.SECTION);
    }
  }

  private static void refuseDerived(Config own, String key, String source) {
    if (own.hasPath(key)) {
      throw new BadSetting(key, "follows from " + NodeSettings.SECTION + "." + source);
    }
  }

  /**
   * Adds the keys of Pekko and of our modules that follow from the node's own settings.
   *
   * @throws BadSetting if a number of bytes is none
   */
  public static Config complete(Config config, NodeSettings settings) {
    boolean logins =
        settings.passwordFile().isPresent() || new SettingsReader(config).clients().loginRequired();
    Config all =
        config
            .withValue(
                "pekko.remote.artery.canonical.hostname", value(settings.self().hostInAddress()))
            .withValue("pekko.remote.artery.canonical.port", value(settings.clusterPort()))
            .withValue("pekko.remote.artery.bind.hostname", value(settings.bindHost()))
            .withValue("pekko.remote.artery.bind.port", value(settings.clusterPort()))
            .withValue(
                "pekko.cluster.roles", ConfigValueFactory.fromIterable(roles(config, settings)))
            .withValue("troupe.journal.dir", value(settings.data().resolve("journal").toString()))
            .withValue(
                "troupe.raft.snapshot-dir", value(settings.data().resolve("snapshots").toString()))
            .withValue("troupe.redis.host", value(settings.clientHost(logins)))
            .withValue("troupe.redis.port", value(settings.redisPort()))
            .withValue("troupe.redis.password", value(password(settings)));
    Config shared =
        withinHeap(
            withBoundedPlugins(withMasters(ServiceCatalog.complete(all, settings), settings)),
            settings);
    return settings.tls().map(tls -> withTls(shared, tls)).orElse(shared);
  }

  /**
   * Pekko itself reads these durations from the sections of our plugins, and sets timers by them.
   */
  private static Config withBoundedPlugins(Config config) {
    Config bounded = config;
    for (String plugin : List.of("journal", "raft-journal", "snapshot-store")) {
      for (String wait :
          List.of(
              "circuit-breaker.call-timeout",
              "circuit-breaker.reset-timeout",
              "recovery-event-timeout")) {
        String key = "troupe." + plugin + "." + wait;
        if (isTooLong(config, key)) {
          bounded = bounded.withValue(key, value(SettingsReader.LONGEST_WAIT.toDays() + " days"));
        }
      }
    }
    return bounded;
  }

  /** The masters name no plugin, so the default decides where their state is. */
  private static Config withMasters(Config config, NodeSettings settings) {
    if (Pinning.isOn(config, settings.data()) && Files.exists(RoleVoters.MASTERS.file(settings))) {
      throw new BadSetting(
          String.join(", ", Pinning.SETTINGS.values()),
          "must be auto: this node's masters are replicated, and a pinned one would know no file. To pin them all the same, delete "
              + RoleVoters.MASTERS.file(settings));
    }
    if (!settings.votes()
        || !settings.roles().contains(ServiceSpecs.mastersRole())
        || Pinning.isOn(config, settings.data())
        || !config.getString(JOURNAL_PLUGIN).equals("troupe.journal")) {
      return config;
    }
    return config
        .withValue(JOURNAL_PLUGIN, value(RaftJournal.IDENTIFIER))
        .withValue("pekko.persistence.snapshot-store.plugin", value(RaftSnapshotStore.IDENTIFIER))
        .withValue("troupe.replicated.group", value(MasterGroup.NAME));
  }

  private static boolean isTooLong(Config config, String key) {
    try {
      return config.hasPath(key)
          && config.getDuration(key).compareTo(SettingsReader.LONGEST_WAIT) > 0;
    } catch (ConfigException e) {
      throw new BadSetting(key, e.getMessage());
    }
  }

  private static Config withinHeap(Config config, NodeSettings settings) {
    try {
      return heap(config, settings).in(config);
    } catch (ConfigException e) {
      throw new BadSetting(e.getMessage());
    }
  }

  /** How this node's services share its heap. */
  public static HeapBudget heap(Config config, NodeSettings settings) {
    return ServiceCatalog.heap(
        config, settings, settings.roles(), Runtime.getRuntime().maxMemory());
  }

  /**
   * Checks the settings of the parts before anything starts.
   *
   * @param complete of {@link #complete}
   * @throws BadSetting with the part's own words, which name the key
   */
  public static void checkParts(Config complete) {
    OwnCertificate.check(complete);
    try {
      ServiceCatalog.check(complete);
      JournalSettings.from(complete.getConfig("troupe.journal"));
    } catch (IllegalArgumentException | ConfigException e) {
      throw new BadSetting(e.getMessage());
    }
  }

  private static String password(NodeSettings settings) {
    String key = NodeSettings.SECTION + ".redis-password-file";
    return settings.passwordFile().map(file -> Password.read(key, file)).orElse("");
  }

  /** What the others learn of this node, beside the roles that its user has given it. */
  private static List<String> roles(Config config, NodeSettings settings) {
    List<String> roles = new ArrayList<>(config.getStringList("pekko.cluster.roles"));
    roles.addAll(MemberDirectory.clusterRoles(settings));
    roles.addAll(RemoteMasters.clusterRoles(config, settings));
    try {
      roles.addAll(ServiceCatalog.announcements(config, settings));
    } catch (ConfigException e) {
      throw new BadSetting(e.getMessage());
    }
    return roles;
  }

  private static Config withTls(Config config, TlsFiles tls) {
    String engine = "pekko.remote.artery.ssl.rotating-keys-engine.";
    return config
        .withValue("pekko.remote.artery.transport", value("tls-tcp"))
        .withValue("pekko.remote.artery.ssl.ssl-engine-provider", value(MutualTls.class.getName()))
        .withValue(engine + "key-file", value(tls.key().toString()))
        .withValue(engine + "cert-file", value(tls.certificate().toString()))
        .withValue(engine + "ca-cert-file", value(tls.ca().toString()));
  }

  private static ConfigValue value(Object value) {
    return ConfigValueFactory.fromAnyRef(value);
  }
}
