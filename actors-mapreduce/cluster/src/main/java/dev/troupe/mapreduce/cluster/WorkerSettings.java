package dev.troupe.mapreduce.cluster;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import dev.troupe.cluster.ClusterNode;
import dev.troupe.mapreduce.MapReduceSettings;
import java.util.Optional;
import org.apache.pekko.actor.AddressFromURIString;
import org.apache.pekko.annotation.InternalApi;

/**
 * What a member's worker runs; {@code reference.conf} explains {@code troupe.cluster.mapreduce}.
 *
 * @param slots how many attempts it runs at once
 * @param jarJobs whether it runs jobs that bring a jar
 */
@InternalApi
public record WorkerSettings(int slots, ClassPathJobs classPathJobs, boolean jarJobs) {
  static final String SECTION = "troupe.cluster.mapreduce.";
  static final String CLASS_PATH_JOBS = SECTION + "class-path-jobs";

  /** Where the tasks of a job without a jar run. */
  public enum ClassPathJobs {
    /** In a child JVM with the application's class path. */
    CHILD_JVM,
    /** On threads of the member's JVM. */
    OWN_JVM,
    /** In a child JVM with Troupe's own jobs alone. */
    BUILT_IN
  }

  /** Empty on a member without a worker. */
  static Optional<WorkerSettings> of(ClusterNode node) {
    Config config = node.system().settings().config();
    if (!config.getBoolean(SECTION + "worker")) {
      return Optional.empty();
    }
    int slots = MapReduceSettings.of(config).slots();
    return Optional.of(
        new WorkerSettings(
            slots > 0 ? slots : shareOfProcessors(node),
            classPathJobs(config.getString(CLASS_PATH_JOBS)),
            config.getBoolean(SECTION + "jar-jobs")));
  }

  /** Of the nodes on its machine, a member that starts knows only the voters. */
  private static int shareOfProcessors(ClusterNode node) {
    long neighbours =
        node.settings().voters().values().stream()
            .map(voter -> AddressFromURIString.parse(voter).getHost())
            .filter(node.system().address().getHost()::equals)
            .count();
    return (int) Math.max(1, Runtime.getRuntime().availableProcessors() / Math.max(1, neighbours));
  }

  private static ClassPathJobs classPathJobs(String given) {
    return switch (given) {
      case "child-jvm" -> ClassPathJobs.CHILD_JVM;
      case "own-jvm" -> ClassPathJobs.OWN_JVM;
      case "built-in" -> ClassPathJobs.BUILT_IN;
      default ->
          throw new ConfigException.BadValue(
              CLASS_PATH_JOBS, "must be child-jvm, own-jvm or built-in, but is " + given);
    };
  }
}
