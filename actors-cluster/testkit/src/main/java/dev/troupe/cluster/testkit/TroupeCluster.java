package dev.troupe.cluster.testkit;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.cluster.ClusterNode;
import dev.troupe.testkit.real.RealCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Real members of a Pekko cluster in the test's JVM, with the systems that the test names. As a
 * field with {@code @RegisterExtension} it is new for each test; as a static one, for each class.
 * Call it from one thread.
 *
 * <p>The voters are n1, n2 and so on, and the nodes without a vote w1, w2 and so on. All faults
 * reach Pekko's remoting, the data lane and Raft's lane alike, and outlast restarts.
 */
public final class TroupeCluster
    implements BeforeAllCallback,
        BeforeEachCallback,
        AfterEachCallback,
        AfterAllCallback,
        AutoCloseable {
  private final List<String> voters;
  private final List<Consumer<ActorSystem<?>>> systems = new ArrayList<>();
  private List<String> workers = List.of();
  private Config config = ConfigFactory.empty();
  private Function<String, Config> configOfNode = name -> ConfigFactory.empty();
  private Optional<AppVersion> firstVersion = Optional.empty();
  private RunningNodes running;
  private ExtensionContext startedBy;

  private TroupeCluster(int voters) {
    this.voters = numbered("n", voters, 1);
  }

  /** So many nodes that vote; three bear the loss of one. */
  public static TroupeCluster ofVoters(int count) {
    return new TroupeCluster(count);
  }

  private static List<String> numbered(String prefix, int count, int least) {
    if (count < least) {
      throw new IllegalArgumentException("at least " + least + " nodes, not " + count);
    }
    return IntStream.rangeClosed(1, count).mapToObj(number -> prefix + number).toList();
  }

  /** So many further nodes, without a vote. */
  public TroupeCluster workers(int count) {
    workers = numbered("w", count, 0);
    return this;
  }

  /** Called on each node at each of its starts, such as {@code GfsNode::get}. */
  public TroupeCluster with(Consumer<ActorSystem<?>> system) {
    systems.add(system);
    return this;
  }

  /**
   * All nodes begin with this version's classes, and start it after all that {@link #with} names.
   */
  public TroupeCluster version(AppVersion first) {
    firstVersion = Optional.of(first);
    return this;
  }

  /** Settings of all nodes, in front of {@code application.conf} and of earlier calls. */
  public TroupeCluster config(String hocon) {
    config = ConfigFactory.parseString(hocon).withFallback(config);
    return this;
  }

  /** Settings of single nodes, by name, in front of those of all. */
  public TroupeCluster configOfNode(Function<String, String> hocon) {
    configOfNode = hocon.andThen(ConfigFactory::parseString);
    return this;
  }

  /** Starts all nodes in a temporary folder and waits until they have met. JUnit calls it. */
  public TroupeCluster start() {
    if (running != null) {
      throw new IllegalStateException("the cluster runs already");
    }
    running = new RunningNodes(voters, names(), systems, config, configOfNode);
    firstVersion.ifPresent(first -> names().forEach(node -> running.deploy(node, first)));
    try {
      running.startAll();
    } catch (RuntimeException | AssertionError e) {
      close();
      throw e;
    }
    return this;
  }

  /** Ends all nodes and deletes their folders. JUnit calls it. */
  @Override
  public void close() {
    RunningNodes ending = running;
    running = null;
    if (ending != null) {
      ending.close();
    }
  }

  /** The voters, then the others. */
  public List<String> names() {
    return Stream.concat(voters.stream(), workers.stream()).toList();
  }

  /**
   * A system on one node, with its client and ports: {@code on("w1", GfsNode::get)}. It ends with
   * that node, so take clients from one that the test spares.
   */
  public <T> T on(String node, Function<ActorSystem<?>, T> system) {
    return system.apply(system(node));
  }

  /** A running node's ActorSystem. */
  public ActorSystem<?> system(String node) {
    return real().node(node).system();
  }

  /**
   * The voter that runs the masters; waits until a majority of the voters agrees on one that runs
   * and is not cut off from them.
   *
   * @see ClusterNode#masters
   */
  public String mastersNode() {
    return nodes().mastersNode();
  }

  /** Leaves the cluster in order, by Pekko's coordinated shutdown. */
  public void stop(String node) {
    nodes().stop(node);
  }

  /** Ends without a word: nothing that it sends from now on arrives. */
  public void crash(String node) {
    nodes().crash(node);
  }

  /**
   * Starts a node again, with its folder and ports; one that runs is crashed first. Without cuts it
   * returns when the nodes have met.
   */
  public void restart(String node) {
    nodes().restart(node);
  }

  /**
   * As {@link #restart(String)}, with another version of the application: from now on the node runs
   * this in place of all that {@link #with} has named. For an orderly deployment, {@link #stop} the
   * node first. {@link #configOfNode} is asked again, so it can give the new version's settings.
   */
  public void restart(String node, Consumer<ActorSystem<?>> version) {
    nodes().deploy(node, version);
    restart(node);
  }

  /** Stops a node in order, and starts it with another version's classes. */
  public void deploy(String node, AppVersion version) {
    nodes().deploy(node, version);
    stop(node);
    restart(node);
  }

  /** Deploys a version on all nodes, one after the other. */
  public void deploy(AppVersion version) {
    names().forEach(node -> deploy(node, version));
  }

  /**
   * The object of the start class that runs on a node. The type must be one that the version does
   * not bring itself, such as an interface of the test or of the JDK.
   */
  public <T> T application(String node, Class<T> type) {
    return type.cast(nodes().application(node));
  }

  /** Nothing gets from one node to the other; the other direction is not touched. */
  public void cutOneWay(String from, String to) {
    nodes().cut(from, to);
  }

  /** Nothing passes between the two. */
  public void cut(String a, String b) {
    cutOneWay(a, b);
    cutOneWay(b, a);
  }

  /** Cuts a node off from all others. */
  public void isolate(String node) {
    names().stream().filter(other -> !other.equals(node)).forEach(other -> cut(node, other));
  }

  /**
   * Holds back each message from one node to the other for a time drawn between the two.
   *
   * @throws IllegalStateException with more than seven nodes
   */
  public void delay(String from, String to, Duration min, Duration max) {
    nodes().relayed().delay(from, to, min, max);
  }

  /** Loses each message from one node to the other with this probability; limits as for delays. */
  public void drop(String from, String to, double probability) {
    nodes().relayed().drop(from, to, probability);
  }

  /** Ends all cuts, delays and losses. */
  public void heal() {
    nodes().heal();
  }

  /** The nodes below, for their folders and their views of the cluster. */
  public RealCluster real() {
    return nodes().real();
  }

  private RunningNodes nodes() {
    if (running == null) {
      throw new IllegalStateException(
          "the cluster does not run: give its field @RegisterExtension, or call start()");
    }
    return running;
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    beforeEach(context);
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    if (running == null) {
      startedBy = context;
      start();
    }
  }

  @Override
  public void afterEach(ExtensionContext context) {
    if (context.equals(startedBy)) {
      close();
    }
  }

  @Override
  public void afterAll(ExtensionContext context) {
    afterEach(context);
  }
}
