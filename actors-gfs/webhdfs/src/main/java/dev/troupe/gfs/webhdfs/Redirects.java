package dev.troupe.gfs.webhdfs;

import dev.troupe.gfs.FileChunk;
import dev.troupe.gfs.webhdfs.WebHdfsServer.Node;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;

/**
 * Chooses the node that carries a client's bytes: one on the client's machine, or else any, so that
 * they do not all pass through the node that the client happens to ask.
 *
 * @param self this node's name
 * @param origin scheme, host and port by which the client has reached this node
 * @param elsewhere whether the client may be sent to another node
 */
record Redirects(
    Map<String, Node> nodes, String self, String origin, InetAddress client, boolean elsewhere) {

  /** The parameter that marks the second step, as in Hadoop's HttpFS. */
  static final String SECOND_STEP = "data";

  /** Tells the second step of a read from a read that has skipped the first. */
  private static final String REDIRECTED = "redirected";

  /**
   * Whether the client may take an error for the file, as fsspec does when it fetches the URL that
   * a first step has named. A client with a Referer was led here by its HTTP library, and checks
   * this answer as its only one.
   */
  static boolean mayIgnoreStatus(HttpRequest http) {
    return http.getHeader("Referer").isEmpty()
        && http.getUri().rawQueryString().orElse("").contains("&" + REDIRECTED + "=true");
  }

  List<Node> holders(FileChunk chunk) {
    return chunk.nodes().stream().map(nodes::get).filter(Objects::nonNull).toList();
  }

  /** The answer to a first step. This node takes the second if no suitable one can. */
  HttpResponse to(Request request, Predicate<String> suitable) {
    // Hadoop's client names the ports that have just failed it.
    List<String> failed = List.of(request.text("excludedatanodes").orElse("").split(",", -1));
    List<Node> usable =
        nodes.values().stream()
            .filter(node -> elsewhere && suitable.test(node.name()))
            .filter(
                node -> node.url().filter(url -> !failed.contains(url.getAuthority())).isPresent())
            .toList();
    Request second =
        request.without("noredirect").without("excludedatanodes").with(SECOND_STEP, true);
    String location =
        choose(usable)
            + (request.op() == Op.OPEN ? second.with(REDIRECTED, true) : second).target();
    return request.flag("noredirect", false)
        ? Responses.json("Location", location)
        : Responses.empty().withStatus(307).addHeader(RawHeader.create("Location", location));
  }

  private String choose(List<Node> usable) {
    List<Node> near =
        usable.stream()
            .filter(
                node ->
                    client.isLoopbackAddress()
                        ? isSelf(node)
                        : node.host().equals(client.getHostAddress()))
            .toList();
    List<Node> best = near.isEmpty() ? usable : near;
    if (best.isEmpty()) {
      return origin;
    }
    Node chosen = best.get(ThreadLocalRandom.current().nextInt(best.size()));
    return isSelf(chosen) ? origin : chosen.url().orElseThrow().toString();
  }

  private boolean isSelf(Node node) {
    return node.name().equals(self);
  }

  /** Names a new file, as the answer to CREATE does. */
  HttpHeader created(Request request) {
    String fileSystem = origin.replace("https://", "swebhdfs://").replace("http://", "webhdfs://");
    String target = request.target();
    return RawHeader.create(
        "Location", fileSystem + target.substring(Request.PREFIX.length(), target.indexOf('?')));
  }
}
