package dev.troupe.net.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server that says again what it hears, and clients with Java's own sockets. */
class ClientPortTlsTest {

  private static final int LIMIT_MILLIS = 20_000;

  @TempDir private Path folder;

  private final EventLoopGroup loops =
      new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());

  @AfterEach
  void close() {
    loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(5, TimeUnit.SECONDS);
  }

  private static PemFiles files(String name) {
    return new PemFiles(
        CredentialsTest.file(name + ".pem"), CredentialsTest.file(name + ".key"), Optional.empty());
  }

  private int serve(PemFiles files, boolean required) throws IOException {
    return serve(new ClientPortTls("test", files, required, Duration.ZERO, false));
  }

  private int serve(ClientPortTls tls) {
    Channel server =
        new ServerBootstrap()
            .group(loops)
            .channel(NioServerSocketChannel.class)
            .childHandler(
                new ChannelInitializer<Channel>() {
                  @Override
                  protected void initChannel(Channel channel) {
                    tls.accept(channel.pipeline());
                    channel.pipeline().addLast(new Echo());
                  }
                })
            .bind("127.0.0.1", 0)
            .syncUninterruptibly()
            .channel();
    return ((InetSocketAddress) server.localAddress()).getPort();
  }

  private static final class Echo extends ChannelInboundHandlerAdapter {
    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      var unused = context.writeAndFlush(message);
    }
  }

  private static String echo(Socket socket) throws IOException {
    try (socket) {
      socket.setSoTimeout(LIMIT_MILLIS);
      socket.getOutputStream().write("hello".getBytes(StandardCharsets.UTF_8));
      return new String(socket.getInputStream().readNBytes(5), StandardCharsets.UTF_8);
    }
  }

  private static SSLSocket tls(int port, String authority) throws Exception {
    List<X509Certificate> known =
        Certificates.in(CredentialsTest.file(authority), BadTlsFile.Part.CA);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, new TrustManager[] {PeerTrust.path(known)}, null);
    return (SSLSocket)
        context.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), port);
  }

  @ParameterizedTest
  @ValueSource(strings = {"rsa", "ec", "ed25519"})
  void clientsSpeakTlsOrNot(String kind) throws Exception {
    int port = serve(files(kind), false);
    assertThat(echo(tls(port, "ca.pem"))).isEqualTo("hello");
    assertThat(echo(new Socket(InetAddress.getLoopbackAddress(), port))).isEqualTo("hello");
  }

  @Test
  void otherMachinesMustSpeakTlsIfRequired() throws Exception {
    int port = serve(files("ec"), true);
    assertThat(echo(tls(port, "ca.pem"))).isEqualTo("hello");
    assertThat(echo(new Socket(InetAddress.getLoopbackAddress(), port))).isEqualTo("hello");
    InetAddress other = InetAddress.getByName("127.0.0.2");
    assertThat(echo(new Socket(InetAddress.getLoopbackAddress(), port, other, 0))).isEmpty();
  }

  @Test
  void renewedFilesAreShownToWhoConnectsLater() throws Exception {
    PemFiles files = new PemFiles(folder.resolve("pem"), folder.resolve("key"), Optional.empty());
    copy("stranger.pem", files);
    int port = serve(files, false);
    assertThatThrownBy(() -> echo(tls(port, "ca.pem"))).isInstanceOf(SSLException.class);
    copy("ec.pem", files);
    assertThat(echo(tls(port, "ca.pem"))).isEqualTo("hello");
    for (String invalid : List.of("expired.pem", "future.pem")) {
      copy(invalid, files);
      assertThat(echo(tls(port, "ca.pem"))).as(invalid).isEqualTo("hello");
    }
    Files.writeString(files.certificate(), "half of it");
    assertThat(echo(tls(port, "ca.pem"))).isEqualTo("hello");
  }

  @Test
  void aPortThatAsksForCertificatesRenewsItsOwnFromAnyAuthority() throws Exception {
    Optional<Path> ofClients = Optional.of(CredentialsTest.file("ca.pem"));
    PemFiles files = new PemFiles(folder.resolve("pem"), folder.resolve("key"), ofClients);
    copy("ec.pem", files);
    int port = serve(new ClientPortTls("test", files, false, Duration.ZERO, true));
    assertThat(echo(tls(port, "ca.pem"))).isEqualTo("hello");
    for (String next : List.of("stranger.pem", "expired.pem")) {
      copy(next, files);
      assertThat(echo(tls(port, "other-ca.pem"))).as(next).isEqualTo("hello");
    }
  }

  private static void copy(String certificate, PemFiles to) throws IOException {
    Files.copy(CredentialsTest.file("ec.key"), to.key(), StandardCopyOption.REPLACE_EXISTING);
    Files.copy(
        CredentialsTest.file(certificate), to.certificate(), StandardCopyOption.REPLACE_EXISTING);
  }
}
