package dev.troupe.app.node.formation;

import com.typesafe.config.Config;
import dev.troupe.raft.version.ClusterVersion;
import java.util.List;
import org.apache.pekko.annotation.InternalApi;
import org.apache.pekko.cluster.ConfigValidation;
import org.apache.pekko.cluster.Invalid;
import org.apache.pekko.cluster.JoinConfigCompatChecker;
import org.apache.pekko.cluster.Valid$;
import scala.collection.immutable.Seq;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Keeps a node of 0.5 out of Pekko's cluster once the cluster version has left it behind. Such a
 * node does not send the setting that this check asks for.
 */
@InternalApi
public final class JoinCheck extends JoinConfigCompatChecker {
  @Override
  public Seq<String> requiredKeys() {
    return seq(ClusterVersion.HOLD);
  }

  /** Pekko gives a check no ActorSystem, so it asks the node's folder. */
  @Override
  public ConfigValidation check(Config other, Config own) {
    return other.hasPath(ClusterVersion.HOLD)
            || ClusterVersion.floorOf(own) < ClusterVersion.OF_PROGRAM
        ? Valid$.MODULE$
        : new Invalid(seq(Admission.TOO_OLD));
  }

  private static Seq<String> seq(String one) {
    return CollectionConverters.asScala(List.of(one)).toList();
  }
}
