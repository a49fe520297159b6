package dev.troupe.raft.redis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.net.port.Loops;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.nio.NioChannelOption;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import jdk.net.ExtendedSocketOptions;
import org.junit.jupiter.api.Test;

class DeadClientsTest {

  @Test
  void aSilentClientIsProbedAfterFiveMinutes() throws Exception {
    Loops loops =
        RedisServer.ownLoops(RedisSettings.of(Redis.config("troupe.redis.native-transport = off")));
    CompletableFuture<Channel> taken = new CompletableFuture<>();
    ServerBootstrap server = loops.server(taken::complete);
    DeadClients.probe(server, loops);

    Channel listening = server.bind(InetAddress.getLoopbackAddress(), 0).sync().channel();
    int port = ((InetSocketAddress) listening.localAddress()).getPort();
    try (Socket client = new Socket(InetAddress.getLoopbackAddress(), port)) {
      Channel channel = taken.get(10, TimeUnit.SECONDS);
      assertThat(client.isConnected()).isTrue();
      assertThat(channel.config().getOption(ChannelOption.SO_KEEPALIVE)).isTrue();
      assertThat(
              channel.config().getOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE)))
          .isEqualTo(300);
      assertThat(
              channel.config().getOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPCOUNT)))
          .isEqualTo(3);
    } finally {
      listening.close().sync();
      loops.end().sync();
    }
  }
}
