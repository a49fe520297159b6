package dev.troupe.zookeeper.port;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.net.port.ClientLogin;
import dev.troupe.net.restore.RestoreGate;
import dev.troupe.zookeeper.ZooKeeperSettings;
import dev.troupe.zookeeper.protocol.Id;
import dev.troupe.zookeeper.server.EventBacklog;
import dev.troupe.zookeeper.server.ZooKeeperServer;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.handler.ssl.SslHandler;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.apache.pekko.actor.typed.ActorRef;

/** What all sockets of one port share. */
record PortState(
    ActorRef<ZooKeeperServer.Command> server,
    ZooKeeperSettings settings,
    RestoreGate restore,
    WordGate words,
    Budget requests,
    Budget replies,
    EventBacklog.Room events) {

  /** What a socket proves by itself: its address, and the subject of its certificate. */
  static List<Id> idsOf(ChannelHandlerContext socket) {
    Id address = new Id(Id.IP, hostOf(socket).getHostAddress().split("%", 2)[0]);
    SslHandler tls = socket.pipeline().get(SslHandler.class);
    try {
      return tls == null
          ? List.of(address)
          : List.of(
              address, new Id(Id.X509, tls.engine().getSession().getPeerPrincipal().getName()));
    } catch (SSLPeerUnverifiedException withoutCertificate) {
      return List.of(address);
    }
  }

  /**
   * Takes a client's certificate as its login. Tells why it is turned away, if it is another
   * account of this machine and has no other way to log in.
   */
  Optional<String> refusal(ChannelHandlerContext socket, ClientLogin login) {
    if (idsOf(socket).stream().anyMatch(id -> id.scheme().equals(Id.X509))) {
      login.byOwnSecret();
      return Optional.empty();
    }
    return settings.users().isEmpty()
            && settings.superUsers().isEmpty()
            && settings.saslUsers().isEmpty()
        ? login.refusal("ZooKeeper")
        : Optional.empty();
  }

  private static InetAddress hostOf(ChannelHandlerContext socket) {
    return ((InetSocketAddress) socket.channel().remoteAddress()).getAddress();
  }

  /** Answers four bytes that are no length of a handshake, if they are a word, and closes. */
  void answerWord(ChannelHandlerContext socket, ByteBuf four, ClientLogin login) {
    String word = four.toString(US_ASCII);
    if (!word.matches("[a-z]{4}")) {
      var unused = socket.close();
      return;
    }
    // nc and ZooKeeper's own tool close their half behind the word, before the answer is there.
    socket.channel().config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
    var unused =
        words
            .answer(word, socket.channel(), login, refusal(socket, login))
            .exceptionally(failure -> "This member does not answer: " + failure.getMessage() + "\n")
            .thenAccept(
                text -> {
                  var unusedToo =
                      socket
                          .writeAndFlush(Unpooled.copiedBuffer(text, UTF_8))
                          .addListener(ChannelFutureListener.CLOSE);
                });
  }
}
