package dev.troupe.app.zookeeper;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.troupe.app.json.Json;
import dev.troupe.app.node.NodeService;
import dev.troupe.app.node.http.HttpLogins;
import dev.troupe.net.users.Login;
import dev.troupe.zookeeper.ZooKeeperMember;
import dev.troupe.zookeeper.admin.AdminCommand;
import dev.troupe.zookeeper.admin.ZooKeeperAdmin;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpMethod;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCode;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.headers.Allow;
import org.apache.pekko.http.javadsl.model.headers.TimeoutAccess;

/**
 * The routes of ZooKeeper's AdminServer, at the node's HTTP port. docs/systems/zookeeper.md lists
 * them.
 */
final class CommandRoutes implements NodeService.Route, AutoCloseable {
  static final String ROOT = "/commands";

  /** Each step has a limit of its own, so this only keeps the port's short one away. */
  private static final Duration ANSWER_LIMIT = Duration.ofMinutes(10);

  private final ActorSystem<?> system;
  private final ZooKeeperMember member;
  private final ZooKeeperAdmin admin;
  private final TreeTransfers transfers;

  CommandRoutes(ActorSystem<?> system, ZooKeeperMember member, ZooKeeperAdmin admin) {
    this.system = system;
    this.member = member;
    this.admin = admin;
    this.transfers = new TreeTransfers(system, member);
  }

  /** A snapshot and a restore pass all ACLs. */
  @Override
  public boolean permits(Login user, HttpRequest request) {
    boolean monitors = name(request).isEmpty() || AdminCommand.named(name(request)).isPresent();
    return monitors ? user.mayRead(ZooKeeperService.NAME) : user.isAdmin();
  }

  private static String name(HttpRequest request) {
    return request.getUri().path().substring(ROOT.length()).replaceAll("^/|/$", "");
  }

  @Override
  public CompletionStage<HttpResponse> answer(HttpRequest request) {
    request
        .getHeader(TimeoutAccess.class)
        .ifPresent(access -> access.timeoutAccess().updateTimeout(ANSWER_LIMIT));
    String name = name(request);
    return switch (name) {
      case TreeTransfers.SNAPSHOT, "snap" ->
          transfer(request, TreeTransfers.SNAPSHOT, HttpMethods.GET);
      case TreeTransfers.RESTORE, "rest" ->
          transfer(request, TreeTransfers.RESTORE, HttpMethods.POST);
      default -> command(request, name);
    };
  }

  private CompletionStage<HttpResponse> command(HttpRequest request, String name) {
    Optional<AdminCommand> command = AdminCommand.named(name);
    if (command.isEmpty() && !name.isEmpty()) {
      return afterBody(
          request, system, error(StatusCodes.NOT_FOUND, name, "Unknown command: " + name));
    }
    if (!request.method().equals(HttpMethods.GET)) {
      return afterBody(request, system, only(HttpMethods.GET, name));
    }
    if (command.isEmpty()) {
      return afterBody(request, system, list());
    }
    request.discardEntityBytes(system);
    return admin
        .run(command.get())
        .thenApply(
            fields ->
                json(
                    fields.get("error") == null ? StatusCodes.OK : StatusCodes.SERVICE_UNAVAILABLE,
                    fields));
  }

  private static HttpResponse list() {
    Stream<String> names =
        Stream.concat(
            Stream.of(AdminCommand.values()).map(AdminCommand::key),
            Stream.of(TreeTransfers.SNAPSHOT, TreeTransfers.RESTORE));
    return json(StatusCodes.OK, Map.of("commands", names.sorted().toList()));
  }

  private CompletionStage<HttpResponse> transfer(
      HttpRequest request, String name, HttpMethod method) {
    if (!request.method().equals(method)) {
      return afterBody(request, system, only(method, name));
    }
    Optional<String> refusal =
        SuperUsers.refusal(
            member.settings(), request.getHeader("Authorization").map(header -> header.value()));
    if (refusal.isPresent() && HttpLogins.user(request).isEmpty()) {
      HttpLogins.refused(system, request);
      HttpResponse response =
          error(StatusCodes.UNAUTHORIZED, name, refusal.get()).addHeader(SuperUsers.CHALLENGE);
      return afterBody(request, system, response);
    }
    return name.equals(TreeTransfers.SNAPSHOT)
        ? transfers.snapshot(request)
        : transfers.restore(request);
  }

  private static HttpResponse only(HttpMethod method, String name) {
    return error(StatusCodes.METHOD_NOT_ALLOWED, name, "the method must be " + method.name())
        .addHeader(Allow.create(method));
  }

  /** A client that is still sending would see a broken connection in place of the reason. */
  static CompletionStage<HttpResponse> afterBody(
      HttpRequest request, ActorSystem<?> system, HttpResponse response) {
    return request
        .entity()
        .withoutSizeLimit()
        .discardBytes(system)
        .completionStage()
        .handle((done, broken) -> response);
  }

  static HttpResponse error(StatusCode status, String command, String why) {
    return json(status, ZooKeeperAdmin.answerOf(command, why, Map.of()));
  }

  static HttpResponse json(StatusCode status, Map<String, ?> fields) {
    return HttpResponse.create()
        .withStatus(status)
        .withEntity(ContentTypes.APPLICATION_JSON, text(fields) + "\n");
  }

  private static String text(Map<String, ?> fields) {
    try {
      return Json.MAPPER.writeValueAsString(fields);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    transfers.close();
  }
}
