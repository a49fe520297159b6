package dev.troupe.app.node.services;

import static dev.troupe.app.node.services.ZooKeeperUser.route;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.json.Json;
import dev.troupe.app.node.AllServices;
import dev.troupe.app.node.NodesInThisJvm;
import dev.troupe.app.place.Place;
import dev.troupe.app.zk.AclText;
import dev.troupe.zookeeper.backup.Backup;
import dev.troupe.zookeeper.protocol.Acl;
import dev.troupe.zookeeper.protocol.Stat;
import dev.troupe.zookeeper.tree.ZnodeView;
import java.io.ByteArrayOutputStream;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code /tree} and {@code /tree.json} on one node with the default settings. */
@Tag("slow")
@Tag("zookeeper")
@Tag("cluster")
class ZooKeeperTreePageTest {
  @TempDir static Path folder;
  private static final ZooKeeperUser user = new ZooKeeperUser();
  private static NodesInThisJvm nodes;
  private static Place node;
  private static ZooKeeper client;

  @BeforeAll
  static void start() throws Exception {
    NodesInThisJvm.configure(folder, "troupe.node.roles = [zookeeper]");
    nodes = new NodesInThisJvm(folder, 1, AllServices::start);
    node = nodes.places().get(0);
    client = user.connect(node);
  }

  @AfterAll
  static void stop() throws Exception {
    user.closeClients();
    nodes.stop();
  }

  private static String body(HttpRequest.Builder request, int status) throws Exception {
    HttpResponse<byte[]> response = user.send(request);
    String body = new String(response.body(), UTF_8);
    assertThat(response.statusCode()).as(body).isEqualTo(status);
    return body;
  }

  private static JsonNode json(String query, int status) throws Exception {
    return Json.MAPPER.readTree(body(route(node, "/tree.json?" + query), status));
  }

  private static String page(String query, int status) throws Exception {
    return body(route(node, "/tree?" + query), status);
  }

  /** Returns the query for it. */
  private static String create(String path, byte[] data) throws Exception {
    client.create(path, data, OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    return "path=" + URLEncoder.encode(path, UTF_8);
  }

  @Test
  void dataIsTextOrHexAndIsCutAtTheLimit() throws Exception {
    JsonNode text = json(create("/text", "grüße\n".getBytes(UTF_8)), 200);
    assertThat(text.path("data").asText()).isEqualTo("grüße\n");
    assertThat(text.path("cut").asBoolean()).isFalse();
    assertThat(text.at("/stat/czxid").asLong()).isEqualTo(client.exists("/text", false).getCzxid());
    assertThat(json(create("/null", null), 200).path("data").asText()).isEmpty();
    assertThat(json(create("/number", new byte[] {0, 7}), 200).path("data").asText())
        .isEqualTo("0007");
    JsonNode half = json(create("/half", new byte[] {'a', (byte) 0xc3}), 200);
    assertThat(half.path("encoding").asText()).isEqualTo("hex");
    assertThat(page("path=/half", 200)).contains("2 bytes, as hex", "61 c3");

    JsonNode cut = json(create("/long", "€".repeat(100_000).getBytes(UTF_8)), 200);
    assertThat(cut.path("data").asText()).isEqualTo("€".repeat(ZnodeView.MAX_DATA_BYTES / 3));
    assertThat(cut.path("cut").asBoolean()).isTrue();
    assertThat(page("path=/long", 200)).contains("300,000 bytes, as text. Cut after 65,536");
  }

  @ParameterizedTest
  @ValueSource(strings = {"world:anyone:cdwa", "ip:127.0.0.1:cdrwa", "digest:ann:hash:r"})
  void whatTheWorldMayNotReadShowsNothing(String acl) throws Exception {
    String path = "/" + acl;
    String query = create(path, "secret".getBytes(UTF_8));
    String below = create(path + "/child", null);
    client.setACL(path, new ArrayList<>(List.of(AclText.parse(acl))), -1);
    assertThat(json(query, 403).fieldNames()).toIterable().containsExactly("path", "error");
    assertThat(page(query, 403)).contains("ACL").doesNotContain("secret", "child", "czxid");
    json(below, 200); // an ACL holds for its own znode alone
  }

  @Test
  void manyChildrenComeInBoundedPages() throws Exception {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    Backup backup = new Backup(bytes);
    Stat stat = new Stat(1, 1, 1, 1, 0, 0, 0, 0, 0, 0, 1);
    backup.add("/many", new byte[0], Acl.OPEN, stat);
    for (int name = 100_000; name < 105_000; name++) {
      backup.add("/many/" + name, new byte[0], Acl.OPEN, stat);
    }
    backup.finish();
    body(
        route(node, "/commands/restore")
            .POST(HttpRequest.BodyPublishers.ofByteArray(bytes.toByteArray())),
        200);

    JsonNode first = json("path=/many", 200);
    assertThat(first.path("children")).hasSize(200);
    assertThat(json("path=/many&offset=" + first.path("next"), 200).at("/children/0").asText())
        .isEqualTo("100200");
    JsonNode last = json("path=/many&offset=4800", 200);
    assertThat(last.at("/children/199").asText()).isEqualTo("104999");
    assertThat(last.path("next").isNull()).isTrue();
    assertThat(json("path=/many&offset=999999999", 200).path("children")).isEmpty();
    assertThat(page("path=/many&offset=400", 200))
        .contains("401 to 600 of 5,000", "offset=200\">Previous", "offset=600\">Next")
        .hasSizeLessThan(20_000);
  }

  @Test
  void longNamesEndAPageEarly() throws Exception {
    String query = create("/wordy", null);
    for (String letter : List.of("a", "b", "c")) {
      create("/wordy/" + letter.repeat(40_000), null);
    }
    assertThat(json(query, 200).path("next").asInt()).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"<img src=x>", "\"'><img>", "a b+c&amp;offset=1#?;", "%2F%s$0\\", "grüße 木"})
  void oddNamesAreTextAndTheirLinksWork(String name) throws Exception {
    String parent = "/odd" + name.hashCode();
    String query = create(parent, null);
    String own = create(parent + "/" + name, "</pre><img src=x>".getBytes(UTF_8));
    assertThat(json(query, 200).at("/children/0").asText()).isEqualTo(name);
    String list = page(query, 200);
    assertThat(list).doesNotContain("<img");
    Matcher link = Pattern.compile("<li><a href=\"([^\"]*)\"").matcher(list);
    assertThat(link.find()).isTrue();
    assertThat(body(route(node, link.group(1)), 200))
        .contains("&lt;/pre&gt;&lt;img src=x&gt;", "/tree?path=" + parent + "\"")
        .doesNotContain("<img");
    assertThat(page(own + "/none", 404)).contains("no such znode").doesNotContain("<img");
    assertThat(page(own + "//", 400)).doesNotContain("<img");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "path=",
        "path=a",
        "path=/a/",
        "path=/..",
        "path=/%00",
        "path=/%ff",
        "offset=-1",
        "offset=x",
        "offset=9999999999"
      })
  void aBadQueryIsExplained(String query) throws Exception {
    assertThat(json(query, 400).path("error").asText()).containsAnyOf("path", "offset");
  }

  @Test
  void onlyThePagesOwnLinksPassAndNothingIsWritten() throws Exception {
    body(route(node, "/tree").header("Sec-Fetch-Site", "same-origin"), 200);
    body(route(node, "/tree").header("Sec-Fetch-Site", "same-site"), 403);
    body(route(node, "/tree").header("Sec-Fetch-Site", "cross-site"), 403);
    body(route(node, "/tree.json").header("Origin", "http://localhost"), 403);
    body(route(node, "/commands/snapshot").header("Sec-Fetch-Site", "same-origin"), 403);
    body(route(node, "/tree").DELETE(), 405);
    assertThat(body(route(node, "/tree/zookeeper"), 404)).contains("?path=");
    assertThat(
            user.send(route(node, "/tree"))
                .headers()
                .firstValue("Content-Security-Policy")
                .orElseThrow())
        .startsWith("default-src 'none'");
  }

  @Test
  void aNodeWithoutTheRoleSaysSo(@TempDir Path other) throws Exception {
    NodesInThisJvm.configure(other, "troupe.node.roles = [store]");
    NodesInThisJvm store = new NodesInThisJvm(other, 1, AllServices::start);
    try {
      for (String tree : List.of("/tree", "/tree.json")) {
        assertThat(body(route(store.places().get(0), tree), 404)).contains("role zookeeper");
      }
    } finally {
      store.stop();
    }
  }
}
