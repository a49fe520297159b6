package dev.troupe.raft.redis.sentinel;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.raft.redis.feed.Loop;
import dev.troupe.raft.redis.feed.Topics;
import dev.troupe.raft.redis.sentinel.Peers.Node;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's sentinel. It names as master the leader of the first group, so all sentinels agree. A
 * client asks just when its node has died, before any election. So a question is answered only once
 * the leader has given a heartbeat that is younger than the question. Any thread may call.
 */
public final class Sentinel {
  /** Closes connections of this node after their replies, so that their clients turn to another. */
  public interface Connections {
    void close(boolean atSentinelPort);
  }

  private record Heard(Node node, long tick) {}

  private record Question(long number, long tick, Consumer<Optional<SentinelView>> answer) {}

  private static final Logger LOG = LoggerFactory.getLogger(Sentinel.class);
  private static final long TICK_MILLIS = 100;
  private static final int POLL_TICKS = 10;

  /** Several elections long. Ticks stand still while this node does, so a pause downs nobody. */
  private static final int DOWN_TICKS = 50;

  static final long DOWN_MILLIS = DOWN_TICKS * TICK_MILLIS;

  private final String masterName;
  private final long timeoutTicks;
  private final Peers peers;
  private final Loop loop;
  private final Connections connections;
  private final Topics topics = new Topics();
  private final Map<String, Heard> heard = new TreeMap<>();
  private final ArrayDeque<Question> questions = new ArrayDeque<>();
  private Node master; // null until the first has answered
  private long ticks;
  private long masterTick;
  private long leaderTick;
  private long lastQuestion;
  private volatile boolean withoutMaster;
  private volatile boolean withoutLeader;
  private volatile boolean hasClients;
  private volatile boolean stopped;

  public Sentinel(
      String masterName, Duration requestTimeout, Peers peers, Loop loop, Connections connections) {
    this.masterName = masterName;
    // Until commands are about to fail, a time without a leader only delays them.
    this.timeoutTicks = requestTimeout.toMillis() / TICK_MILLIS - DOWN_TICKS;
    this.peers = peers;
    this.loop = loop;
    this.connections = connections;
  }

  public void start() {
    loop.execute(this::tick);
  }

  public void stop() {
    stopped = true;
  }

  public String masterName() {
    return masterName;
  }

  /** The subscribers of its events, which are apart from the store's channels. */
  public Topics topics() {
    return topics;
  }

  /**
   * True while no master has answered for long. It then takes no connections, since some clients
   * ask the next sentinel only if they cannot connect.
   */
  public boolean isWithoutMaster() {
    return withoutMaster;
  }

  /** True if this node has known no leader for longer than elections take. */
  public boolean isWithoutLeader() {
    return withoutLeader;
  }

  /** Some sentinel sends clients here. They ask again only when their connections end. */
  public void expectClients() {
    hasClients = true;
  }

  /** Tells how things stand once a master has answered; nothing if none does in time. */
  public void view(Consumer<Optional<SentinelView>> answer) {
    loop.execute(
        () -> {
          questions.add(new Question(++lastQuestion, ticks, answer));
          if (questions.size() == 1) {
            peers.leader().ifPresent(this::ask);
          }
        });
  }

  private void tick() {
    if (stopped) {
      return;
    }
    loop.after(TICK_MILLIS, this::tick);
    ticks++;
    Set<String> voters = peers.voters();
    Optional<String> leader = peers.leader();
    heard.keySet().retainAll(voters);
    boolean switches = leader.isPresent() && (master == null || !isLeader(master.name()));
    if (ticks % POLL_TICKS == 0 || switches) {
      voters.forEach(this::ask);
    } else if (!questions.isEmpty()) {
      leader.ifPresent(this::ask);
    }
    if (withoutLeader && leader.isPresent()) {
      masterTick = ticks; // the new leader gets its time to answer
      withoutMaster = false;
    }
    leaderTick = leader.isPresent() ? ticks : leaderTick;
    giveUpAfterSilence();
  }

  private void giveUpAfterSilence() {
    while (!questions.isEmpty() && isLongAgo(questions.element().tick())) {
      questions.remove().answer().accept(Optional.empty());
    }
    if (!withoutMaster && isLongAgo(masterTick)) {
      withoutMaster = true;
      LOG.info("The Sentinel port takes no clients until a leader of the store answers");
      connections.close(true);
    }
    withoutLeader = isLongAgo(leaderTick);
    if (withoutLeader && hasClients && ticks - leaderTick > timeoutTicks) {
      hasClients = false;
      LOG.warn("No leader is known: closing Redis clients, so that they ask the sentinels again");
      connections.close(false);
    }
  }

  private boolean isLongAgo(long tick) {
    return ticks - tick > DOWN_TICKS;
  }

  private boolean isLeader(String name) {
    return peers.leader().filter(name::equals).isPresent();
  }

  private void ask(String name) {
    long upTo = lastQuestion;
    boolean forClients = isLeader(name) && !(questions.isEmpty() && topics.isEmpty());
    peers.ask(name, forClients, node -> loop.execute(() -> onAnswer(node, upTo)));
  }

  private void onAnswer(Node node, long upTo) {
    heard.put(node.name(), new Heard(node, ticks));
    if (!isLeader(node.name())) {
      return;
    }
    if (master != null && !address(master).equals(address(node))) {
      String event = String.join(" ", masterName, address(master), address(node));
      topics.deliver("+switch-master".getBytes(UTF_8), event.getBytes(UTF_8));
    }
    master = node;
    masterTick = ticks;
    withoutMaster = false;
    int open = questions.size();
    while (!questions.isEmpty() && questions.element().number() <= upTo) {
      questions.remove().answer().accept(Optional.of(currentView()));
    }
    if (!questions.isEmpty() && questions.size() < open) {
      ask(node.name());
    }
  }

  private static String address(Node node) {
    return node.host() + " " + node.port();
  }

  private SentinelView currentView() {
    List<SentinelView.Other> others =
        heard.values().stream()
            .filter(it -> !it.node().name().equals(peers.self()) && it.node().sentinelPort() != 0)
            .map(it -> new SentinelView.Other(it.node(), (ticks - it.tick()) * TICK_MILLIS))
            .toList();
    return new SentinelView(masterName, peers.self(), master, others, peers.voters());
  }
}
