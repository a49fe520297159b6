package dev.troupe.app.node.http;

import static dev.troupe.app.node.http.MembersHttp.error;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.json.Json;
import dev.troupe.app.node.NodeService;
import dev.troupe.app.node.Panel;
import dev.troupe.app.node.settings.SettingsReader;
import dev.troupe.net.Failures;
import dev.troupe.net.users.Login;
import dev.troupe.net.users.Shares;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.headers.Allow;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.http.javadsl.model.headers.TimeoutAccess;
import org.apache.pekko.http.scaladsl.model.IllegalUriException;

/**
 * The node's page: {@code /}, and below {@code /page/} its files and the data of its {@link
 * Panel}s. The files hold nothing of the cluster, so a link from anywhere may lead to them. Only
 * the page itself gets the data.
 */
final class PageRoutes {

  /** The key in {@code troupe.node}: on, off or auto. */
  static final String SETTING = "page";

  /** Clients of GFS and of jobs wait much longer for a master, and a person should not. */
  private static final Duration LIMIT = Duration.ofSeconds(8);

  /** For a {@link Panel.Content} to begin, which may have to start a JVM. */
  private static final Duration CONTENT_LIMIT = Duration.ofSeconds(40);

  /** Reads under way, also those that the browser no longer waits for. */
  static final int MAX_READS = 256;

  private static final Pattern PATH =
      Pattern.compile("/page/(?:(?<panel>[a-z]+)/)?(?<name>[a-z]+)(?:\\.(?<type>js|css|svg))?");

  private static final Map<String, ContentType> TYPES =
      Map.of(
          "html", ContentTypes.TEXT_HTML_UTF8,
          "js", ContentTypes.parse("text/javascript; charset=UTF-8"),
          "css", ContentTypes.parse("text/css; charset=UTF-8"),
          "svg", ContentTypes.parse("image/svg+xml"));

  /** With trusted types the browser refuses any script that would read a text as HTML. */
  private static final List<HttpHeader> HEADERS =
      List.of(
          RawHeader.create(
              "Content-Security-Policy",
              "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; "
                  + "connect-src 'self'; base-uri 'none'; form-action 'none'; "
                  + "frame-ancestors 'none'; require-trusted-types-for 'script'"),
          RawHeader.create("X-Content-Type-Options", "nosniff"),
          RawHeader.create("Cache-Control", "no-store"));

  private final String node;
  private final boolean on;
  private final List<Panel> panels;
  private final List<Panel> onlyForUsers;
  private final boolean tls;
  private final Shares reads = new Shares(MAX_READS, "requests of the page that may wait");

  /**
   * @param panels in the order of their tabs
   */
  PageRoutes(String node, boolean on, List<Panel> panels, List<Panel> onlyForUsers, boolean tls) {
    this.tls = tls;
    this.onlyForUsers = onlyForUsers;
    this.node = node;
    this.on = on;
    this.panels = List.copyOf(panels);
  }

  /**
   * The page as the node's settings allow it. With TLS the data port shuts out the machine's other
   * accounts, so the page shows them the services' data only if the operator says so.
   */
  static PageRoutes of(String node, SettingsReader settings, Panel cluster, List<Panel> services) {
    boolean auto = settings.optionalText(SETTING).equals(Optional.of("auto"));
    boolean tls = settings.tls().isPresent();
    List<Panel> panels = new ArrayList<>(List.of(cluster));
    panels.addAll(services);
    return new PageRoutes(
        node, auto || settings.bool(SETTING), panels, auto && tls ? services : List.of(), tls);
  }

  /**
   * Any user gets the files and the cluster's panel, and a service's readers get its data.
   *
   * @param roles of the services, by their panels' names
   */
  NodeService.Route route(ActorSystem<?> system, Map<String, String> roles) {
    NodeService.Route route =
        request -> {
          request.discardEntityBytes(system);
          return answer(request);
        };
    return route.permitting(
        (user, request) -> {
          Matcher path = PATH.matcher(request.getUri().path());
          boolean isData = path.matches() && path.group("type") == null;
          return !isData
              || Optional.ofNullable(path.group("panel"))
                  .filter(roles::containsKey)
                  .map(name -> mayRead(user, roles.get(name), name))
                  .orElse(true);
        });
  }

  private boolean mayRead(Login user, String role, String panel) {
    return panels.stream().anyMatch(it -> it.name().equals(panel) && it.ofUser().isPresent())
        ? user.maySee(role, "/")
        : user.mayRead(role);
  }

  private static Map<String, Panel.Data> dataOf(Panel panel, Optional<Login> user) {
    return user.flatMap(who -> panel.ofUser().map(data -> data.apply(who))).orElse(panel.data());
  }

  static boolean has(String path) {
    return path.equals("/") || path.startsWith("/page/");
  }

  CompletionStage<HttpResponse> answer(HttpRequest request) {
    return CompletableFuture.completedFuture(request)
        .thenCompose(this::guarded)
        .exceptionally(PageRoutes::failed)
        .thenApply(response -> response.addHeaders(HEADERS));
  }

  private CompletionStage<HttpResponse> guarded(HttpRequest request) {
    if (MembersHttp.isForAnotherHost(request)) {
      return now(error(StatusCodes.FORBIDDEN, "call this node 127.0.0.1 or localhost"));
    } else if (!List.of(HttpMethods.GET, HttpMethods.HEAD).contains(request.method())) {
      return now(
          error(StatusCodes.METHOD_NOT_ALLOWED, "the method must be GET or HEAD")
              .addHeader(Allow.create(HttpMethods.GET, HttpMethods.HEAD)));
    } else if (!on) {
      throw new NoSuchElementException("the page is switched off by troupe.node." + SETTING);
    } else if (request.getUri().path().equals("/")) {
      return now(file(PageRoutes.class, "index", "html"));
    }
    Matcher path = PATH.matcher(request.getUri().path());
    if (!path.matches()) {
      throw missing();
    }
    Optional<Panel> panel = Optional.ofNullable(path.group("panel")).map(this::panel);
    String name = path.group("name");
    if (path.group("type") != null) {
      Class<?> owner = panel.isPresent() ? panel.get().owner() : PageRoutes.class;
      return now(file(owner, name, path.group("type")));
    } else if (MembersHttp.isOfAnotherSite(request)) {
      return now(MembersHttp.notForWebPages());
    } else if (panel.filter(it -> it.contents().containsKey(name)).isPresent()) {
      return content(panel.get().contents().get(name), request);
    }
    Map<String, Panel.Data> data =
        panel
            .map(it -> dataOf(it, HttpLogins.user(request)))
            .orElse(Map.of("panels", query -> now(tabs())));
    if (!data.containsKey(name)) {
      throw missing();
    } else if (panel.filter(onlyForUsers::contains).isPresent()
        && HttpLogins.user(request).isEmpty()) {
      throw new NoSuchElementException(
          "the page has no password, so a node with tls shows this only with troupe.node."
              + SETTING
              + " = on");
    }
    return read(
        request,
        LIMIT,
        query -> data.get(name).read(query).thenApply(it -> MembersHttp.json(StatusCodes.OK, it)));
  }

  /** {@code page = on} has only ever opened names and logs to the machine's other accounts. */
  private CompletionStage<HttpResponse> content(Panel.Content content, HttpRequest request) {
    Optional<Login> user = HttpLogins.user(request);
    if (tls && user.isEmpty()) {
      throw new NoSuchElementException(
          "the page has no password, so a node with tls keeps the content of files off it; add a user with troupe users add");
    }
    return read(request, CONTENT_LIMIT, query -> content.answer(user, query));
  }

  private Panel panel(String name) {
    return panels.stream()
        .filter(panel -> panel.name().equals(name) && panel.owner() != null)
        .findFirst()
        .orElseThrow(() -> new NoSuchElementException(node + " has no panel " + name));
  }

  private JsonNode tabs() {
    ObjectNode json = Json.MAPPER.createObjectNode().put("node", node);
    ArrayNode tabs = json.putArray("panels");
    for (Panel panel : panels) {
      tabs.addObject()
          .put("name", panel.name())
          .put("title", panel.title())
          .put("link", panel.owner() == null);
    }
    return json;
  }

  private static HttpResponse file(Class<?> owner, String name, String type) {
    try (InputStream in = owner.getResourceAsStream("page/" + name + "." + type)) {
      if (in == null) {
        throw missing();
      }
      return HttpResponse.create().withEntity(TYPES.get(type), in.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private CompletionStage<HttpResponse> read(
      HttpRequest request,
      Duration limit,
      Function<Map<String, String>, CompletionStage<HttpResponse>> answer) {
    Map<String, String> query = request.getUri().query().toMap();
    // The port's own limit is shorter than the wait for the logs of a dead node.
    request
        .getHeader(TimeoutAccess.class)
        .ifPresent(access -> access.timeoutAccess().updateTimeout(limit.multipliedBy(2)));
    Shares.Holding turn = reads.open();
    Optional<String> refusal = turn.hold(HttpLogins.user(request), 1);
    if (refusal.isPresent()) {
      throw new IllegalStateException("too many requests: " + refusal.get());
    }
    String silence = "the cluster has not answered within " + limit.toSeconds() + " s";
    return now(query)
        .thenCompose(answer)
        .whenComplete((response, failure) -> turn.close())
        .copy()
        .completeOnTimeout(
            error(StatusCodes.SERVICE_UNAVAILABLE, silence),
            limit.toMillis(),
            TimeUnit.MILLISECONDS);
  }

  private static HttpResponse failed(Throwable failure) {
    Throwable cause = Failures.cause(failure);
    String text = Objects.requireNonNullElse(cause.getMessage(), cause.toString());
    if (cause instanceof IllegalUriException) {
      return error(StatusCodes.BAD_REQUEST, "the query must be percent-encoded");
    } else if (cause instanceof IllegalArgumentException) {
      return error(StatusCodes.BAD_REQUEST, text);
    } else if (cause instanceof NoSuchElementException) {
      return error(StatusCodes.NOT_FOUND, text);
    }
    return error(
        StatusCodes.SERVICE_UNAVAILABLE,
        cause instanceof TimeoutException ? "the cluster has not answered in time" : text);
  }

  private static NoSuchElementException missing() {
    return new NoSuchElementException("the page has no such part");
  }

  private static <T> CompletableFuture<T> now(T value) {
    return CompletableFuture.completedFuture(value);
  }
}
