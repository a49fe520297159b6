package dev.troupe.app.node.masters;

import dev.troupe.app.node.Masters;
import dev.troupe.cluster.ClusterNode;
import dev.troupe.net.Network;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.annotation.InternalApi;

/** The masters of a {@link ClusterNode}, as a {@code NodeService} is given them. */
@InternalApi
public record NodeMasters(ClusterNode node) implements Masters {
  @Override
  public List<String> host(String role, String actor, Function<Run, Behavior<?>> behavior) {
    return node.masters().host(role, actor, run -> behavior.apply(new OneRun(run)));
  }

  @Override
  public Optional<String> node(String role) {
    return node.masters().node(role);
  }

  @Override
  public void onChange(Runnable listener) {
    node.masters().onChange(listener);
  }

  private record OneRun(dev.troupe.cluster.Masters.Run run) implements Run {
    @Override
    public Network network() {
      return run.network();
    }

    @Override
    public void whenConfirmed(Runnable action) {
      run.whenConfirmed(action);
    }

    @Override
    public void atEnd(Runnable action) {
      run.atEnd(action);
    }
  }
}
