package dev.troupe.company;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.net.peer.AllowedAccounts;
import dev.troupe.testing.OtherAccount;
import dev.troupe.vmft.wasm.WasmLoader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A second account of the machine tries each port at which a node with all roles listens. */
@Tag("slow")
@Tag("users")
@Tag("node")
@Tag("processes")
class OtherAccountTest {
  private static final String HERE = "127.0.0.1";
  private static final String CAUSE = AllowedAccounts.SETTING;
  private static final String SETTINGS =
      """
      troupe.node.monitoring.allowed-networks = ["10.0.0.0/8"]
      troupe.gfs.replication = 1
      troupe.craq { chains = 1, kept-free = 16 MiB }
      troupe.aurora.volume { groups = 1, kept-free = 16 MiB }
      troupe.vm.call-timeout = 60s
      troupe.frangipani.sftp.login-time-limit = 5s
      """;

  /**
   * A request that ends its connection, and parts of three answers: to the node's account, to
   * another, and to another once there are users. An empty part stands for no answer at all.
   */
  private record Probe(String request, String served, String refused, String withUsers) {
    static Probe of(String port) {
      return switch (port) {
        case "redis", "slots" -> new Probe("PING\r\nQUIT\r\n", "+PONG", CAUSE, "-NOAUTH");
        case "sentinel" -> new Probe("SENTINEL MASTERS\r\nQUIT\r\n", "quorum", CAUSE, "-NOAUTH");
        case "memcached" -> new Probe("version\r\nquit\r\n", "VERSION", CAUSE, "unauthenticated");
        case "zookeeper" -> new Probe("dump", "Session", CAUSE, "not in the whitelist");
        case "sftp" -> new Probe("", "SSH-2.0", CAUSE, "SSH-2.0"); // then it asks for a login
        case "sql" -> new Probe("\0\0\0\11\0\3\0\0\0X\0\0\0\4", "server_version", CAUSE, "SCRAM");
        case "hrana" -> get("/v3", "401");
        case "webhdfs" -> get("/webhdfs/v1/?op=LISTSTATUS", "401");
        case "s3" -> get("/", "403");
        case "http" -> get("/status", "401");
        case "monitoring" -> get("/metrics", "403");
        case "guest" -> new Probe("\n", "count=", "", "");
        case "cluster", "data" -> new Probe("", "", "", "");
        default -> throw new AssertionError("add a probe for the port " + port);
      };
    }

    static Probe get(String path, String withUsers) {
      return new Probe(request(path, ""), "HTTP/1.1 200", CAUSE, "HTTP/1.1 " + withUsers);
    }

    static String request(String path, String header) {
      return "GET %s HTTP/1.1\r\nHost: localhost\r\n%sConnection: close\r\n\r\n"
          .formatted(path, header);
    }
  }

  @TempDir Path data;

  @Test
  void itIsTurnedAwayEverywhereUntilItLogsInOrTheClusterIsOpened() throws Exception {
    OtherAccount.assume();
    Files.writeString(data.resolve("troupe.conf"), SETTINGS);
    Path guest = Files.write(data.resolve("counter.wasm"), WasmLoader.counter());
    try (TestCluster cluster = new TestCluster(data, 1)) {
      cluster.executeUp("--with", "craq,aurora,s3,vm").ok();
      cluster.execute("vm", "run", "" + guest, "--port", "0").ok();
      Map<String, Integer> ports = listeningPorts(cluster);
      assertThat(ports).containsKeys("redis", "http", "cluster", "data", "monitoring", "guest");

      for (var port : ports.entrySet()) {
        Probe probe = Probe.of(port.getKey());
        assertAnswer(port, probe.request(), probe.refused());
        assertServesOwner(port.getValue(), probe);
      }
      assertThat(sessionOfOther(ports.get("zookeeper"))).isEmpty();
      assertThat(cluster.place(1).logFile()).content().contains("uid 65534 is not admitted");

      String secret = cluster.execute("users", "add", "ann", "--admin").ok().out().strip();
      for (var port : ports.entrySet()) {
        Probe probe = Probe.of(port.getKey());
        assertAnswer(port, probe.request(), probe.withUsers());
      }
      assertLoginsCount(ports, secret.substring("ann:".length()));

      cluster.execute("users", "remove", "ann", "--open").ok();
      cluster.executeUp("--open").ok();
      for (String name : List.of("redis", "http", "zookeeper", "webhdfs", "sql")) {
        assertAnswer(
            Map.entry(name, ports.get(name)), Probe.of(name).request(), Probe.of(name).served());
      }
    }
  }

  private static void assertLoginsCount(Map<String, Integer> ports, String secret)
      throws Exception {
    var http = Map.entry("http", ports.get("http"));
    String bearer = "Authorization: Bearer " + secret + "\r\n";
    for (String path : List.of("/status", "/nodes", "/metrics", "/health", "/commands/dump")) {
      assertAnswer(http, Probe.request(path, ""), "HTTP/1.1 401");
      assertAnswer(http, Probe.request(path, bearer), "HTTP/1.1 200");
    }
    assertAnswer(
        Map.entry("redis", ports.get("redis")), "AUTH " + secret + "\r\nPING\r\nQUIT\r\n", "+PONG");
    assertAnswer(Map.entry("zookeeper", ports.get("zookeeper")), "ruok", "not in the whitelist");
    for (String name : List.of("http", "monitoring", "zookeeper", "guest")) {
      assertServesOwner(ports.get(name), Probe.of(name));
    }
  }

  private static String sessionOfOther(int port) throws Exception {
    String handshake = "\0\0\0\55" + "\0".repeat(14) + "\17\0" + "\0".repeat(11) + "\20";
    return OtherAccount.exchange(HERE, port, handshake + "\0".repeat(17));
  }

  private static void assertAnswer(Map.Entry<String, Integer> port, String request, String part)
      throws Exception {
    String answer = OtherAccount.exchange(HERE, port.getValue(), request);
    if (part.isEmpty()) {
      assertThat(answer).as("%s", port).isEmpty();
    } else {
      assertThat(answer).as("%s", port).contains(part);
    }
  }

  private static void assertServesOwner(int port, Probe probe) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout((int) Cli.LIMIT.toMillis());
      socket.getOutputStream().write(probe.request().getBytes(ISO_8859_1));
      StringBuilder answer = new StringBuilder();
      while (answer.indexOf(probe.served()) < 0) {
        int next = socket.getInputStream().read();
        assertThat(next).as("the answer to %s ends after %s", probe, answer).isNotNegative();
        answer.append((char) next);
      }
    }
  }

  /** Linux tells the ports. The status only gives them their names. */
  private static Map<String, Integer> listeningPorts(TestCluster cluster) throws IOException {
    JsonNode node =
        cluster
            .await("the guest's gateway", status -> !status.findValues("gateways").isEmpty())
            .at("/nodes/0");
    Map<Integer, String> names = new HashMap<>();
    node.path("ports").forEachEntry((name, number) -> names.put(number.asInt(), name));
    names.put(node.findValue("gateways").at("/0/port").asInt(), "guest");
    names.put(cluster.place(1).http() + 6, "monitoring");
    Path process = Path.of("/proc", node.path("pid").asText());
    Set<String> open = openFiles(process);
    Map<String, Integer> ports = new TreeMap<>();
    for (String list : List.of("net/tcp", "net/tcp6")) {
      for (String line : Files.readAllLines(process.resolve(list))) {
        String[] fields = line.strip().split(" +", -1);
        if (fields[3].equals("0A") && open.contains("socket:[" + fields[9] + "]")) {
          int port = Integer.parseInt(fields[1].substring(fields[1].indexOf(':') + 1), 16);
          ports.put(names.getOrDefault(port, "" + port), port);
        }
      }
    }
    return ports;
  }

  private static Set<String> openFiles(Path process) throws IOException {
    Set<String> open = new HashSet<>();
    try (Stream<Path> links = Files.list(process.resolve("fd"))) {
      for (Path link : links.toList()) {
        try {
          open.add(Files.readSymbolicLink(link).toString());
        } catch (NoSuchFileException closed) {
          // It was no listener, since those stay.
        }
      }
    }
    return open;
  }
}
