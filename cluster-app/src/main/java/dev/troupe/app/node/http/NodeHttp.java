package dev.troupe.app.node.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.audit.AuditLog;
import dev.troupe.app.client.LastBackup;
import dev.troupe.app.metrics.NodeMetrics;
import dev.troupe.app.node.NodeService;
import dev.troupe.app.node.NodeStatus;
import dev.troupe.app.node.Panel;
import dev.troupe.app.node.ServiceCatalog;
import dev.troupe.app.node.ServiceStatus;
import dev.troupe.app.node.health.StatusExchange;
import dev.troupe.app.node.membership.MemberRemoval;
import dev.troupe.app.node.services.PlayedServices;
import dev.troupe.app.node.services.RunningNode;
import dev.troupe.app.node.settings.AdminPortSetting;
import dev.troupe.app.node.settings.Member;
import dev.troupe.app.node.settings.MonitoringSettings;
import dev.troupe.app.node.settings.SettingsReader;
import dev.troupe.app.place.Ports;
import dev.troupe.app.place.RestoreMark;
import dev.troupe.app.status.ClusterView;
import dev.troupe.app.status.Problems;
import dev.troupe.app.users.ClusterUsers;
import dev.troupe.cluster.PortBinding;
import dev.troupe.net.http.HttpPort;
import dev.troupe.net.http.HttpPortSettings;
import dev.troupe.shards.StoreNode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.ServerBinding;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpMethod;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.headers.Allow;
import org.apache.pekko.http.javadsl.settings.ServerSettings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's HTTP port, on loopback. {@code GET /status}: how the node and its members of groups
 * stand, as JSON. {@code GET /health}: 200 if the node can serve its clients, else 503; {@code
 * /health/NAME}: the same of one service. {@code GET /metrics}: what it measures, for Prometheus.
 * {@code GET /nodes}: how all nodes of the cluster stand. {@code POST /members} and {@code
 * /shards}: see {@link MembersHttp}. {@code GET /}: see {@link PageRoutes}. Services add routes of
 * their own. A {@link MonitoringPort} shows health and meters to other machines, and an {@link
 * AdminPort} everything.
 */
public final class NodeHttp {

  /** Whatever the node's other ports listen at: this one has no TLS. */
  public static final String HOST = Ports.HTTP_HOST;

  private static final Logger LOG = LoggerFactory.getLogger(NodeHttp.class);

  private static final String HEALTH_OF = "/health/";
  private static final List<HttpMethod> READING = List.of(HttpMethods.GET, HttpMethods.HEAD);
  private static final ContentType METRICS = ContentTypes.parse(NodeMetrics.CONTENT_TYPE);

  private final RunningNode node;
  private final NodeStatuses others;
  private final MembersHttp members;
  private final NodeService.Route pageRoutes;
  private final HttpLogins logins;
  private final Map<String, NodeService.Route> routes;

  /** What is answered from how the node's members stand, by path. */
  private final Map<String, Function<NodeStatus, HttpResponse>> pages =
      Map.of("/status", this::status, "/health", NodeHttp::health, "/metrics", this::metrics);

  private final List<ServerBinding> bindings = new ArrayList<>();
  private Optional<HttpPort> monitor = Optional.empty();

  private NodeHttp(RunningNode node, ClusterUsers users) {
    PlayedServices services = node.services();
    // The service's own routes replace those that tell of its absence.
    this.routes = new TreeMap<>(ServiceCatalog.routesWithoutRole(node.system()));
    this.routes.putAll(services.routes());
    this.node = node;
    this.others = new NodeStatuses(node);
    StatusExchange.start(
        node.system(), () -> node.status().thenApply(own -> StatusJson.of(node, own)));
    this.logins = new HttpLogins(node.system());
    this.routes.put("/users", new UserRoutes(node, others, users).route());
    this.routes.put("/" + AuditLog.NAME, new AuditRoutes(node, others).route());
    this.routes.put("/" + LastBackup.NAME, BackupRoutes.of(node));
    this.routes.put("/" + RestoreMark.FIELD, new RestoreRoutes(node, others).route());
    this.members =
        new MembersHttp(
            node.system(),
            new MemberRemoval(
                node.system(),
                services.retirement(),
                () -> node.status().thenCompose(others::all).thenApply(ClusterView::ofNodes)),
            node.settings().votes());
    String name = node.settings().name();
    Panel.Data nodes =
        query -> node.status().thenCompose(others::all).thenApply(all -> forPage(all, name));
    Panel cluster = new Panel("cluster", "Cluster", PageRoutes.class, Map.of("nodes", nodes));
    SettingsReader settings = new SettingsReader(node.system().settings().config());

    this.pageRoutes =
        PageRoutes.of(name, settings, cluster, services.panels())
            .route(node.system(), services.rolesOfPanels());
  }

  private static JsonNode forPage(ObjectNode nodes, String self) {
    List<String> problems = Problems.of(ClusterView.ofNodes(nodes));
    problems.forEach(nodes.putArray("problems")::add);
    return nodes.put("self", self);
  }

  public static NodeHttp start(RunningNode node, ClusterUsers users) throws Exception {
    NodeHttp http = new NodeHttp(node, users);
    int port = node.settings().httpPort();
    HttpAccounts accounts = new HttpAccounts(node.system(), http.logins, port, http::answer);
    var own =
        Http.get(node.system())
            .newServerAt(HOST, port)
            .bindFlow(
                HttpLogins.withShares(
                    ServerSettings.create(node.system().settings().config()),
                    accounts::forConnection));
    http.bindings.add(PortBinding.await(own, "port %s (troupe.node.ports.http)".formatted(port)));
    var monitoring = MonitoringSettings.of(node.system().settings().config(), node.settings());
    if (monitoring.isPresent()) {
      HttpPortSettings settings = monitoring.get().http();
      String where = Member.withPort(settings.access().host(), monitoring.get().port());
      var pages = new MonitoringPort(http::answerMonitor);
      var open =
          HttpPort.bind(node.system(), "monitoring", settings, monitoring.get().port(), pages);
      http.monitor = Optional.of(PortBinding.await(open, where + " (troupe.node.monitoring)"));
      LOG.info("/health and /metrics are open at {}", where);
    }
    Optional<Integer> admin =
        AdminPortSetting.number(node.system().settings().config(), node.settings());
    if (admin.isPresent()) {
      var open = AdminPort.bind(node.system(), node.settings(), admin.get(), http::answer);
      http.bindings.add(
          PortBinding.await(open, "port %s (troupe.node.admin-port)".formatted(admin.get())));
    }
    return http;
  }

  public void unbind(Duration limit) {
    monitor.ifPresent(HttpPort::close);
    try {
      for (ServerBinding binding : bindings) {
        binding.unbind().toCompletableFuture().get(limit.toMillis(), TimeUnit.MILLISECONDS);
      }
    } catch (ExecutionException | TimeoutException e) {
      LOG.warn("the HTTP port was not closed in good order", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** All that other machines reach. It knows no route of a service, and takes any host's name. */
  private CompletionStage<HttpResponse> answerMonitor(HttpRequest request) {
    String path = request.getUri().path();
    if (!path.equals("/health") && !path.startsWith(HEALTH_OF) && !path.equals("/metrics")) {
      return reject(request, HttpResponse.create().withStatus(StatusCodes.NOT_FOUND));
    } else if (!READING.contains(request.method())) {
      return reject(request, onlyBy(READING));
    }
    request.discardEntityBytes(node.system());
    return node.status().thenApply(page(path));
  }

  private static HttpResponse onlyBy(List<HttpMethod> allowed) {
    return HttpResponse.create()
        .withStatus(StatusCodes.METHOD_NOT_ALLOWED)
        .addHeader(Allow.create(allowed.toArray(HttpMethod[]::new)));
  }

  private CompletionStage<HttpResponse> answer(HttpRequest request) {
    String path = request.getUri().path();
    if (PageRoutes.has(path)) {
      return logins.answer(request, pageRoutes);
    } else if (MembersHttp.isForAnotherHost(request)) {
      return reject(request, MembersHttp.notForWebPages());
    }
    int second = path.indexOf('/', 1);
    NodeService.Route route = routes.get(second < 0 ? path : path.substring(0, second));
    if (route != null) {
      boolean foreign =
          route.isPage() ? MembersHttp.isOfAnotherSite(request) : MembersHttp.isOfAWebPage(request);
      return foreign
          ? reject(request, MembersHttp.notForWebPages())
          : logins.answer(request, route);
    }
    Function<NodeStatus, HttpResponse> page = page(path);
    boolean changes = path.equals("/members") || path.equals("/shards");
    if (page == null && !changes && !path.equals("/nodes")) {
      return reject(request, HttpResponse.create().withStatus(StatusCodes.NOT_FOUND));
    }
    List<HttpMethod> allowed = changes ? List.of(HttpMethods.POST) : READING;
    if (!allowed.contains(request.method())) {
      return reject(request, onlyBy(allowed));
    }
    if (changes) {
      return logins.answer(request, members::answer);
    }
    request.discardEntityBytes(node.system());
    // Pekko leaves out the body of an answer to HEAD.
    return page == null
        ? node.status().thenCompose(others::all).thenApply(NodeHttp::json)
        : node.status().thenApply(page);
  }

  /** What answers a path; null if nothing does. */
  private Function<NodeStatus, HttpResponse> page(String path) {
    return path.startsWith(HEALTH_OF)
        ? status -> health(status, path.substring(HEALTH_OF.length()))
        : pages.get(path);
  }

  private CompletionStage<HttpResponse> reject(HttpRequest request, HttpResponse response) {
    request.discardEntityBytes(node.system());
    return CompletableFuture.completedFuture(response);
  }

  private HttpResponse status(NodeStatus status) {
    return json(StatusJson.of(node, status));
  }

  private static HttpResponse json(JsonNode json) {
    return HttpResponse.create().withEntity(ContentTypes.APPLICATION_JSON, json.toString());
  }

  /** Of one service: 404 if this node does not play it. */
  private static HttpResponse health(NodeStatus status, String service) {
    ServiceStatus found = status.services().get(service);
    return found == null
        ? HttpResponse.create().withStatus(StatusCodes.NOT_FOUND)
        : health(found.illness().isEmpty(), found.illness().stream());
  }

  private static HttpResponse health(NodeStatus status) {
    Stream<String> storeFirst =
        status.services().entrySet().stream()
            .sorted(Comparator.comparing(service -> !service.getKey().equals(StoreNode.ROLE)))
            .flatMap(service -> service.getValue().illness().stream());
    return health(status.ready(), storeFirst);
  }

  private static HttpResponse health(boolean ready, Stream<String> problems) {
    String text = ready ? "ready" : problems.distinct().collect(Collectors.joining("\n"));
    return HttpResponse.create()
        .withStatus(ready ? StatusCodes.OK : StatusCodes.SERVICE_UNAVAILABLE)
        .withEntity(ContentTypes.TEXT_PLAIN_UTF8, text + "\n");
  }

  private HttpResponse metrics(NodeStatus status) {
    SortedMap<String, Boolean> ready = new TreeMap<>();
    status.services().forEach((name, service) -> ready.put(name, service.isReady()));
    SortedMap<String, Boolean> degraded = new TreeMap<>();
    status.services().forEach((name, service) -> degraded.put(name, service.isDegraded()));
    node.metrics().showDegraded(degraded);
    byte[] text = node.metrics().text(status.groups(), ready).getBytes(StandardCharsets.UTF_8);
    return HttpResponse.create().withEntity(HttpEntities.create(METRICS, text));
  }
}
