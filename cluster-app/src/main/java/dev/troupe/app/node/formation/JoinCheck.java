package dev.troupe.app.node.formation;

import com.typesafe.config.Config;
import dev.troupe.raft.version.ClusterVersion;
import java.util.List;
import org.apache.pekko.cluster.ConfigValidation;
import org.apache.pekko.cluster.Invalid;
import org.apache.pekko.cluster.JoinConfigCompatChecker;
import org.apache.pekko.cluster.Valid$;
import scala.collection.immutable.Seq;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Keeps programs without a cluster version out of one Pekko cluster with this node. Pekko sends the
 * settings that a joining node's checks name, and the other nodes' checks demand this one.
 */
public final class JoinCheck extends JoinConfigCompatChecker {
  @Override
  public Seq<String> requiredKeys() {
    return seq(ClusterVersion.HOLD);
  }

  @Override
  public ConfigValidation check(Config other, Config own) {
    return other.hasPath(ClusterVersion.HOLD)
        ? Valid$.MODULE$
        : new Invalid(
            seq("one of the two nodes runs an older Troupe, and " + ClusterVersion.TOO_FAR_BEHIND));
  }

  private static Seq<String> seq(String one) {
    return CollectionConverters.asScala(List.of(one)).toList();
  }
}
