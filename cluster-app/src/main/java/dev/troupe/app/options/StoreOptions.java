package dev.troupe.app.options;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.client.NodeTls;
import dev.troupe.app.kv.Endpoint;
import dev.troupe.app.kv.Password;
import dev.troupe.app.kv.StoreClient;
import dev.troupe.app.place.Place;
import dev.troupe.app.routes.CommandUser;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.app.users.Credential;
import dev.troupe.net.tls.BadTlsFile;
import dev.troupe.net.tls.ClientTls;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** Which store a command speaks with; accepted before and after the command below {@code kv}. */
public final class StoreOptions {

  private static final String PASSWORD = "TROUPE_PASSWORD";

  @Mixin private final ClusterOptions cluster;

  @Mixin private final ConfigOption config = new ConfigOption();

  @Option(
      names = "--node",
      scope = ScopeType.INHERIT,
      paramLabel = "NODE",
      description =
          "Ask this node first: its name (n1), or HOST:PORT of its Redis protocol, on any machine "
              + "(default: all nodes of the cluster, in order).")
  private String node;

  @Option(
      names = "--password",
      scope = ScopeType.INHERIT,
      paramLabel = "PASSWORD",
      description =
          "The store's password. Prefer TROUPE_PASSWORD or --password-file (default: the "
              + "password file of `up`, or of the node).")
  private String password;

  @Option(
      names = "--password-file",
      scope = ScopeType.INHERIT,
      paramLabel = "FILE",
      description = "A file with the password in its first line.")
  private Path passwordFile;

  @Mixin private final TlsOptions trust = new TlsOptions();

  @Option(
      names = "--timeout",
      scope = ScopeType.INHERIT,
      paramLabel = "SECONDS",
      defaultValue = "10",
      description = "Time limit of each request, over all nodes (default: ${DEFAULT-VALUE}).")
  private int timeoutSeconds;

  public StoreOptions() {
    this(new ClusterOptions());
  }

  public StoreOptions(ClusterOptions cluster) {
    this.cluster = cluster;
  }

  public StoreClient client() {
    Duration limit = TimeLimit.of(timeoutSeconds, 1);
    if (isRemote()) {
      Optional<KnownCluster> named = config.cluster(cluster);
      return new StoreClient(List.of(address(node)), password(named), tls(named), limit);
    }
    KnownCluster found = localCluster();
    List<Place> places = new ArrayList<>(found.places());
    Optional<String> given = password(Optional.of(found));
    if (given.isEmpty()
        && places.stream().anyMatch(it -> CommandUser.ofNode(it.data()).isPresent())) {
      return new StoreClient(
          endpoints(places), tls(Optional.of(found)), limit, asked -> ownSecret(places, asked));
    }
    places.addAll(found.elsewhere());
    return new StoreClient(endpoints(places), given, tls(Optional.of(found)), limit);
  }

  private static Optional<String> ownSecret(List<Place> places, Endpoint asked) {
    return secret(
        places.stream()
            .filter(it -> it.name().equals(asked.name()))
            .findAny()
            .flatMap(it -> CommandUser.ofNode(it.data())));
  }

  private static Optional<String> secret(Optional<String> user) {
    return user.flatMap(Credential::parse).map(Credential::secret);
  }

  /** Whether the store is named by an address. */
  public boolean isRemote() {
    return node != null && node.contains(":");
  }

  /** The cluster of this machine; only the store can be reached by its address alone. */
  public KnownCluster localCluster() {
    if (isRemote()) {
      throw CommandFailure.usage(
          "--node HOST:PORT reaches only the store; for files, run this on a node's machine");
    }
    return config
        .cluster(cluster)
        .or(cluster::findOrGuess)
        .orElseThrow(() -> new CommandFailure(ExitCode.NOBODY, cluster.nothingFound()));
  }

  /**
   * What was said here goes before what the environment says, and that before what is remembered.
   */
  private Optional<String> password(Optional<KnownCluster> found) {
    if (password != null && passwordFile != null) {
      throw CommandFailure.usage("give either --password or --password-file");
    }
    return Optional.ofNullable(password)
        .or(
            () ->
                Optional.ofNullable(passwordFile)
                    .map(file -> Password.read("--password-file", file)))
        .or(() -> Optional.ofNullable(System.getenv(PASSWORD)))
        .or(
            () ->
                secret(
                    settings(found).map(CommandUser::named).orElseGet(CommandUser::ofEnvironment)))
        .or(
            () ->
                found
                    .flatMap(KnownCluster::passwordFile)
                    .map(file -> Password.read("the password file of the cluster", file)))
        .filter(text -> !text.isEmpty());
  }

  /** The file of --config, or that of the kept login. */
  private Optional<Path> settings(Optional<KnownCluster> found) {
    return config
        .file()
        .or(
            () ->
                found
                    .filter(it -> it.remote().isPresent())
                    .map(it -> it.places().get(0).configFile()));
  }

  private Optional<ClientTls> tls(Optional<KnownCluster> found) {
    if (trust.cacert == null) {
      return trust.tls
          ? Optional.of(ClientTls.ofSystem())
          : settings(found).flatMap(NodeTls::ofRedisPorts);
    }
    try {
      return Optional.of(ClientTls.trusting(trust.cacert));
    } catch (BadTlsFile e) {
      throw CommandFailure.usage("--cacert: " + e.getMessage());
    }
  }

  private static Endpoint address(String text) {
    int colon = text.lastIndexOf(':');
    String port = text.substring(colon + 1);
    if (colon == 0 || !port.matches("[0-9]{1,5}") || Integer.parseInt(port) > 65_535) {
      throw CommandFailure.usage("--node must be a node's name or HOST:PORT, not " + text);
    }
    return new Endpoint(text, text.substring(0, colon), Integer.parseInt(port));
  }

  private List<Endpoint> endpoints(List<Place> places) {
    List<Endpoint> all = new ArrayList<>(places.stream().map(Endpoint::of).toList());
    if (node != null) {
      List<String> names = places.stream().map(Place::name).toList();
      int first = names.indexOf(node);
      if (first < 0) {
        throw CommandFailure.usage("--node: no node " + node + " among " + names);
      }
      Collections.rotate(all, -first);
    }
    return all;
  }
}
