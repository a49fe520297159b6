package dev.troupe.app.gfs;

import com.typesafe.config.Config;
import dev.troupe.app.metrics.Meters;
import dev.troupe.app.node.NodeContext;
import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.app.place.DeclaredPort;
import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.Directory;
import dev.troupe.cluster.Once;
import dev.troupe.cluster.PortBinding;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.gfs.webhdfs.WebHdfsServer;
import dev.troupe.gfs.webhdfs.WebHdfsSettings;
import dev.troupe.net.CheckedConfig;
import dev.troupe.net.port.BrowserGuard;
import dev.troupe.net.tls.PemFiles;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/** A node's WebHDFS port, and what it knows of the other nodes' ports. */
final class WebHdfsPort {

  /** Begins the cluster role that ends with the URL of a node's open port. */
  private static final String ROLE = "webhdfs at ";

  private final URI url;
  private final WebHdfsServer server;
  private volatile Map<String, WebHdfsServer.Node> nodes = Map.of();

  private WebHdfsPort(NodeContext node, GfsNode gfs, URI url) throws Exception {
    this.url = url;
    Config config = node.system().settings().config();
    WebHdfsSettings settings = WebHdfsSettings.of(config);
    String ownHost = node.settings().self().host();
    ClusterNode.get(node.system())
        .directory()
        .subscribe(all -> nodes = seenFrom(url, ownHost, all));
    Optional<PemFiles> tls = certificate(config, settings);
    Supplier<Gfs> client = new Once<>(() -> gfs.connect(node.network(), settings.client()));
    var setup =
        new WebHdfsServer.Setup(
            settings, node.settings().name(), url.getPort(), client, () -> nodes, tls);
    this.server =
        PortBinding.await(
            WebHdfsServer.bind(node.system(), setup),
            "port %s (troupe.node.ports.webhdfs)".formatted(url.getPort()));
  }

  /** Empty if the settings keep it closed. */
  static Optional<WebHdfsPort> open(NodeContext node, GfsNode gfs) throws Exception {
    Config config = node.system().settings().config();
    Optional<URI> url = url(config, node.settings());
    if (url.isEmpty() && WebHdfsSettings.of(config).enabled()) {
      LoggerFactory.getLogger(WebHdfsPort.class)
          .info("a node with tls opens WebHDFS only with troupe.webhdfs.token-file or client-ca");
    }
    return url.isEmpty() ? Optional.empty() : Optional.of(new WebHdfsPort(node, gfs, url.get()));
  }

  static void check(Config config) {
    WebHdfsSettings settings = WebHdfsSettings.of(config);
    if (settings.needsTls() && certificate(config, settings).isEmpty()) {
      throw new CheckedConfig(config, WebHdfsSettings.SECTION)
          .bad(
              settings.clientCa().isPresent() ? "client-ca" : "host",
              "demands TLS: set troupe.node.redis-tls.certificate or troupe.node.tls.certificate");
    }
  }

  private static Optional<PemFiles> certificate(Config config, WebHdfsSettings settings) {
    return NodeContext.certificateForClients(config)
        .filter(any -> settings.authenticates())
        .map(own -> new PemFiles(own.certificate(), own.key(), settings.clientCa()));
  }

  /** With {@code tls} the data port keeps local accounts from the files, and so must this one. */
  private static boolean opens(Config config, WebHdfsSettings settings) {
    boolean tls = !config.getString("troupe.node.tls.certificate").isEmpty();
    return settings.enabled() && (!tls || settings.authenticates());
  }

  static long heapBytes(Config config) {
    WebHdfsSettings settings = WebHdfsSettings.of(config);
    return opens(config, settings) ? settings.heapBytes() : 0;
  }

  private static Optional<URI> url(Config config, NodeSettings node) {
    WebHdfsSettings settings = WebHdfsSettings.of(config);
    if (!opens(config, settings)) {
      return Optional.empty();
    }
    var http = settings.http().with(settings.access().showing(certificate(config, settings)));
    return Optional.ofNullable(node.ports().get(DeclaredPort.named("webhdfs")))
        .map(port -> http.url(node.self().host(), port));
  }

  static List<String> announcements(Config config, NodeSettings node) {
    return url(config, node).map(open -> ROLE + open).stream().toList();
  }

  /** Clients of the port at this URL are sent only to ports that they can reach in the same way. */
  static Map<String, WebHdfsServer.Node> seenFrom(
      URI own, String ownHost, Map<String, Directory.Node> all) {
    Map<String, WebHdfsServer.Node> nodes = new TreeMap<>();
    for (Directory.Node node : all.values()) {
      Optional<URI> url =
          node.roles().stream()
              .filter(role -> node.reachable() && role.startsWith(ROLE + own.getScheme() + ":"))
              .map(role -> URI.create(role.substring(ROLE.length())))
              .filter(port -> !isLoopback(port) || (isLoopback(own) && node.host().equals(ownHost)))
              .findFirst();
      nodes.put(node.name(), new WebHdfsServer.Node(node.name(), node.host(), node.port(), url));
    }
    return nodes;
  }

  private static boolean isLoopback(URI url) {
    return BrowserGuard.isLoopback(url.getAuthority());
  }

  URI url() {
    return url;
  }

  void bindTo(MeterRegistry registry) {
    var meters = new Meters<>(registry, "troupe.gfs.webhdfs.", () -> server);
    meters.gauge("connections", "Open connections at the WebHDFS port", it -> it.connections());
    meters.gauge(
        "transfers",
        "Files that are being read or written through the WebHDFS port",
        it -> it.transfers());
  }

  void close() {
    server.close();
  }
}
