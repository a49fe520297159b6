package dev.troupe.aurora.hrana;

import dev.troupe.aurora.Aurora;
import dev.troupe.aurora.AuroraNode;
import dev.troupe.aurora.port.PortSettings;
import dev.troupe.cluster.ClusterNode;
import dev.troupe.net.port.BufferBudget;
import dev.troupe.net.port.ClientPort;
import dev.troupe.net.users.Users;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.HttpResponseEncoder;
import java.io.IOException;
import org.apache.pekko.actor.ClassicActorSystemProvider;

/**
 * A port that speaks libSQL's Hrana over HTTP. A client whose URL ends with {@code /replica/} reads
 * at a replica.
 */
public final class HranaPort implements AutoCloseable {
  private final BufferBudget budget;
  private final Streams streams;
  private final ClientPort listener;

  /**
   * Starts the system's {@link AuroraNode} if need be, and listens as {@code troupe.aurora.clients}
   * says. The port closes with the system, or earlier by {@link #close}.
   *
   * @param port 0 for any free one
   * @throws com.typesafe.config.ConfigException if a setting is wrong; names its key
   */
  public static HranaPort bind(ClassicActorSystemProvider system, int port) throws IOException {
    PortSettings settings = PortSettings.of(system.classicSystem().settings().config());
    HranaPort bound =
        new HranaPort(
            AuroraNode.get(system).client(),
            Users.get(ClusterNode.get(system).system()),
            settings,
            port);
    ClusterNode.get(system).atStop(bound);
    return bound;
  }

  HranaPort(Aurora aurora, Users users, PortSettings settings, int port) throws IOException {

    budget = new BufferBudget(PortSettings.SECTION, settings.maxBufferBytes());
    streams = new Streams(aurora, settings, budget);
    listener =
        ClientPort.open(
            "hrana",
            settings.access(),
            users,
            port,
            (channel, admitted) ->
                channel
                    .pipeline()
                    .addLast(
                        new HttpRequestDecoder(),
                        new HttpResponseEncoder(),
                        new Connection(channel, users, settings, streams, budget, admitted)));
  }

  /** The port that it listens at. */
  public int port() {
    return listener.port();
  }

  /** How many clients are connected. */
  public long connections() {
    return listener.connections();
  }

  /** The memory that their requests, stored statements and answers take. */
  public long bufferedBytes() {
    return budget.bytes();
  }

  /** Ends all connections and streams, and rolls their transactions back. */
  @Override
  public void close() {
    listener.close();
    streams.close();
  }
}
