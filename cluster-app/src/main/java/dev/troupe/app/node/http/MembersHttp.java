package dev.troupe.app.node.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.client.MembersClient;
import dev.troupe.app.json.Json;
import dev.troupe.app.node.membership.ConfigurationJson;
import dev.troupe.app.node.membership.MemberAddition;
import dev.troupe.app.node.membership.MemberRemoval;
import dev.troupe.app.node.membership.NonVoterList;
import dev.troupe.app.node.membership.Retirement;
import dev.troupe.app.node.settings.Member;
import dev.troupe.app.status.ClusterView;
import dev.troupe.cluster.voters.Handover;
import dev.troupe.net.Failures;
import dev.troupe.net.audit.Audit;
import dev.troupe.net.port.BrowserGuard;
import dev.troupe.raft.GroupAdmin;
import dev.troupe.raft.Raft;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCode;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.headers.TimeoutAccess;

/**
 * {@code POST /members}: changes who is in the store's group, or who leads it, for whoever may
 * speak with this machine's loopback. A web page that a browser on this machine shows may not: it
 * can neither send JSON to another origin without being asked for leave, nor under our own name.
 * {@code POST /shards} passes the same guards, and then goes to {@link ShardsHttp}.
 */
public final class MembersHttp {

  private static final int MOST_BYTES = 4096;
  private static final Duration READ_LIMIT = Duration.ofSeconds(2);

  private final ActorSystem<?> system;
  private final Raft raft;
  private final MemberRemoval removal;
  private final boolean votes;
  private final MemberAudit audit;

  MembersHttp(ActorSystem<?> system, MemberRemoval removal, boolean votes) {
    this.votes = votes;
    this.removal = removal;
    this.system = system;
    this.raft = Raft.get(system);
    this.audit = new MemberAudit(Audit.get(system));
  }

  /** Does what the body asks for; see {@link MembersClient} for its form. */
  CompletionStage<HttpResponse> answer(HttpRequest request) {
    if (isOfAWebPage(request)) {
      request.discardEntityBytes(system);
      return done(notForWebPages());
    }
    if (!request.entity().getContentType().equals(ContentTypes.APPLICATION_JSON)) {
      request.discardEntityBytes(system);
      return done(error(StatusCodes.UNSUPPORTED_MEDIA_TYPE, "must be application/json"));
    }
    return request
        .entity()
        .toStrict(READ_LIMIT.toMillis(), MOST_BYTES, system)
        .thenCompose(body -> carryOut(request, body.getData().toArray()))
        .exceptionally(MembersHttp::failed);
  }

  static HttpResponse notForWebPages() {
    return error(StatusCodes.FORBIDDEN, "for programs on this machine alone");
  }

  /** A page's GET has no Origin, but a browser tells it from an address that its user typed. */
  static boolean isOfAWebPage(HttpRequest request) {
    return isFromOutside(request, BrowserGuard.TYPED_URLS);
  }

  /** The same, but the port's own pages pass. Another port of this machine is "same-site". */
  static boolean isOfAnotherSite(HttpRequest request) {
    return isFromOutside(request, BrowserGuard.OWN_PAGES);
  }

  private static boolean isFromOutside(HttpRequest request, BrowserGuard guard) {
    return guard.refuses(name -> request.getHeader(name).map(HttpHeader::value))
        || isForAnotherHost(request);
  }

  /** As when another site has made its own name lead to this machine's loopback. */
  static boolean isForAnotherHost(HttpRequest request) {
    return BrowserGuard.isForeign(request.getUri().getHost().address());
  }

  private CompletionStage<HttpResponse> carryOut(HttpRequest request, byte[] body) {
    JsonNode wish;
    try {
      wish = Json.MAPPER.readTree(body);
    } catch (IOException e) {
      throw new IllegalArgumentException("not JSON");
    }
    long millis = wish.path("limitMillis").asLong();
    if (millis < 1 || millis > MembersClient.MOST_LIMIT.toMillis()) {
      throw new IllegalArgumentException(
          "limitMillis must be 1 to " + MembersClient.MOST_LIMIT.toMillis());
    }
    Duration limit = Duration.ofMillis(millis);
    request
        .getHeader(TimeoutAccess.class)
        .ifPresent(
            access -> access.timeoutAccess().updateTimeout(limit.plus(MembersClient.OVERTIME)));
    return request.getUri().path().equals("/shards")
        ? new ShardsHttp(system).carryOut(wish)
        : carryOut(wish, limit)
            .exceptionally(MembersHttp::failed)
            .thenApply(
                response -> {
                  audit.answered(
                      wish,
                      HttpLogins.origin(request),
                      response.status().intValue(),
                      System.nanoTime());
                  return response;
                });
  }

  private CompletionStage<HttpResponse> carryOut(JsonNode wish, Duration limit) {
    if (!votes) {
      return done(error(StatusCodes.CONFLICT, "this node has no vote: ask a voter"));
    }
    return switch (wish.path("change").asText()) {
      case "add" -> add(name(wish), address(wish), limit);
      case "replace" ->
          removal
              .replacement()
              .advance(name(wish), address(wish))
              .thenApply(progress -> json(StatusCodes.OK, progress));
      case "retire" -> retire(name(wish));
      case "keep" -> keep(name(wish));
      case "remove" -> remove(name(wish), wish.path("force").asBoolean(), limit);
      case "transfer" ->
          raft.transferLeadership(ClusterView.STORE, Optional.of(name(wish)), limit)
              .thenApply(MembersHttp::response);
      default ->
          throw new IllegalArgumentException(
              "change must be add, replace, retire, keep, remove or transfer");
    };
  }

  /**
   * An earlier node of this name may have retired. The vote comes first, because the masters may
   * need it for their majority.
   */
  private CompletionStage<HttpResponse> add(String member, String address, Duration limit) {
    return new MemberAddition(system)
        .add(member, address, limit)
        .thenCompose(
            outcome ->
                outcome.reply() instanceof GroupAdmin.Done done
                    ? removal
                        .keep(member)
                        .thenApply(failures -> added(member, done, outcome.remark(), failures))
                    : done(response(outcome.reply())));
  }

  private static HttpResponse added(
      String member, GroupAdmin.Done done, Optional<String> remark, List<String> failures) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    ConfigurationJson.put(json, done.configuration());
    remark.ifPresent(words -> json.put("warning", words));
    if (!failures.isEmpty()) {
      json.put(
          "warning",
          "if a node named %s was removed before, it gets no data until `troupe members remove %s --cancel`: %s"
              .formatted(member, member, String.join("; ", failures)));
    }
    return json(StatusCodes.OK, json);
  }

  private CompletionStage<HttpResponse> retire(String member) {
    return removal
        .retire(member)
        .thenApply(
            progress ->
                progress.has(Handover.State.REFUSED)
                    ? response(MemberRemoval.notRemoved(member, progress))
                    : json(StatusCodes.OK, Retirement.json(progress)));
  }

  private CompletionStage<HttpResponse> keep(String member) {
    NonVoterList.of(system).readmit(member);
    return removal
        .keep(member)
        .thenApply(
            failures ->
                failures.isEmpty()
                    ? json(StatusCodes.OK, JsonNodeFactory.instance.objectNode())
                    : response(new GroupAdmin.Unknown(String.join("; ", failures))));
  }

  private CompletionStage<HttpResponse> remove(String member, boolean force, Duration limit) {
    return (force ? removal.removeVotes(member, limit) : removal.remove(member, limit))
        .thenApply(MembersHttp::response);
  }

  private static String name(JsonNode wish) {
    String name = wish.path("member").asText();
    if (!name.matches("[A-Za-z0-9_-]{1,32}")) {
      throw new IllegalArgumentException("not a node's name: '" + name + "'");
    }
    return name;
  }

  private static String address(JsonNode wish) {
    String host = wish.path("host").asText();
    int port = wish.path("port").asInt();
    if (!Member.isHost(host)) {
      throw new IllegalArgumentException("the host " + Member.HOSTS + ", not '" + host + "'");
    }
    if (port < 1 || port > 65_535) {
      throw new IllegalArgumentException("not a port: " + port);
    }
    return new Member("", host, port, 0).address();
  }

  static HttpResponse response(GroupAdmin.Reply reply) {
    if (reply instanceof GroupAdmin.Done done) {
      ObjectNode json = JsonNodeFactory.instance.objectNode();
      ConfigurationJson.put(json, done.configuration());
      return json(StatusCodes.OK, json);
    }
    if (reply instanceof GroupAdmin.Refused refused) {
      return error(StatusCodes.CONFLICT, refused.why());
    }
    if (reply instanceof GroupAdmin.Unknown unknown) {
      return error(StatusCodes.GATEWAY_TIMEOUT, "perhaps done: " + unknown.why());
    }
    if (reply instanceof GroupAdmin.NotYet notYet) {
      return error(StatusCodes.SERVICE_UNAVAILABLE, notYet.why());
    }
    return error(StatusCodes.SERVICE_UNAVAILABLE, "nobody leads");
  }

  private static HttpResponse failed(Throwable failure) {
    Throwable cause = Failures.cause(failure);
    if (cause instanceof TimeoutException) {
      return error(
          StatusCodes.GATEWAY_TIMEOUT, "no answer of the leader in time; the change may go on");
    }
    return error(StatusCodes.BAD_REQUEST, String.valueOf(cause.getMessage()));
  }

  static HttpResponse error(StatusCode status, String why) {
    return json(status, JsonNodeFactory.instance.objectNode().put("error", why));
  }

  static HttpResponse json(StatusCode status, JsonNode json) {
    return HttpResponse.create()
        .withStatus(status)
        .withEntity(ContentTypes.APPLICATION_JSON, json + "\n");
  }

  private static CompletionStage<HttpResponse> done(HttpResponse response) {
    return CompletableFuture.completedFuture(response);
  }
}
