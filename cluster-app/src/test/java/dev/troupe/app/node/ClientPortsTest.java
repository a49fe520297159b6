package dev.troupe.app.node;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.app.ExitCode;
import dev.troupe.app.node.RealClients.Client;
import dev.troupe.app.node.settings.KnownKeys;
import dev.troupe.app.place.DeclaredPort;
import dev.troupe.app.zk.ZkClients;
import dev.troupe.aurora.AuroraNode;
import dev.troupe.aurora.SqlSession;
import dev.troupe.aurora.session.WriteGuard;
import dev.troupe.net.users.Users;
import dev.troupe.testing.Await;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The contract of all declared ports. Two more addresses of loopback stand for other machines. */
@Tag("slow")
@Timeout(300)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("users")
@Tag("node")
@Tag("client")
@Tag("cluster")
@Tag("processes")
class ClientPortsTest {
  private static final Path PEM =
      Path.of("../foundation/net/src/test/resources/dev/troupe/net/tls").toAbsolutePath();
  private static final String HERE = "127.0.0.1";
  private static final String ALLOWED = "127.0.0.2";
  private static final String STRANGER = "127.0.0.3";
  private static final String SECOND_ADDRESS = "127.0.0.4";
  private static final int MAX_CONNECTIONS = 32;
  private static final String SYSTEMS = "store,zookeeper,craq,aurora";
  private static final String OWN_SECRET = "of-the-settings";
  private static final String SETTINGS =
      """
      troupe.node.with = [craq, aurora, s3]
      troupe.clients {
        certificate = "%1$s/localhost.pem", key = "%1$s/ec.key"
        host = "0.0.0.0", allowed-networks = ["127.0.0.2"], login-required = on
      }
      troupe.aurora.clients { certificate = "%1$s/expired.pem", key = "%1$s/ec.key", password-file = "%2$s" }
      troupe.craq { chains = 1, call-timeout = 60s }
      troupe.redis.request-timeout = 60s
      """;

  /** What an anonymous client sends first, and a part of the protocol's answer. */
  private record Probe(String request, String answer) {
    static Probe of(DeclaredPort port) {
      return switch (port.name()) {
        case "redis", "slots" -> new Probe("GET k\r\n", "-NOAUTH");
        case "sentinel" -> new Probe("SENTINEL MASTERS\r\n", "-NOAUTH");
        case "memcached" -> new Probe("get k\r\n", "unauthenticated");
        case "zookeeper" -> new Probe("ruok", "imok");
        case "sftp" -> new Probe("", "SSH-2.0");
        case "sql" -> new Probe("\0\0\0\11\0\3\0\0\0", "SCRAM-SHA-256");
        case "hrana" -> get("/v3", "localhost", 401);
        case "webhdfs" -> get("/webhdfs/v1/?op=LISTSTATUS", "localhost", 401);
        case "s3" -> get("/", "localhost", 403);
        default -> throw new AssertionError("add a probe for " + port);
      };
    }

    static Probe get(String path, String host, int status) {
      return new Probe(
          "GET %s HTTP/1.1\r\nHost: %s\r\nConnection: close\r\n\r\n".formatted(path, host),
          "HTTP/1.1 " + status);
    }
  }

  @TempDir static Path data;
  private static NodesInThisJvm node;
  private static Commands troupe;
  private static Map<String, Integer> ports;

  @BeforeAll
  @Timeout(300)
  static void start() throws IOException {
    assumeTrue(System.getProperty("os.name").equals("Linux"), "needs the address " + ALLOWED);
    Path password =
        Files.writeString(data.resolve("password"), OWN_SECRET + "\r\n", StandardCharsets.UTF_16);
    StringBuilder settings = new StringBuilder(SETTINGS.formatted(PEM, password));
    for (DeclaredPort port : declared()) {
      String limit = is(port, "sftp") ? "max-sessions" : "max-connections";
      settings.append("%s.%s = %s\n".formatted(port.section(), limit, MAX_CONNECTIONS));
    }
    waiting().forEach(port -> settings.append(port.section() + ".request-wait = 1h\n"));
    NodesInThisJvm.configure(data, settings.toString());
    node = new NodesInThisJvm(data, 1, AllServices::start);
    node.remember();
    troupe = new Commands(data);
    ports = node.places().get(0).allPorts();
    for (String system : SYSTEMS.split(",", -1)) {
      Await.until(() -> answers(Probe.get("/health/" + system, HERE, 200)));
    }
  }

  @AfterAll
  static void stop() throws Exception {
    if (node != null) {
      node.stop();
    }
  }

  static List<DeclaredPort> declared() {
    return DeclaredPort.forClients();
  }

  /** The ports of {@code HttpPort}, whose further clients wait. */
  static Stream<DeclaredPort> waiting() {
    return declared().stream()
        .filter(it -> ConfigFactory.defaultReference().hasPath(it.section() + ".request-wait"));
  }

  static Stream<DeclaredPort> refusing() {
    return declared().stream().filter(it -> waiting().noneMatch(it::equals));
  }

  private static boolean is(DeclaredPort port, String... names) {
    return List.of(names).contains(port.name());
  }

  private static int number(DeclaredPort port) {
    return port.beside(ports.get("cluster"));
  }

  @ParameterizedTest
  @MethodSource("waiting")
  void aFullHttpPortLetsAClientWaitUntilAnotherLeaves(DeclaredPort port) throws Exception {
    assertThat(answers(port, Probe.of(port), HERE, true)).isTrue();
    List<Socket> idle = new ArrayList<>();
    try {
      while (idle.size() < MAX_CONNECTIONS) {
        idle.add(new Socket(InetAddress.getLoopbackAddress(), number(port)));
      }
      Future<Boolean> next =
          CompletableFuture.supplyAsync(() -> answers(port, Probe.of(port), HERE, true));
      assertThatThrownBy(() -> next.get(500, TimeUnit.MILLISECONDS))
          .isInstanceOf(TimeoutException.class);
      idle.get(0).close();
      assertThat(next.get()).isTrue();
    } finally {
      for (Socket socket : idle) {
        socket.close();
      }
    }
  }

  @ParameterizedTest
  @MethodSource("refusing")
  void aFullPortRefusesClientsUntilOthersLeave(DeclaredPort port) throws IOException {
    List<Socket> idle = new ArrayList<>();
    try {
      // The count is not exact, since the port's threads admit and release clients in any order.
      while (idle.size() < 2 * MAX_CONNECTIONS && answers(port, Probe.of(port), HERE, false)) {
        // Few probes, because each may be a failed login, which slows the next.
        for (int i = 0; i < MAX_CONNECTIONS / 4; i++) {
          idle.add(new Socket(InetAddress.getLoopbackAddress(), number(port)));
        }
      }
      assertThat(idle).hasSizeBetween(1, 2 * MAX_CONNECTIONS - 1);
    } finally {
      for (Socket socket : idle) {
        socket.close();
      }
    }
    Await.until(() -> answers(port, Probe.of(port), HERE, false));
  }

  @ParameterizedTest
  @MethodSource("declared")
  void allButTheRedisPortsListenAtTheCommonHost(DeclaredPort port) throws IOException {
    InetAddress from = InetAddress.getAllByName(STRANGER)[0];
    boolean listens;
    try (Socket socket = new Socket(SECOND_ADDRESS, number(port), from, 0)) {
      listens = socket.isConnected();
    } catch (ConnectException refused) {
      listens = false;
    }
    assertThat(listens).isEqualTo(!is(port, "redis", "slots", "sentinel"));
  }

  @ParameterizedTest
  @MethodSource("declared")
  void anotherMachineNeedsAnAllowedNetworkAndEncryption(DeclaredPort port) {
    boolean tls = !is(port, "sftp");

    assertThat(answers(port, Probe.of(port), STRANGER, tls)).as("a stranger").isFalse();
    assertThat(answers(port, Probe.of(port), ALLOWED, tls)).as("allowed").isTrue();
    if (tls) { // SSH encrypts by itself
      assertThat(answers(port, Probe.of(port), ALLOWED, false)).as("in the clear").isFalse();
    }
  }

  @ParameterizedTest
  @MethodSource("declared")
  void aPortsOwnNetworksComeFirstAndAreChecked(DeclaredPort port) {
    String key = port.section() + ".allowed-networks";
    Config own = ConfigFactory.parseString(key + " = [nonsense]");
    new KnownKeys(ConfigFactory.defaultReference()).check(own);
    assertThatThrownBy(
            () -> NodeConfig.checkParts(own.withFallback(node.system(0).settings().config())))
        .hasMessageContaining(key);
  }

  @Test
  void anExpiredCertificateOfAPortShowsInStatusAndMeters() {
    assertThat(troupe.run(ExitCode.DEGRADED, "status")).contains("expired.pem expired on");
    String request = Probe.get("/metrics", HERE, 200).request();
    for (String name : List.of("clients-tls", "sql-tls")) {
      assertThat(answers(new Probe(request, "certificate_expires_seconds{of=\"" + name)))
          .as(name)
          .isTrue();
    }
  }

  @Test
  void theHttpPortAnswersNoForeignHost() {
    for (String path : List.of("/status", "/nodes", "/metrics", "/health")) {
      assertThat(answers(Probe.get(path, "site.example", 403))).as(path).isTrue();
    }
    assertThat(answers(Probe.get("/status", "192.0.2.1.site.example", 403))).isTrue();
    for (String forwarded : List.of("192.0.2.1:8080", "[2001:db8::1]:8080")) {
      assertThat(answers(Probe.get("/status", forwarded, 200))).as(forwarded).isTrue();
    }
  }

  @Test
  void realClientsAsWriterAsReaderWithAWrongSecretAndAfterRemoval() throws Exception {
    String writer = add("ann", "--write", SYSTEMS);
    String reader = add("bob", "--read", SYSTEMS);
    Map<String, Client> clients = RealClients.start(ports);
    try {
      each(
          clients,
          client -> {
            assertRefused(client, "ann", "wrong");
            client.open("ann", writer);
            client.write("first");
            client.open("bob", reader);
            assertThatThrownBy(() -> client.write("second"))
                .hasMessageFindingMatch("may only read|NoAuth|132|UNKNOWN READ");
            client.open("bob", reader);
            assertThat(client.read()).isEqualTo("first");
          });
      troupe.run(0, "users", "remove", "bob");
      each(
          clients,
          client -> {
            assertThatThrownBy(client::read)
                .as("its open connection")
                .isInstanceOf(Exception.class);
            assertRefused(client, "bob", reader);
          });
      for (String name : List.of("psycopg2", "libSQL")) {
        clients.get(name).open("ann", OWN_SECRET);
        clients.get(name).write("third");
        assertThat(clients.get(name).read()).isEqualTo("first,third");
      }
    } finally {
      each(clients, Client::close);
    }
  }

  @Test
  void aclsNameAUserByEitherLoginAndAnAdministratorPassesThem() throws Exception {
    int port = ports.get("zookeeper");
    ZooKeeper owner = ZkClients.open(port, "cat:" + add("cat", "--write", "zookeeper"), false);
    ZooKeeper other = ZkClients.open(port, "dan:" + add("dan", "--write", "zookeeper"), false);
    ZooKeeper admin = ZkClients.open(port, "root:" + add("root", "--admin"), false);
    try {
      var acl = new ACL(ZooDefs.Perms.ALL, new org.apache.zookeeper.data.Id("sasl", "cat"));
      owner.create("/own", new byte[1], Arrays.asList(acl), CreateMode.PERSISTENT);
      assertThat(owner.getData("/own", false, null)).hasSize(1);
      assertThat(admin.getData("/own", false, null)).hasSize(1);
      assertThatThrownBy(() -> other.getData("/own", false, null)).hasMessageContaining("NoAuth");

      troupe.run(0, "users", "remove", "cat");
      ZooKeeper later = ZkClients.open(port, "cat:" + add("cat", "--write", "zookeeper"), false);
      try {
        assertThatThrownBy(() -> later.getData("/own", false, null)).hasMessageContaining("NoAuth");
      } finally {
        later.close();
      }
    } finally {
      for (ZooKeeper client : List.of(owner, other, admin)) {
        client.close();
      }
    }
  }

  @Test
  void aReaderOfSqlNeitherWritesNorTakesTheTurn() {
    try (SqlSession session = AuroraNode.get(node.system(0)).client().session()) {
      session
          .executeScript("CREATE TABLE r (v); BEGIN; INSERT INTO r VALUES (1)")
          .toCompletableFuture()
          .join();
      WriteGuard.restrict(session, () -> false);
      for (String sql :
          List.of(
              "COMMIT",
              "ROLLBACK; DROP TABLE r",
              "WITH w AS (SELECT 1) INSERT INTO r SELECT * FROM w",
              "PRAGMA user_version = 1",
              "VACUUM",
              "BEGIN IMMEDIATE",
              "SAVEPOINT s")) {
        assertThatThrownBy(() -> session.executeScript(sql).toCompletableFuture().join(), sql)
            .hasMessageContaining("may only read");
      }
      assertThat(
              session
                  .executeScript("BEGIN; SELECT * FROM r; COMMIT")
                  .toCompletableFuture()
                  .join()
                  .get(1)
                  .rows())
          .isEmpty();
    }
  }

  /** Runs last, since the node does not get its list back. The HTTP ports answer after 10 s. */
  @Test
  @Order(Integer.MAX_VALUE)
  void noPortServesWhileTheListOfUsersIsUnknown() {
    Users.get(node.system(0)).update(List.of(), false);
    each(
        declared().stream().collect(Collectors.toMap(DeclaredPort::name, port -> port)),
        port -> {
          boolean http = waiting().anyMatch(port::equals);
          Probe probe = new Probe(Probe.of(port).request(), http ? "HTTP/1.1 503" : "");
          assertThat(answers(port, probe, HERE, http)).isEqualTo(http);
        });
  }

  private static String add(String... words) {
    String[] command =
        Stream.concat(Stream.of("users", "add"), Stream.of(words)).toArray(String[]::new);
    String said = troupe.run(0, command).strip();
    return said.substring(said.lastIndexOf(':') + 1);
  }

  private static void assertRefused(Client client, String name, String secret) {
    assertThatThrownBy(
            () -> {
              client.open(name, secret);
              client.read();
            })
        .hasMessageFindingMatch("(?i)auth|WRONGPASS|401");
  }

  /** All at once, because each failed login is slowed. */
  private static <T> void each(Map<String, T> clients, ThrowingConsumer<T> work) {
    Map<String, Future<?>> running = new TreeMap<>();
    clients.forEach(
        (name, client) ->
            running.put(
                name,
                CompletableFuture.runAsync(
                    () -> work.accept(client), task -> new Thread(task, name).start())));
    assertThat(running)
        .allSatisfy(
            (name, done) -> assertThat(done).as(name).succeedsWithin(Duration.ofMinutes(2)));
  }

  private static boolean answers(Probe probe) {
    return answers(DeclaredPort.HTTP, probe, HERE, false);
  }

  /** False if the port ends the connection without the probe's answer. */
  private static boolean answers(DeclaredPort port, Probe probe, String from, boolean tls) {
    try (Socket plain = new Socket(HERE, number(port), InetAddress.getAllByName(from)[0], 0)) {
      plain.setSoTimeout(120_000);
      Socket socket = tls ? encrypt(plain, port) : plain;
      socket.getOutputStream().write(probe.request().getBytes(ISO_8859_1));
      StringBuilder read = new StringBuilder();
      byte[] piece = new byte[1 << 16];
      for (int count; (count = socket.getInputStream().read(piece)) >= 0; ) {
        if (read.append(new String(piece, 0, count, ISO_8859_1)).indexOf(probe.answer()) >= 0) {
          return true;
        }
      }
      return false;
    } catch (SocketException | SSLException closed) {
      return false;
    } catch (IOException | GeneralSecurityException e) {
      throw new AssertionError(e);
    }
  }

  private static Socket encrypt(Socket plain, DeclaredPort port)
      throws IOException, GeneralSecurityException {
    if (is(port, "sql")) { // asks first
      plain.getOutputStream().write(ByteBuffer.allocate(8).putInt(8).putInt(80877103).array());
      var unused = plain.getInputStream().read();
    }
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
    return context.getSocketFactory().createSocket(plain, HERE, plain.getPort(), true);
  }
}
