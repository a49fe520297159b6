package dev.troupe.aurora;

import dev.troupe.aurora.session.SqlClient;
import dev.troupe.aurora.session.SqlCounters;
import dev.troupe.aurora.session.SqlNode;
import dev.troupe.aurora.volume.Volume;
import dev.troupe.aurora.volume.VolumeAdmin;
import dev.troupe.aurora.volume.VolumeCounters;
import dev.troupe.aurora.volume.VolumeNode;
import dev.troupe.cluster.NodeExtensionId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.annotation.InternalApi;

/**
 * Aurora on one member of a Pekko cluster. The manager runs on the voter that leads the masters'
 * group, so every voter calls {@link #get} or {@link #standBy} at its start.
 */
public final class AuroraNode implements Extension {
  /** Its role in the cluster's directory, and the name of its folder. */
  public static final String ROLE = VolumeNode.ROLE;

  private static final NodeExtensionId<AuroraNode> ID = new NodeExtensionId<>(AuroraNode::new);

  private final VolumeNode volume;
  private final VolumeAdmin admin;
  private final SqlNode sql;
  private final List<String> actors = new ArrayList<>();

  private AuroraNode(ActorSystem<?> system) {
    volume = VolumeNode.start(system);
    admin = admin(system);
    actors.addAll(volume.actors());
    sql = SqlNode.start(system, volume.volume());
    actors.addAll(sql.actors());
  }

  /**
   * The one of this ActorSystem; the first call starts it.
   *
   * @throws com.typesafe.config.ConfigException if a setting is wrong; names its key
   */
  public static AuroraNode get(ClassicActorSystemProvider system) {
    return ID.of(system);
  }

  /**
   * Lets a voter that runs no database run the manager when its turn comes.
   *
   * @return the actors below {@code /system} that must never end
   */
  public static List<String> standBy(ClassicActorSystemProvider system) {
    return VolumeNode.standBy(system);
  }

  /** The database, for this process. */
  public Aurora client() {
    return sql.client();
  }

  /** Exports the database without a file, and blocks until that is done. */
  @InternalApi
  public void export(SqlClient.Target target) throws IOException {
    sql.client().export(target, (done, total) -> {});
  }

  /** What this node's engines have done, without a message. */
  @InternalApi
  public SqlCounters sqlCounters() {
    return sql.counters();
  }

  /** Shows the volume, and moves its segments. */
  public VolumeAdmin admin() {
    return admin;
  }

  /** The same on a member that runs no database. It includes {@link #standBy}. */
  public static VolumeAdmin admin(ClassicActorSystemProvider system) {
    return VolumeNode.admin(system);
  }

  /** Whether this node is the open writer, or a replica that hears one. */
  public boolean isReady() {
    return volume.isReady();
  }

  /** The node that has the manager, where known. */
  @InternalApi
  public Optional<String> managerNode() {
    return volume.managerNode();
  }

  /** The pages below the SQL. */
  @InternalApi
  public Volume volume() {
    return volume.volume();
  }

  /** What this node's part of the volume has done, without a message. */
  @InternalApi
  public VolumeCounters counters() {
    return volume.counters();
  }

  /** The actors below {@code /system} that must never end. */
  @InternalApi
  public List<String> actors() {
    return List.copyOf(actors);
  }
}
