package dev.troupe.app.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.json.Json;
import dev.troupe.app.node.NodeService;
import dev.troupe.app.node.http.HttpLogins;
import dev.troupe.net.restore.RestoreGate;
import dev.troupe.net.users.Login;
import dev.troupe.net.users.Users;
import dev.troupe.zookeeper.ZooKeeperMember;
import dev.troupe.zookeeper.protocol.Stat;
import dev.troupe.zookeeper.tree.ZnodeView;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.Query;
import org.apache.pekko.http.javadsl.model.StatusCode;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.headers.Allow;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.http.scaladsl.model.IllegalUriException;

/**
 * One znode at the node's HTTP port, as JSON or as a {@link TreePage}. docs/reference/commands.md
 * has the fields.
 *
 * <p>The status is 400 for a bad path or offset, 401 for a bad password, 404 for a missing znode or
 * role, and 414 for an address over 2,048 characters. 403 means that the ACL hides the znode, or
 * that another site's page sent the request, and 503 that a restore has not ended.
 */
public final class TreeRoutes implements NodeService.Route {
  static final String PAGE = "/tree";
  private static final String JSON = "/tree.json";

  /** A second guard beside the escaping: whatever a znode holds, no script runs or loads. */
  private static final List<HttpHeader> HEADERS =
      List.of(
          RawHeader.create(
              "Content-Security-Policy",
              "default-src 'none'; style-src 'unsafe-inline'; form-action 'self'; "
                  + "base-uri 'none'; frame-ancestors 'none'"),
          RawHeader.create("X-Content-Type-Options", "nosniff"),
          RawHeader.create("Cache-Control", "no-store"));

  private final ActorSystem<?> system;
  private final Optional<ZooKeeperMember> member;
  private final boolean page;

  private TreeRoutes(ActorSystem<?> system, Optional<ZooKeeperMember> member, boolean page) {
    this.system = system;
    this.member = member;
    this.page = page;
  }

  /**
   * Both routes.
   *
   * @param member empty on a node without the role, whose routes then say so
   */
  public static Map<String, NodeService.Route> of(
      ActorSystem<?> system, Optional<ZooKeeperMember> member) {
    return Map.of(
        PAGE, new TreeRoutes(system, member, true), JSON, new TreeRoutes(system, member, false));
  }

  @Override
  public boolean isPage() {
    return page;
  }

  @Override
  public boolean permits(Login user, HttpRequest request) {
    return user.mayRead(ZooKeeperService.NAME);
  }

  @Override
  public CompletionStage<HttpResponse> answer(HttpRequest request) {
    request.discardEntityBytes(system);
    return CompletableFuture.supplyAsync(() -> guarded(request), system.executionContext());
  }

  private HttpResponse guarded(HttpRequest request) {
    if (!List.of(HttpMethods.GET, HttpMethods.HEAD).contains(request.method())) {
      return error(StatusCodes.METHOD_NOT_ALLOWED, null, "the method must be GET or HEAD")
          .addHeader(Allow.create(HttpMethods.GET, HttpMethods.HEAD));
    }
    if (member.isEmpty()) {
      String why = "this node does not have the role zookeeper; `troupe status` shows which do";
      return error(StatusCodes.NOT_FOUND, null, why);
    }
    Optional<String> refusal =
        SuperUsers.refusalOfReader(
            member.get().settings(), request.getHeader("Authorization").map(HttpHeader::value));
    if (refusal.isPresent() && HttpLogins.user(request).isEmpty()) {
      HttpLogins.refused(system, request);
      return error(StatusCodes.UNAUTHORIZED, null, refusal.get()).addHeader(SuperUsers.CHALLENGE);
    }
    if (Users.get(system).gate().isClosed(ZooKeeperService.NAME)) {
      return error(StatusCodes.SERVICE_UNAVAILABLE, null, RestoreGate.WHY);
    }
    String route = page ? PAGE : JSON;
    if (!List.of(route, route + "/").contains(request.getUri().path())) {
      return error(StatusCodes.NOT_FOUND, null, "name the znode as in " + route + "?path=/a/b");
    }
    try {
      return znode(member.get(), request.getUri().query());
    } catch (IllegalUriException e) {
      return error(StatusCodes.BAD_REQUEST, null, "the query must be percent-encoded");
    }
  }

  private HttpResponse znode(ZooKeeperMember from, Query query) {
    String path = query.getOrElse("path", "/");
    String digits = query.getOrElse("offset", "0");
    if (!digits.matches("[0-9]{1,9}")) {
      return error(StatusCodes.BAD_REQUEST, null, "offset must be from 0 to 999999999");
    }
    int offset = Integer.parseInt(digits);
    ZnodeView view = from.view(path, offset);
    if (view instanceof ZnodeView.Shown shown) {
      return response(StatusCodes.OK, fields(path, offset, shown));
    }
    return switch ((ZnodeView.Refused) view) {
      case BAD_PATH ->
          error(StatusCodes.BAD_REQUEST, null, "'" + path + "' is no znode's path, such as /a/b");
      case MISSING -> error(StatusCodes.NOT_FOUND, path, "no such znode");
      case UNREADABLE ->
          error(StatusCodes.FORBIDDEN, path, "the ACL does not let world:anyone read this znode");
    };
  }

  private static ObjectNode fields(String path, int offset, ZnodeView.Shown znode) {
    ObjectNode json = head(path, null).put("zxid", znode.zxid());
    put(json.putObject("stat"), znode.stat());
    boolean cut = znode.data().length < znode.stat().dataLength();
    Optional<String> text = text(znode.data(), cut);
    json.put("encoding", text.isPresent() ? "text" : "hex")
        .put("data", text.orElseGet(() -> HexFormat.of().formatHex(znode.data())))
        .put("cut", cut)
        .put("offset", offset);
    znode.children().forEach(json.putArray("children")::add);
    int next = offset + znode.children().size();
    return next < znode.stat().numChildren() ? json.put("next", next) : json.putNull("next");
  }

  /** In the form of {@code troupe zk stat --json}. */
  private static void put(ObjectNode json, Stat stat) {
    json.put("czxid", stat.czxid())
        .put("mzxid", stat.mzxid())
        .put("pzxid", stat.pzxid())
        .put("ctime", Instant.ofEpochMilli(stat.ctime()).toString())
        .put("mtime", Instant.ofEpochMilli(stat.mtime()).toString())
        .put("version", stat.version())
        .put("cversion", stat.cversion())
        .put("aversion", stat.aversion())
        .put("ephemeralOwner", "0x" + Long.toHexString(stat.ephemeralOwner()))
        .put("dataLength", stat.dataLength())
        .put("numChildren", stat.numChildren());
  }

  /**
   * Empty for binary data. A small number's bytes are valid UTF-8, but would show as nothing.
   *
   * @param cut whether the last character may lack its end
   */
  private static Optional<String> text(byte[] data, boolean cut) {
    CharBuffer chars = CharBuffer.allocate(data.length);
    if (UTF_8.newDecoder().decode(ByteBuffer.wrap(data), chars, !cut).isError()) {
      return Optional.empty();
    }
    return Optional.of(chars.flip().toString())
        .filter(
            text -> text.chars().noneMatch(c -> Character.isISOControl(c) && !isLayout((char) c)));
  }

  private static boolean isLayout(char c) {
    return c == '\t' || c == '\n' || c == '\r';
  }

  /**
   * @param path null unless the request has come as far as a valid path
   */
  private HttpResponse error(StatusCode status, String path, String why) {
    return response(status, head(path, why));
  }

  private static ObjectNode head(String path, String error) {
    return Json.MAPPER.createObjectNode().put("path", path).put("error", error);
  }

  private HttpResponse response(StatusCode status, ObjectNode fields) {
    HttpResponse response = HttpResponse.create().withStatus(status).addHeaders(HEADERS);
    return page
        ? response.withEntity(ContentTypes.TEXT_HTML_UTF8, TreePage.of(fields))
        : response.withEntity(ContentTypes.APPLICATION_JSON, fields + "\n");
  }
}
