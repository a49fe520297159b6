package dev.troupe.app.node.masters;

import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.app.spec.Pinning;
import dev.troupe.cluster.Masters;
import dev.troupe.net.Network;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;

/** Each participant stays on one node, whose own journal has its state. */
public final class PinnedMasters implements Masters, Masters.Run {

  private final ActorSystem<?> system;
  private final String self;
  private final Network network;
  private final Map<String, String> homes = new HashMap<>();

  public PinnedMasters(ActorSystem<?> system, NodeSettings settings, Network network) {

    this.system = system;
    this.self = settings.name();
    this.network = network;
    Pinning.SETTINGS.forEach(
        (role, key) -> {
          if (settings.roles().contains(role)) {
            homes.put(role, settings.keepHome(role, system.settings().config(), key));
          }
        });
  }

  @Override
  public List<String> host(String role, String actor, Function<Run, Behavior<?>> behavior) {
    if (!self.equals(homes.get(role))) {
      return List.of();
    }
    system.systemActorOf(behavior.apply(this), actor, Props.empty());
    return List.of(actor);
  }

  @Override
  public Optional<String> node(String role) {
    return Optional.ofNullable(homes.get(role));
  }

  @Override
  public void onChange(Runnable listener) {}

  /** A run that never moves needs no confirmation. */
  @Override
  public void whenConfirmed(Runnable action) {
    action.run();
  }

  @Override
  public Network network() {
    return network;
  }

  @Override
  public void atEnd(Runnable action) {
    system.classicSystem().registerOnTermination(action);
  }
}
