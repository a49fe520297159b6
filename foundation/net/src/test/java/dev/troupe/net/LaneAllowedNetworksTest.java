package dev.troupe.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.abort;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import org.junit.jupiter.api.Test;

class LaneAllowedNetworksTest {

  @Test
  void theLaneGreetsOnlyTheAllowedNetworksAndItsOwnMachine() throws IOException {
    try (Lanes lanes = new Lanes("troupe.net.allowed-networks = [\"127.0.0.2/31\"]")) {
      DataLane lane = lanes.server("a");
      assertThat(isGreeted("127.0.0.3", lane)).isTrue();
      assertThat(isGreeted("127.0.0.4", lane)).isFalse();
      assertThat(isGreeted("127.0.0.1", lane)).isTrue();
    }
  }

  @Test
  void aNameIsNoNetwork() {
    try (Lanes lanes = new Lanes("troupe.net.allowed-networks = [\"10.0.0.0/8\", localhost]")) {
      assertThatThrownBy(() -> lanes.server("a"))
          .hasMessageContainingAll("troupe.net.allowed-networks", "10.0.0.0/8");
    }
  }

  private static boolean isGreeted(String from, DataLane lane) throws IOException {
    LaneHello hello = new LaneHello(new LanePeer(from, "", 0), 1);
    try (Socket socket = new Socket()) {
      socket.setSoTimeout(60_000);
      socket.bind(new InetSocketAddress(from, 0));
      socket.connect(new InetSocketAddress(NetUtil.LOCALHOST4, lane.port()));
      socket
          .getOutputStream()
          .write(ByteBufUtil.getBytes(hello.encode(new UnpooledByteBufAllocator(false))));
      return socket.getInputStream().read() >= 0;
    } catch (BindException e) {
      return abort("this machine lacks the loopback address " + from);
    } catch (SocketException reset) {
      return false;
    }
  }
}
