package dev.troupe.aurora.hrana;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.aurora.port.EchoAurora;
import dev.troupe.aurora.port.PortSettings;
import dev.troupe.aurora.port.Ports;
import dev.troupe.aurora.session.MemoryAurora;
import dev.troupe.net.port.BufferBudget;
import dev.troupe.net.users.Login;
import dev.troupe.net.users.Users;
import dev.troupe.testing.Await;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import javax.net.SocketFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The protocol, the guards and the limits, on real sockets. JSON is written with ' for ". */
@Timeout(120)
class HranaPortTest {
  private static final String LOCAL = "Host: localhost:1\r\nContent-Type: application/json\r\n";
  private static final String CLOSE = "{'type':'close'}";
  private static final String VALUES =
      "{'type':'null'}],[{'type':'integer','value':'-9223372036854775808'}],"
          + "[{'type':'float','value':0.1}],[{'type':'float','value':9e999}],"
          + "[{'type':'text','value':'é'}],[{'type':'blob','base64':'AP8'}";
  private static final String BATCH =
      "{'steps':[{'stmt':{'sql':'BEGIN'}},"
          + "{'condition':{'type':'ok','step':0},'stmt':{'sql':'INSERT fail'}},"
          + "{'condition':{'type':'and','conds':[{'type':'ok','step':1}]},'stmt':{'sql':'COMMIT'}},"
          + "{'condition':{'type':'not','cond':{'type':'or','conds':[{'type':'is_autocommit'},"
          + "{'type':'error','step':2}]}},'stmt':{'sql':'ROLLBACK'}},"
          + "{'stmt':{'sql':'SELECT :a','named_args':[{'name':'a','value':{'type':'null'}}]}}]}";
  private static final String ALL_KINDS =
      "{'requests':[{'type':'store_sql','sql_id':1,'sql':'SELECT ?'},"
          + ("{'type':'execute','stmt':{'sql_id':1,'args':[" + VALUES.replace("],[", ",") + "]}},")
          + "{'type':'describe','sql_id':1},{'type':'close_sql','sql_id':1},"
          + "{'type':'describe','sql_id':1},{'type':'sequence','sql':'A; B fail; C'},"
          + ("{'type':'batch','batch':" + BATCH + "},{'type':'get_autocommit'}," + CLOSE + "]}");

  private final EchoAurora aurora = new EchoAurora();
  private SocketFactory sockets = SocketFactory.getDefault();

  private record Answer(int status, String body) {
    JsonNode json() throws IOException {
      return Json.MAPPER.readTree(body);
    }

    String at(String pointer) throws IOException {
      return json().at(pointer).asText();
    }
  }

  private HranaPort open(String settings) throws IOException {
    return new HranaPort(aurora, new Users(), Ports.settings(settings), 0);
  }

  private static byte[] bytes(String json) {
    return json.replace('\'', '"').getBytes(UTF_8);
  }

  private static byte[] head(String path, String headers, int length) {
    return ("POST " + path + " HTTP/1.1\r\n" + headers + "Content-Length: " + length + "\r\n\r\n")
        .getBytes(UTF_8);
  }

  private Socket send(HranaPort port, byte[]... parts) throws IOException {
    Socket socket = sockets.createSocket(InetAddress.getLoopbackAddress(), port.port());
    socket.setTcpNoDelay(true);
    for (byte[] part : parts) {
      socket.getOutputStream().write(part);
    }
    return socket;
  }

  private Answer post(HranaPort port, String path, String headers, byte[] body) throws IOException {
    try (Socket socket =
        send(port, head(path, headers + "Connection: close\r\n", body.length), body)) {
      String all = new String(socket.getInputStream().readAllBytes(), UTF_8);
      return new Answer(Integer.parseInt(all.substring(9, 12)), all.split("\r\n\r\n", 2)[1]);
    }
  }

  private Answer pipeline(HranaPort port, String baton, String... requests) throws IOException {
    String body =
        "{'baton':%s,'requests':[%s]}"
            .formatted(baton == null ? null : "'" + baton + "'", String.join(",", requests));
    return post(port, "/v2/pipeline", LOCAL, bytes(body));
  }

  private static String execute(String sql) {
    return "{'type':'execute','stmt':{'sql':'" + sql + "'}}";
  }

  @Test
  void eachKindOfRequestIsAnsweredInItsOrder() throws IOException {
    try (HranaPort port = open("")) {
      Answer answer = post(port, "/v3/pipeline", LOCAL, bytes(ALL_KINDS));

      JsonNode results = answer.json().path("results");
      assertThat(results.findValuesAsText("code"))
          .containsExactly("PROTOCOL_ERROR", "SQLITE_CONSTRAINT", "SQLITE_CONSTRAINT");
      assertThat(results.at("/1/response/result/rows"))
          .isEqualTo(Json.MAPPER.readTree(bytes("[[" + VALUES + "]]")));
      assertThat(results.at("/2/response/result/params").toString())
          .isEqualTo("[{\"name\":null},{\"name\":\":a\"}]");
      assertThat(results.at("/6/response/result/step_results"))
          .extracting(JsonNode::isNull)
          .containsExactly(false, true, true, false, false);
      assertThat(results.at("/7/response/is_autocommit").asBoolean()).isTrue();
      assertThat(answer.json().path("baton").isNull()).isTrue();
      assertThat(aurora.calls)
          .containsExactly(
              "SELECT ?", "A", "B fail", "BEGIN", "INSERT fail", "ROLLBACK", "SELECT :a");
    }
  }

  @Test
  void aCursorGivesALineForEachEntryAndThePathAsksForAReplica() throws IOException {
    try (HranaPort port = open("")) {
      List<String> lines =
          post(port, "/replica/v3/cursor", LOCAL, bytes("{'batch':" + BATCH + "}"))
              .body()
              .lines()
              .toList();

      assertThat(Json.MAPPER.readTree(lines.get(0)).path("baton").isTextual()).isTrue();
      assertThat(lines.subList(1, lines.size()))
          .extracting(line -> Json.MAPPER.readTree(line).path("type").asText())
          .containsExactly(
              "step_begin",
              "step_end",
              "step_error",
              "step_begin",
              "step_end",
              "step_begin",
              "row",
              "step_end");
      assertThat(aurora.calls).first().isEqualTo("replica: BEGIN");
    }
  }

  @Test
  void aBatonServesOnceAndStreamsAreCounted() throws IOException {
    try (HranaPort port = open("max-connections = 1")) {
      String first = pipeline(port, null, execute("BEGIN")).at("/baton");
      Await.until(() -> port.connections() == 0);
      assertThat(pipeline(port, null).at("/code")).isEqualTo("TOO_MANY_STREAMS");
      Await.until(() -> port.connections() == 0);
      assertThat(pipeline(port, first, "{'type':'get_autocommit'}").body()).contains(":false");
      Await.until(() -> port.connections() == 0);
      assertThat(pipeline(port, first, execute("COMMIT")).at("/code")).isEqualTo("STREAM_EXPIRED");
      assertThat(aurora.calls).containsExactly("BEGIN");
    }
    assertThat(aurora.open).hasValue(0);
  }

  @Test
  void theOldestStreamWithoutATransactionMakesRoom() {
    Streams streams =
        new Streams(
            aurora,
            Ports.settings("max-connections = 3"),
            new BufferBudget(PortSettings.SECTION, 1 << 20));
    EmbeddedChannel clock = new EmbeddedChannel();
    List<Streams.Stream> all = new ArrayList<>();
    for (String sql : List.of("BEGIN", "A", "B", "C")) {
      Streams.Stream stream = streams.take(null, false, Optional.empty());
      stream.session.execute(sql);
      stream.rest(clock.eventLoop());
      all.add(stream);
    }

    assertThat(all).extracting(Streams.Stream::isClosed).containsExactly(false, true, false, false);
  }

  @Test
  void anAbandonedStreamIsClosed() throws IOException {
    try (HranaPort port = open("")) {
      byte[] body = bytes("{'requests':[" + execute("wait") + "," + execute("COMMIT") + "]}");
      Socket leaving = send(port, head("/v2/pipeline", LOCAL, body.length), body);
      Await.until(() -> aurora.calls.contains("wait"));
      leaving.close();
      Await.until(() -> aurora.open.get() == 0);
    }
    assertThat(aurora.calls).containsExactly("wait");

    Streams streams =
        new Streams(aurora, Ports.settings(""), new BufferBudget(PortSettings.SECTION, 1 << 20));
    EmbeddedChannel clock = new EmbeddedChannel();
    clock.freezeTime();
    Streams.Stream inTransaction = streams.take(null, false, Optional.empty());
    inTransaction.session.execute("BEGIN");
    String baton = inTransaction.rest(clock.eventLoop());
    clock.advanceTimeBy(59, TimeUnit.SECONDS);
    clock.runPendingTasks();
    assertThat(streams.take(baton, false, Optional.empty()).rest(clock.eventLoop()))
        .isNotIn(baton, null);
    for (int open : new int[] {1, 0}) {
      clock.advanceTimeBy(59, TimeUnit.SECONDS);
      clock.runPendingTasks();
      assertThat(aurora.open).hasValue(open);
    }
  }

  @Test
  void aStreamWithoutATransactionOutlivesAnyRestAndItsNode() {
    BufferBudget budget = new BufferBudget(PortSettings.SECTION, 1 << 20);
    Streams streams = new Streams(aurora, Ports.settings(""), budget);
    EmbeddedChannel clock = new EmbeddedChannel();
    clock.freezeTime();
    Streams.Stream stream = streams.take(null, false, Optional.empty());
    String first = stream.rest(clock.eventLoop());
    clock.advanceTimeBy(1, TimeUnit.DAYS);
    clock.runPendingTasks();
    assertThat(streams.take(first, false, Optional.empty())).isSameAs(stream);
    String second = stream.rest(clock.eventLoop());
    assertThatThrownBy(() -> streams.take(first, false, Optional.empty()))
        .hasMessageContaining("used before");

    Streams restarted = new Streams(aurora, Ports.settings(""), budget);
    Streams.Stream resumed = restarted.take(second, false, Optional.empty());
    assertThatThrownBy(() -> resumed.admit("SELECT last_insert_rowid()"))
        .hasMessageContaining("lost");
    resumed.admit("PRAGMA foreign_keys = ON");
    String withSetting = resumed.rest(clock.eventLoop());
    restarted.close();
    assertThatThrownBy(() -> restarted.take(withSetting, false, Optional.empty()))
        .hasMessageContaining("expired");
  }

  @Test
  void aWebPageCannotPostStatements() throws IOException {
    byte[] body = bytes("{'requests':[" + execute("DROP TABLE t") + "]}");
    try (HranaPort port = open("")) {
      for (String headers :
          List.of(
              LOCAL + "Origin: https://example.com\r\n",
              LOCAL + "Origin: null\r\n",
              LOCAL + "Sec-Fetch-Site: cross-site\r\n",
              "Host: localhost.example.com:1\r\nContent-Type: application/json\r\n",
              "Host: localhost\r\nContent-Type: application/x-www-form-urlencoded\r\n")) {
        assertThat(post(port, "/v2/pipeline", headers, body).status()).as(headers).isIn(403, 415);
      }
      assertThat(aurora.calls).isEmpty();
      String fetch = "Host: localhost\r\nContent-Type: text/plain;charset=UTF-8\r\n";
      assertThat(post(port, "/v2/pipeline", fetch, body).status()).isEqualTo(200);
    }
  }

  @Test
  void onlyTheTokenLetsInAndTlsIsSpoken(@TempDir Path folder) throws IOException {
    SslContextBuilder client = SslContextBuilder.forClient().sslProvider(SslProvider.JDK);
    client.trustManager(Ports.PEM.resolve("localhost.pem").toFile());
    sockets = ((JdkSslContext) client.build()).context().getSocketFactory();
    byte[] body = bytes("{'requests':[" + execute("A") + "]}");
    try (HranaPort port = open(Ports.secured(folder))) {
      for (String shown : List.of("", "Authorization: Bearer\r\n", "Authorization: Bearer c\r\n")) {
        assertThat(post(port, "/v2/pipeline", LOCAL + shown, body).status()).isEqualTo(401);
      }
      assertThat(aurora.calls).isEmpty();

      String good = "Host: db.example.com\r\nAuthorization: Bearer " + Ports.PASSWORD + "\r\n";
      assertThat(post(port, "/v2/pipeline", good, body).at("/results/0/type")).isEqualTo("ok");
    }
  }

  @Test
  void requestsAndAnswersPastTheirLimitsAreRefused() throws IOException {
    try (HranaPort port = open("max-request-bytes = 1 MiB, max-buffer-bytes = 6 MiB")) {
      assertThat(post(port, "/v2/pipeline", LOCAL, new byte[8 << 20]).body())
          .contains("max-request-bytes, 1048576");
      assertThat(post(port, "/v2/pipeline", LOCAL, bytes("[".repeat(100_000))).status())
          .isEqualTo(400);

      Answer big = pipeline(port, null, execute("SELECT big"), execute("SELECT big"), CLOSE);
      assertThat(big.json().at("/results/0/response/result/rows")).hasSize(16);
      assertThat(big.at("/results/1/error/code")).isEqualTo("RESPONSE_TOO_LARGE");
      Await.until(() -> port.bufferedBytes() == 0);
    }
  }

  @Test
  void aPragmaTakesEffectOrEndsItsSequence() throws IOException {
    String tables = "CREATE TABLE p (i PRIMARY KEY); CREATE TABLE c (i REFERENCES p);";
    String orphan =
        "PRAGMA foreign_keys = OFF; INSERT INTO c VALUES (1); PRAGMA foreign_keys = ON;";
    String sequence =
        "{'type':'sequence','sql':'" + tables + orphan + "BEGIN IMMEDIATE;" + orphan + "'}";
    try (MemoryAurora real = MemoryAurora.start("");
        HranaPort port = new HranaPort(real.client(), new Users(), Ports.settings(""), 0)) {
      Answer answer = pipeline(port, null, sequence, execute("SELECT i FROM c"), CLOSE);

      assertThat(answer.at("/results/0/error/message")).contains("send it before BEGIN");
      assertThat(answer.json().at("/results/1/response/result/rows")).hasSize(1);
    }
  }

  @Test
  void theBodyOfARefusedRequestStaysData() throws IOException {
    byte[] json = bytes("{'requests':[" + execute("DROP TABLE t") + "]}");
    byte[] body = concat(head("/v2/pipeline", LOCAL, json.length), json);
    try (HranaPort port = open("max-request-bytes = 1 MiB")) {
      for (byte[] head :
          List.of(
              head("/absent", LOCAL, body.length),
              head("/v2", LOCAL + "Expect: 100-continue\r\n", body.length),
              head("/v2/pipeline", LOCAL, body.length),
              head("/v2/pipeline", LOCAL, 2 << 20),
              head("/v2/pipeline", LOCAL, -1),
              head("/v2/pipeline", LOCAL + "Origin: null\r\n", body.length))) {
        try (Socket socket = send(port, concat(head, body))) {
          assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8))
              .startsWith("HTTP/1.1 4")
              .doesNotContain("200 OK");
        }
      }
      Await.until(() -> port.connections() == 0);
      assertThat(aurora.calls).isEmpty();
    }
  }

  @Test
  void requestsThatAreSentAheadRunInTheirOrder() throws IOException {
    byte[] a = bytes("{'requests':[" + execute("A") + "," + CLOSE + "]}");
    byte[] last = "GET /v3 HTTP/1.1\r\nHost: [::1]\r\nConnection: close\r\n\r\n".getBytes(UTF_8);
    byte[] head = head("/v2/pipeline", LOCAL, a.length);
    try (HranaPort port = open("");
        Socket socket = send(port, head, a, head, a, last)) {
      String all = new String(socket.getInputStream().readAllBytes(), UTF_8);

      assertThat(all.split("HTTP/1.1 200 OK", -1))
          .extracting(it -> it.contains("results"))
          .containsExactly(false, true, true, false);
    }
  }

  @Test
  void damagedRequestsCostOnlyTheirConnection() throws IOException {
    byte[] whole = bytes(ALL_KINDS);
    byte[] head = head("/v3/pipeline", LOCAL, whole.length);
    int seeds = Integer.getInteger("frames.seeds", 400);
    int refused = 0;
    try (HranaPort port = open("max-connections = 100000, client-timeout = 1 h");
        Ports.Surprises surprises = new Ports.Surprises()) {
      String bystander = pipeline(port, null, execute("BEGIN")).at("/baton");
      for (int seed = 0; seed < seeds; seed++) {
        Random random = new Random(seed);
        if (seed % 4 == 0) {
          send(port, concat(Ports.damaged(head, random), whole)).close();
          continue;
        }
        Answer answer = post(port, "/v3/pipeline", LOCAL, Ports.damaged(whole, random));
        assertThat(answer.status()).as("seed %s", seed).isIn(200, 400);
        assertThat(answer.json().has(answer.status() == 200 ? "results" : "message")).isTrue();
        refused += answer.status() == 400 ? 1 : 0;
        aurora.calls.clear();
      }

      assertThat(pipeline(port, bystander, execute("COMMIT")).at("/results/0/type"))
          .isEqualTo("ok");
      Await.until(() -> port.connections() == 0);
      assertThat(surprises.all()).isEmpty();
    }
    assertThat(refused).isBetween(seeds / 10, seeds * 3 / 4 - seeds / 50);
    assertThat(aurora.open).hasValue(0);
  }

  private static byte[] concat(byte[] first, byte[] second) {
    return ByteBuffer.allocate(first.length + second.length).put(first).put(second).array();
  }

  @Test
  void aUsersForgottenStreamsCloseOnlyHerOwn() {
    Streams streams =
        new Streams(
            aurora,
            Ports.settings("max-connections = 12"),
            new BufferBudget(PortSettings.SECTION, 1 << 20));
    EmbeddedChannel clock = new EmbeddedChannel();
    Optional<Login> ann = Optional.of(new Users().named("ann"));
    Optional<Login> bob = Optional.of(new Users().named("bob"));
    Streams.Stream ofBob = streams.take(null, false, bob);
    ofBob.rest(clock.eventLoop());
    for (int i = 0; i < 30; i++) {
      streams.take(null, false, ann).rest(clock.eventLoop());
    }
    for (int i = 0; i < 7; i++) {
      streams.take(null, false, ann);
    }
    assertThatThrownBy(() -> streams.take(null, false, ann))
        .hasMessageContaining("ann is 7 of the 12");
    assertThat(streams.take(null, false, bob).isClosed()).isFalse();
    assertThat(ofBob.isClosed()).isFalse();
  }
}
