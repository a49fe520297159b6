package dev.troupe.net;

import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLSession;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.remote.artery.tcp.SSLEngineProvider;
import org.apache.pekko.remote.artery.tcp.SSLEngineProviderSetup;
import scala.Tuple2;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.OptionConverters;
import scala.reflect.ClassTag$;

/**
 * TLS from the provider of engines that Pekko's remoting has. So a lane takes exactly the peers
 * that Artery takes.
 */
final class RemotingTls implements ConnectionTls {

  private static final String ARTERY = "pekko.remote.artery.";

  private final SSLEngineProvider engines;
  private final Executor handshakes;
  private final LaneSettings.Listen self;

  private RemotingTls(SSLEngineProvider engines, Executor handshakes, LaneSettings.Listen self) {
    this.engines = engines;
    this.handshakes = handshakes;
    this.self = self;
  }

  /**
   * Empty if the system's remoting has no TLS.
   *
   * @param handshakes signs and checks certificates, which takes too long for a socket's thread
   */
  static Optional<ConnectionTls> of(
      ActorSystem system, Executor handshakes, LaneSettings.Listen self) {
    return system.settings().config().getString(ARTERY + "transport").equals("tls-tcp")
        ? Optional.of(new RemotingTls(provider(system), handshakes, self))
        : Optional.empty();
  }

  /** Artery keeps its own instance to itself; this makes another as Artery does. */
  private static SSLEngineProvider provider(ActorSystem system) {
    return system
        .settings()
        .setup()
        .get(SSLEngineProviderSetup.class)
        .map(setup -> setup.sslEngineProvider().apply((ExtendedActorSystem) system))
        .orElseGet(() -> configured((ExtendedActorSystem) system));
  }

  private static SSLEngineProvider configured(ExtendedActorSystem system) {
    String name = system.settings().config().getString(ARTERY + "ssl.ssl-engine-provider");
    return system
        .dynamicAccess()
        .createInstanceFor(
            name,
            CollectionConverters.asScala(
                    List.of(new Tuple2<Class<?>, Object>(ActorSystem.class, system)))
                .toList(),
            ClassTag$.MODULE$.<SSLEngineProvider>apply(SSLEngineProvider.class))
        .get();
  }

  @Override
  public SslHandler calling(LanePeer peer, ByteBufAllocator buffers) {
    return new SslHandler(engines.createClientSSLEngine(peer.host(), peer.port()), handshakes);
  }

  @Override
  public SslHandler answering(InetAddress peer, ByteBufAllocator buffers) {
    return new SslHandler(engines.createServerSSLEngine(self.bindHost(), self.port()), handshakes);
  }

  /** Some providers look at the certificate only after the handshake. */
  @Override
  public Optional<Throwable> objection(Channel channel, Optional<LanePeer> called) {
    SSLSession session = channel.pipeline().get(SslHandler.class).engine().getSession();
    return OptionConverters.toJava(
        called.isPresent()
            ? engines.verifyClientSession(called.get().host(), session)
            : engines.verifyServerSession(self.bindHost(), session));
  }
}
