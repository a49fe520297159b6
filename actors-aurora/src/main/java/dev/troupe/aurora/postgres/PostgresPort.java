package dev.troupe.aurora.postgres;

import dev.troupe.aurora.AuroraNode;
import dev.troupe.aurora.port.PortSettings;
import dev.troupe.cluster.ClusterNode;
import dev.troupe.net.port.ClientPort;
import dev.troupe.net.users.Users;
import java.io.IOException;
import org.apache.pekko.actor.ClassicActorSystemProvider;

/**
 * A port that speaks PostgreSQL's protocol and SQLite's dialect. A client that names the database
 * {@code replica} reads at a replica.
 */
public final class PostgresPort implements AutoCloseable {
  /** The cluster version from which new columns get the constraints of their types. */
  private static final int ONE_SPELLING = 7;

  private final PortState shared;
  private final ClientPort listener;

  /**
   * Starts the system's {@link AuroraNode} if need be, and listens as {@code troupe.aurora.clients}
   * says. The port closes with the system, or earlier by {@link #close}.
   *
   * @param port 0 for any free one
   * @throws com.typesafe.config.ConfigException if a setting is wrong; names its key
   */
  public static PostgresPort bind(ClassicActorSystemProvider system, int port) throws IOException {
    PortSettings settings = PortSettings.of(system.classicSystem().settings().config());
    ClusterNode node = ClusterNode.get(system);
    PostgresPort bound =
        new PostgresPort(
            PortState.of(
                AuroraNode.get(system).client(),
                Users.get(node.system()),
                settings,
                () -> node.clusterVersion() >= ONE_SPELLING),
            port);
    node.atStop(bound);
    return bound;
  }

  PostgresPort(PortState shared, int port) throws IOException {
    this.shared = shared;
    listener =
        new ClientPort("sql", shared.settings().access(), shared.users())
            .bind(
                port,
                (channel, admitted) ->
                    channel.pipeline().addLast(new Connection(channel, shared, admitted)));
  }

  /** The port that it listens at. */
  public int port() {
    return listener.port();
  }

  /** How many clients are connected. */
  public long connections() {
    return listener.connections();
  }

  /** The memory that their requests, statements and answers take. */
  public long bufferedBytes() {
    return shared.budget().bytes();
  }

  /** Ends all connections, and rolls their transactions back. */
  @Override
  public void close() {
    listener.close();
  }
}
