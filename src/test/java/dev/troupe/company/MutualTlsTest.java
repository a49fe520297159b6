package dev.troupe.company;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.company.Cli.Outcome;
import dev.troupe.company.faults.RedisTools;
import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SslOptions;
import io.lettuce.core.SslVerifyMode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes that let in only who has a certificate, and clients that know the password. */
@Tag("soak")
@Tag("node")
@Tag("client")
@Tag("processes")
class MutualTlsTest {

  @TempDir Path folder;

  @Test
  void threeNodesOverMutualTlsWithAPassword() throws Exception {
    Certificates ours = Certificates.ofTheManual(Files.createDirectory(folder.resolve("ours")));
    assertThat(ours.names()).containsExactly("troupe", "10.0.0.1");
    Path data = Files.createDirectory(folder.resolve("data"));
    Files.writeString(data.resolve("troupe.conf"), ours.settings());
    Path password = Files.writeString(folder.resolve("password"), "open sesame\n");
    try (TestCluster cluster = new TestCluster(data, 3)) {
      cluster.up("--password-file", password.toString()).expect(0);
      cluster.run("kv", "put", "treasure", "gold").expect(0);
      assertThat(cluster.run("kv", "get", "treasure", "--node", "n3").expect(0).out())
          .isEqualTo("gold\n");
      String port = "127.0.0.1:" + (cluster.basePort() + 10);
      Outcome nobody = Cli.run("kv", "get", "treasure", "--node", port).expect(1);
      assertThat(nobody.err()).contains("NOAUTH");
      Outcome wrong =
          Cli.run("kv", "get", "treasure", "--node", port, "--password", "sesame").expect(1);
      assertThat(wrong.err()).contains("WRONGPASS");
      clientsMaySpeakTls(ours, cluster.basePort() + 10);
      clientsMaySpeakTls(ours, cluster.basePort() + 16); // the slots port
      kvSpeaksTls(cluster, ours);
      lettuceSpeaksTls(ours, cluster.basePort() + 20);
      redisCliSpeaksTls(ours, cluster.basePort() + 30);
      filesAndJobsWork(cluster);
      aClientWithoutCertificateIsNotLetIn(cluster.basePort() + 12);
      aClientWithoutCertificateIsNotLetIn(cluster.basePort() + 13);
      aNodeOfAnotherAuthorityIsNotLetIn(cluster, ours);
    }
  }

  private static void clientsMaySpeakTls(Certificates ours, int port) throws Exception {
    try (Socket client =
        ours.trusting().getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), port)) {
      client.setSoTimeout(20_000);
      String commands = "AUTH \"open sesame\"\r\nGET treasure\r\n";
      client.getOutputStream().write(commands.getBytes(StandardCharsets.UTF_8));
      String replies = "+OK\r\n$4\r\ngold\r\n";
      assertThat(client.getInputStream().readNBytes(replies.length()))
          .asString()
          .isEqualTo(replies);
    }
  }

  private static void kvSpeaksTls(TestCluster cluster, Certificates ours) {
    Outcome got =
        cluster.run("kv", "get", "treasure", "--tls", "--cacert=" + ours.ca(), "--timeout=60");
    assertThat(got.expect(0).out()).isEqualTo("gold\n");
    assertThat(cluster.execute("kv", "get", "treasure", "--tls", "--timeout=60").expect(1).err())
        .contains("is not trusted", "--cacert");
    assertThat(cluster.execute("kv", "get", "treasure", "--cacert=" + ours.key()).expect(2).err())
        .contains("has no certificate");
  }

  private static void lettuceSpeaksTls(Certificates ours, int port) {
    RedisURI uri = RedisURI.create("rediss://open%20sesame@127.0.0.1:" + port);
    uri.setVerifyPeer(SslVerifyMode.CA); // the manual's certificate is for another address
    try (RedisClient client = RedisClient.create(uri)) {
      SslOptions trust = SslOptions.builder().trustManager(ours.ca().toFile()).build();
      client.setOptions(ClientOptions.builder().sslOptions(trust).build());
      assertThat(client.connect().sync().get("treasure")).isEqualTo("gold");
    }
  }

  private void redisCliSpeaksTls(Certificates ours, int port) throws Exception {
    if (!RedisTools.isInstalled(RedisTools.CLI)) {
      assertThat(System.getenv("CI")).as("needs redis-cli").isNotEqualTo("true");
      System.out.println("no redis-cli: it is not tried over TLS");
      return;
    }
    String typed = "AUTH \"open sesame\"\nGET treasure\n";
    assertThat(
            RedisTools.run(
                folder, port, typed, RedisTools.CLI, "--tls", "--cacert", ours.ca().toString()))
        .contains("gold");
  }

  private void filesAndJobsWork(TestCluster cluster) throws IOException {
    Path text = Files.writeString(folder.resolve("text"), "gold silver gold\n");
    cluster.run("gfs", "put", text.toString(), "/text").expect(0);
    cluster.run("mr", "wordcount", "/text", "/counts").expect(0);
    assertThat(cluster.run("gfs", "cat", "/counts/*").expect(0).out())
        .containsPattern("gold\\s2")
        .containsPattern("silver\\s1");
  }

  private static void clientsSeeTheCertificateOfRedisTls(Certificates shown, int port)
      throws Exception {
    try (Socket client =
        shown.trusting().getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), port)) {
      client.setSoTimeout(20_000);
      client.getOutputStream().write("AUTH \"open sesame\"\r\n".getBytes(StandardCharsets.UTF_8));
      assertThat(client.getInputStream().readNBytes(3)).asString().isEqualTo("+OK");
    }
  }

  private static void aClientWithoutCertificateIsNotLetIn(int port) throws Exception {
    SSLContext trusting = SSLContext.getInstance("TLSv1.3");
    trusting.init(null, new TrustManager[] {new TrustAll()}, new SecureRandom());
    try (SSLSocket socket =
        (SSLSocket)
            trusting.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout(20_000);
      assertThatThrownBy(
              () -> {
                socket.startHandshake();
                // With TLS 1.3 the refusal comes after the client's part of the handshake.
                if (socket.getInputStream().read() < 0) {
                  throw new IOException("closed");
                }
              })
          .isInstanceOf(IOException.class)
          .isNotInstanceOf(java.net.SocketTimeoutException.class);
    }
  }

  /** n3 comes back with a certificate of somebody else's: it knows no leader. */
  private void aNodeOfAnotherAuthorityIsNotLetIn(TestCluster cluster, Certificates ours)
      throws Exception {
    Certificates theirs = Certificates.make(Files.createDirectory(folder.resolve("theirs")));
    TestCluster.signal("TERM", cluster.pid(3));
    cluster.await("n3 is down", status -> !status.at("/nodes/2/reachable").asBoolean());
    String forClients =
        "troupe.node.redis-tls { certificate = \"%s\", key = \"%s\" }"
            .formatted(ours.certificate(), ours.key());
    Files.writeString(cluster.data().resolve("troupe.conf"), theirs.settings() + forClients);
    Cli.Running up = cluster.start("up", "--detach", "--timeout", "3000");
    Path log = cluster.data().resolve("n3").resolve("log").resolve("node.log");
    cluster.await("n3 is there", status -> status.at("/nodes/2/reachable").asBoolean());
    cluster.await("n3 is refused", status -> says(log, "SSLHandshakeException"));
    Path refusing = cluster.data().resolve("n1").resolve("log").resolve("node.log");
    String peer = "refuses the node at 127.0.0.1:" + (cluster.basePort() + 32);
    String why = ": its certificate, CN=troupe, was issued by CN=authority, not by";
    cluster.await("n1 says why", status -> says(refusing, peer + why));
    assertThat(cluster.node(3).at("/groups/0/leader").isNull()).isTrue();
    clientsSeeTheCertificateOfRedisTls(ours, cluster.basePort() + 30);
    cluster.run("down").expect(0);
    assertThat(up.await().status()).isNotZero();
  }

  private static boolean says(Path log, String text) {
    try {
      return Files.readString(log).contains(text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static final class TrustAll implements X509TrustManager {
    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) {}

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
