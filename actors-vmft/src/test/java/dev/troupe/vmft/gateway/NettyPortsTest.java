package dev.troupe.vmft.gateway;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.troupe.vmft.GuestSpec;
import dev.troupe.vmft.GuestStatus.Endpoint;
import dev.troupe.vmft.VmSettings;
import dev.troupe.vmft.protocol.GatewayInput;
import dev.troupe.vmft.protocol.Packet;
import dev.troupe.vmft.protocol.Packet.Kind;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A guest closes a connection while the kernel has no room for its last bytes. */
class NettyPortsTest {
  private static final int BYTES = 32 << 20;

  private final BlockingQueue<GatewayInput> told = new LinkedBlockingQueue<>();
  private NettyPorts ports;
  private Socket client;

  private void writeAndClose(String linger) throws Exception {
    var config = ConfigFactory.parseString("troupe.vm.gateway.linger = " + linger);
    ports = new NettyPorts(VmSettings.of(ConfigFactory.load(config)), "n1", "");
    ports.open(GuestSpec.of("guest", 0), told::add);
    Endpoint gateway = ((Gateway.Listening) told.poll(60, SECONDS)).endpoint();
    client = new Socket(gateway.host(), gateway.port());
    client.setSoTimeout(60_000);
    Ports.Socket socket = ((Gateway.Accepted) told.poll(60, SECONDS)).socket();
    socket.deliver(Packet.data(1, new byte[BYTES]));
    socket.deliver(Packet.of(Kind.CLOSE, 1));
  }

  @AfterEach
  void close() throws IOException {
    ports.close();
    client.close();
  }

  @Test
  void aClientThatReadsInTimeGetsAll() throws Exception {
    writeAndClose("10m");
    assertThat(readAll()).isEqualTo(BYTES);
  }

  @Test
  void aClientThatReadsTooLateGetsAnError() throws Exception {
    writeAndClose("1ms");
    assertThat(told.poll(60, SECONDS)).isInstanceOf(Gateway.FromClient.class);
    assertThatThrownBy(this::readAll).isInstanceOf(SocketException.class);
  }

  @Test
  void aClientWhoseGatewayEndsGetsAnError() throws Exception {
    writeAndClose("10m");
    ports.close();
    assertThatThrownBy(this::readAll).isInstanceOf(SocketException.class);
  }

  private long readAll() throws IOException {
    return client.getInputStream().transferTo(OutputStream.nullOutputStream());
  }
}
