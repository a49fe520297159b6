package dev.troupe.app.node;

import com.typesafe.config.Config;
import dev.troupe.app.spec.Pinning;
import dev.troupe.net.Network;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;

/**
 * Runs the participants of which a cluster has one: the master of GFS, the registry of jobs,
 * Petal's manager and the lock server. They follow the leader of the {@code MasterGroup}, or are
 * pinned to a node with its local journal.
 */
public interface Masters {

  /** By role, the setting that pins its participant. */
  Map<String, String> SETTINGS = Pinning.SETTINGS;

  /** What one run of a participant is given. */
  interface Run {
    /** Fences what the participant sends, and confirms the run before each request. */
    Network network();

    /**
     * Runs the action if no later run had begun at this call. For a participant on the plain lane,
     * which confirms only some requests. A run that never moves needs no confirmation.
     */
    default void whenConfirmed(Runnable action) {
      action.run();
    }

    /** Runs the action when this run is over. */
    void atEnd(Runnable action);
  }

  /**
   * Lets this node run a role's participant when its turn comes.
   *
   * @param actor the name under which it registers at the network
   * @return the actors below {@code /system} that must never end
   */
  List<String> host(String role, String actor, Function<Run, Behavior<?>> behavior);

  /** The node that has the role's participant now, where known. */
  Optional<String> node(String role);

  /** Calls back when that may have changed; the listener must not block. */
  default void onChange(Runnable listener) {}

  /** All are pinned if a setting names a node, or the folder was made with pinned ones. */
  static boolean arePinned(Config config, Path data) {
    return Pinning.isOn(config, data);
  }
}
