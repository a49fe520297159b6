package dev.troupe.app.node.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.app.Main;
import dev.troupe.app.MainInThisJvm;
import dev.troupe.app.node.AllServices;
import dev.troupe.app.node.NodesInThisJvm;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code troupe zk} and a node whose certificate does not name its host. A command that names an
 * authority is a process, because it tells Netty, once for a JVM, not to check that name.
 */
@Tag("slow")
@Tag("zookeeper")
@Tag("cluster")
@Tag("processes")
class ZkTlsCommandsTest {
  private static final Path PEM =
      Path.of("../foundation/net/src/test/resources/dev/troupe/net/tls").toAbsolutePath();

  @TempDir static Path data;
  private static NodesInThisJvm nodes;
  private static String server;

  @BeforeAll
  static void start() {
    NodesInThisJvm.configure(
        data,
        """
        troupe.node.roles = [zookeeper]
        troupe.node.tls { certificate = "%1$s/ec.pem", key = "%1$s/ec.key", ca = "%1$s/ca.pem" }
        """
            .formatted(PEM));
    nodes = new NodesInThisJvm(data, 1, AllServices::start);
    nodes.remember();
    server = "127.0.0.1:" + ZooKeeperUser.port(nodes.places().get(0));
  }

  @AfterAll
  static void stop() throws Exception {
    nodes.stop();
  }

  /** {@code ^} stands for the folder of the certificates, and {@code ~} for the cluster's. */
  private static String zk(int status, String line) throws Exception {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String classes = System.getProperty("java.class.path");
    List<String> words =
        new ArrayList<>(
            List.of(
                java,
                "--enable-native-access=ALL-UNNAMED",
                "-Dsun.misc.unsafe.memory.access=allow",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:-BytecodeVerificationRemote",
                "-cp",
                classes,
                Main.class.getName(),
                "zk"));
    for (String word : line.split(" ", -1)) {
      words.add(word.replace("~", data.toString()).replace("^", PEM.toString()));
    }
    Path said = data.resolve("said");
    Process process =
        new ProcessBuilder(words).redirectErrorStream(true).redirectOutput(said.toFile()).start();
    try {
      assertThat(process.waitFor(90, TimeUnit.SECONDS)).as(line).isTrue();
    } finally {
      process.destroyForcibly();
    }
    String text = Files.readString(said).strip();
    assertThat(process.exitValue()).as("%s: %s", line, text).isEqualTo(status);
    return text;
  }

  private static String zkInThisJvm(int status, String line) {
    StringWriter said = new StringWriter();
    PrintWriter both = new PrintWriter(said, true);
    String[] words =
        Stream.of(("zk " + line).split(" ", -1))
            .map(word -> word.replace("~", data.toString()))
            .toArray(String[]::new);
    assertThat(MainInThisJvm.run(both, both, words)).as("%s: %s", line, said).isEqualTo(status);
    return said.toString();
  }

  @Test
  void aCertificateIsAnIdentityForCommandsAndImports() throws Exception {
    Files.writeString(
        data.resolve("me"),
        Files.readString(PEM.resolve("rsa.pem")) + Files.readString(PEM.resolve("rsa.key")));
    zk(0, "create /own mine --acl auth::cdrwa --cacert ^/ca.pem --cert ~/me --server " + server);
    assertThat(zk(1, "get /own --cacert ^/ca.pem --data ~")).contains("ACL");
    assertThat(
            zk(
                0,
                "import --all-persistent "
                    + server
                    + "/own --to /copy --source-cacert ^/ca.pem --source-cert ~/me --data ~"))
        .contains("imported 1 znodes");
  }

  @Test
  void anUnknownAuthorityIsExplained() throws Exception {
    assertThat(zk(1, "ls --cacert ^/other-ca.pem --server " + server))
        .contains(server, "not trusted", "--cacert")
        .hasLineCount(1);
    assertThat(zkInThisJvm(1, "import --all-persistent " + server + "/a --source-tls --data ~"))
        .contains("not trusted", "--source-cacert");
  }

  /**
   * A node takes plain text from its own machine, so this port stands for ZooKeeper's secure one.
   */
  @Test
  void plainTextAgainstATlsPortIsExplained() throws Exception {
    SslContext tls =
        SslContextBuilder.forServer(
                PEM.resolve("rsa.pem").toFile(), PEM.resolve("rsa.key").toFile())
            .build();
    EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    try {
      Channel port =
          new ServerBootstrap()
              .group(loop)
              .channel(NioServerSocketChannel.class)
              .childHandler(
                  new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel client) {
                      client.pipeline().addLast(tls.newHandler(client.alloc()));
                    }
                  })
              .bind("127.0.0.1", 0)
              .sync()
              .channel();
      assertThat(
              zkInThisJvm(
                  1,
                  "ls --server 127.0.0.1:" + ((InetSocketAddress) port.localAddress()).getPort()))
          .contains("speaks only TLS; give --cacert or --tls");
    } finally {
      loop.shutdownGracefully(0, 5, TimeUnit.SECONDS).sync();
    }
  }
}
