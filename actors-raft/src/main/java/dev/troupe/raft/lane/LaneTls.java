package dev.troupe.raft.lane;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLEngine;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.remote.artery.tcp.SSLEngineProvider;
import org.apache.pekko.remote.artery.tcp.SSLEngineProviderSetup;
import scala.Tuple2;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.OptionConverters;
import scala.reflect.ClassTag$;

/**
 * TLS for lanes, from the provider of engines that Pekko's remoting has: on a node of cluster-app
 * that is actors-net's {@code MutualTls}. So a lane has the same files and ciphers as Artery, and
 * takes exactly the peers that Artery takes.
 */
final class LaneTls {

  private static final String ARTERY = "pekko.remote.artery.";

  private final SSLEngineProvider engines;
  private final Executor handshakes;

  private LaneTls(SSLEngineProvider engines, Executor handshakes) {
    this.engines = engines;
    this.handshakes = handshakes;
  }

  /**
   * Empty if the system's remoting has no TLS.
   *
   * @param handshakes signs and checks certificates, which takes too long for the members' thread
   */
  static Optional<LaneTls> of(ActorSystem system, Executor handshakes) {
    return system.settings().config().getString(ARTERY + "transport").equals("tls-tcp")
        ? Optional.of(new LaneTls(provider(system), handshakes))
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

  /** Secures a new connection to this host and port. */
  void call(Channel channel, String host, int port) {
    channel
        .pipeline()
        .addFirst(new SslHandler(engines.createClientSSLEngine(host, port), handshakes));
  }

  /** Secures a new connection that has come in at this host and port. */
  void answer(Channel channel, String host, int port) {
    channel
        .pipeline()
        .addFirst(new SslHandler(engines.createServerSSLEngine(host, port), handshakes));
  }

  /**
   * Why the other side is not taken, if it is not. Some providers look at its certificate only
   * after the handshake, so ask this before you believe the first frame.
   *
   * @param host as the connection was secured with
   */
  Optional<Throwable> objection(Channel channel, String host) {
    SSLEngine engine = channel.pipeline().get(SslHandler.class).engine();
    return OptionConverters.toJava(
        engine.getUseClientMode()
            ? engines.verifyClientSession(host, engine.getSession())
            : engines.verifyServerSession(host, engine.getSession()));
  }
}
