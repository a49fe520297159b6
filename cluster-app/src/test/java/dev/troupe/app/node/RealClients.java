package dev.troupe.app.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.troupe.app.zk.ZkClients;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/** Other projects' clients, each of which keeps one value at a port. */
final class RealClients {
  private static final String SCRIPTS = "src/test/resources/clients/";
  private static final Path NODE_MODULES =
      Path.of("../target/test-drivers/node_modules").toAbsolutePath();

  interface Client extends Closeable {
    /** Replaces its connection. */
    void open(String name, String secret) throws Exception;

    void write(String value) throws Exception;

    String read() throws Exception;
  }

  private RealClients() {}

  static Map<String, Client> start(Map<String, Integer> ports) throws IOException {
    boolean installed =
        Stream.of("pylibmc", "pymemcache", "psycopg2")
                .allMatch(it -> Files.exists(Path.of("/usr/lib/python3/dist-packages", it)))
            && Files.exists(Path.of("/usr/bin/ruby"))
            && Files.exists(NODE_MODULES.resolve("@libsql"));
    assumeTrue(installed || "true".equals(System.getenv("CI")), "needs scripts/install-test-tools");
    int memcached = ports.get("memcached");
    return Map.of(
        "Jedis", new Redis(ports.get("redis")),
        "Jedis at slots", new Redis(ports.get("slots")),
        "ZooKeeper by SASL", new Zk(ports.get("zookeeper"), true),
        "ZooKeeper by digest", new Zk(ports.get("zookeeper"), false),
        "pylibmc", python("pylibmc", memcached),
        "pymemcache", python("pymemcache", memcached),
        "Dalli", new Program("/usr/bin/ruby", SCRIPTS + "client.rb", "" + memcached),
        "psycopg2", python("psycopg2", ports.get("sql")),
        "libSQL", new Program("node", SCRIPTS + "client.cjs", "" + ports.get("hrana")));
  }

  private static Client python(String library, int port) throws IOException {
    return new Program("/usr/bin/python3", SCRIPTS + "client.py", library, "" + port);
  }

  private static final class Redis implements Client {
    private final int port;
    private Jedis jedis;

    Redis(int port) {
      this.port = port;
    }

    @Override
    public void open(String name, String secret) {
      close();
      jedis =
          new Jedis(
              new HostAndPort("127.0.0.1", port),
              DefaultJedisClientConfig.builder()
                  .timeoutMillis(60_000)
                  .user(name)
                  .password(secret)
                  .build());
    }

    @Override
    public void write(String value) {
      jedis.set("k" + port, value);
    }

    @Override
    public String read() {
      return jedis.get("k" + port);
    }

    @Override
    public void close() {
      if (jedis != null) {
        jedis.close();
      }
    }
  }

  private static final class Zk implements Client {
    private final int port;
    private final boolean sasl;
    private ZooKeeper zk;

    Zk(int port, boolean sasl) {
      this.port = port;
      this.sasl = sasl;
    }

    @Override
    public void open(String name, String secret) throws IOException {
      close();
      zk = ZkClients.open(port, name + ":" + secret, sasl);
    }

    @Override
    public void write(String value) throws Exception {
      zk.create(
          "/" + sasl, value.getBytes(UTF_8), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    @Override
    public String read() throws Exception {
      return new String(zk.getData("/" + sasl, false, null), UTF_8);
    }

    @Override
    public void close() {
      try {
        if (zk != null) {
          zk.close();
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Answers each line with one line, which begins with "!" for a failure. */
  private static final class Program implements Client {
    private final Process process;

    Program(String... command) throws IOException {
      ProcessBuilder builder =
          new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
      builder.environment().put("NODE_PATH", NODE_MODULES.toString());
      process = builder.start();
    }

    private String ask(String line) throws IOException {
      process.outputWriter(UTF_8).append(line + "\n").flush();
      String answer = process.inputReader(UTF_8).readLine();
      assertThat(answer).as("the program lives").isNotNull();
      if (answer.startsWith("!")) {
        throw new IOException(answer);
      }
      return answer;
    }

    @Override
    public void open(String name, String secret) throws IOException {
      ask("open " + name + " " + secret);
    }

    @Override
    public void write(String value) throws IOException {
      ask("write " + value);
    }

    @Override
    public String read() throws IOException {
      return ask("read");
    }

    @Override
    public void close() {
      process.destroyForcibly();
    }
  }
}
