package dev.troupe.app.local;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.app.node.NodeConfig;
import dev.troupe.app.node.settings.NodeSettings;

/** Prints the nodes whose default settings exceed this JVM's heap, which many of them follow. */
public final class BudgetProbe {
  private static final Config DEFAULTS =
      ConfigFactory.parseResources("troupe-pekko.conf")
          .withFallback(ConfigFactory.defaultReference())
          .resolve();

  private BudgetProbe() {}

  /** Each argument is {@code voter:} or {@code worker:}, and the added roles with commas. */
  public static void main(String[] nodes) {
    for (String node : nodes) {
      Config config = config(node.startsWith("voter:"), node.substring(node.indexOf(':') + 1));
      NodeSettings settings = NodeSettings.of(config);
      Config complete = NodeConfig.complete(config, settings);
      long missing = NodeConfig.heap(complete, settings).missing(complete);
      if (missing > 0) {
        System.out.println(node + " lacks " + ((missing >> 20) + 1) + " MiB");
      }
    }
  }

  private static Config config(boolean votes, String roles) {
    String others = votes ? "members.n1.host = 127.0.0.1" : "seeds = [\"127.0.0.2\"]";
    return ConfigFactory.parseString(
            "troupe.node { name = n1, data = /some/where, with = [%s], %s }"
                .formatted(roles, others))
        .withFallback(DEFAULTS);
  }
}
