package dev.troupe.zookeeper;

import dev.troupe.net.NodeClock;
import dev.troupe.raft.Call;
import dev.troupe.raft.CallFailure;
import dev.troupe.raft.GroupClient;
import dev.troupe.raft.GroupSpec;
import dev.troupe.raft.Raft;
import dev.troupe.raft.StateMachine;
import dev.troupe.raft.lane.NodeLoop;
import dev.troupe.raft.version.ClusterVersion;
import dev.troupe.zookeeper.backup.Backup;
import dev.troupe.zookeeper.backup.Restoring;
import dev.troupe.zookeeper.machine.ZooKeeperMachine;
import dev.troupe.zookeeper.protocol.RestoreResult;
import dev.troupe.zookeeper.protocol.SessionInfo;
import dev.troupe.zookeeper.protocol.ZooKeeperEvent;
import dev.troupe.zookeeper.server.Feed;
import dev.troupe.zookeeper.server.ServerSetup;
import dev.troupe.zookeeper.server.ZooKeeperServer;
import dev.troupe.zookeeper.tree.ZnodeView;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.annotation.InternalApi;

/**
 * One member of the service in an ActorSystem: its part of the Raft group, and its server. A {@code
 * ZooKeeperPort} lets clients in.
 */
public final class ZooKeeperMember {
  /** The name of the Raft group. */
  public static final String GROUP = "zookeeper";

  /** The name of the server among the system's actors. */
  @InternalApi public static final String SERVER = "zookeeper-server";

  private static final int CATCH_UP_ROUNDS = 500;
  private static final long CATCH_UP_PAUSE_MILLIS = 10;

  private final ActorSystem<?> system;
  private final ServerSetup setup;
  private final NodeLoop loop;
  private final ActorRef<ZooKeeperServer.Command> server;

  private ZooKeeperMember(ActorSystem<?> system, ServerSetup setup) {
    this.system = system;
    this.setup = setup;
    this.loop = NodeLoop.named(system, "zookeeper");
    this.server =
        system.systemActorOf(
            Behaviors.supervise(ZooKeeperServer.create(setup))
                .onFailure(RuntimeException.class, SupervisorStrategy.restart()),
            SERVER,
            Props.empty().withDispatcherFromConfig("troupe.zookeeper.dispatcher"));
  }

  /**
   * Starts a member with the system's settings.
   *
   * @param members each member's name and the address of its ActorSystem, alike on all
   */
  public static ZooKeeperMember start(
      ActorSystem<?> system, String self, Map<String, String> members) {
    return start(
        system,
        self,
        ZooKeeperSettings.of(system.settings().config()),
        machine -> Raft.get(system).start(new GroupSpec(GROUP, self, members, machine)),
        () -> false);
  }

  /**
   * Starts a member whose group the caller starts, for example as one that joins.
   *
   * @param group starts the group with this state machine, which is not a quick one
   */
  static ZooKeeperMember start(
      ActorSystem<?> system,
      String self,
      ZooKeeperSettings settings,
      Function<Supplier<StateMachine>, GroupClient> group,
      BooleanSupplier lacksSpace) {
    int pieceBytes = settings.hasLongWrites() ? ZooKeeperSettings.ENTRY_BYTES : Integer.MAX_VALUE;
    Feed feed = new Feed();
    GroupClient client = group.apply(() -> new ZooKeeperMachine(feed.forNewMachine()));
    return new ZooKeeperMember(
        system,
        new ServerSetup(
            self,
            settings,
            client,
            feed,
            NodeClock.system(),
            new SecureRandom(),
            pieceBytes,
            lacksSpace));
  }

  @InternalApi
  public ZooKeeperSettings settings() {
    return setup.settings();
  }

  long treeBytes() {
    return setup.feed().newest().root().totals().heapBytes();
  }

  /** Whether this member has seen no session, and no write. */
  @InternalApi
  public boolean isUnused() {
    return !setup.feed().isUsed();
  }

  /** The actor that a port gives its connections to. */
  @InternalApi
  public ActorRef<ZooKeeperServer.Command> server() {
    return server;
  }

  /** The thread of that actor, which a port may share. */
  @InternalApi
  public NodeLoop loop() {
    return loop;
  }

  /** The ActorSystem that it runs on. */
  @InternalApi
  public ActorSystem<?> system() {
    return system;
  }

  /** How this member stands. It needs no leader. */
  @InternalApi
  public CompletionStage<ServerReport> report(ServerReport.Detail detail, Duration limit) {
    return AskPattern.ask(
        server, replyTo -> new ZooKeeperServer.Report(detail, replyTo), limit, system.scheduler());
  }

  /**
   * A znode of this member's newest tree, which may lag behind. It needs no leader.
   *
   * @param offset how many children to pass over; the call's time grows with it
   */
  @InternalApi
  public ZnodeView view(String path, int offset) {
    return ZnodeView.Shown.of(setup.feed().newest(), path, offset);
  }

  /** Sets the counts of packets and latencies to zero: the connections', or the server's own. */
  @InternalApi
  public void resetTraffic(boolean ofConnections) {
    server.tell(new ZooKeeperServer.ResetTraffic(ofConnections));
  }

  /** The sessions of the whole group. Fails with an IOException if the group does not answer. */
  @InternalApi
  public CompletionStage<List<SessionInfo>> sessions() {
    return ask(Call.Kind.READ, ZooKeeperMachine.SESSIONS_QUERY)
        .thenApply(bytes -> (List<?>) ZooKeeperKryo.CODEC.fromBytes(bytes))
        .thenApply(all -> all.stream().map(SessionInfo.class::cast).toList());
  }

  /**
   * Writes a backup of one moment, which has all writes that were answered before this call. Writes
   * go on meanwhile. The call blocks.
   *
   * @return the number of znodes
   */
  public long backup(OutputStream out) throws IOException {
    long committed =
        ByteBuffer.wrap(await(ask(Call.Kind.READ, ZooKeeperMachine.ZXID_QUERY))).getLong();
    // The leader answers the query, so this member may lack some entries for a moment.
    for (int asked = 0; setup.feed().newest().zxid() < committed; asked++) {
      if (asked == CATCH_UP_ROUNDS) {
        throw new IOException("member " + setup.member() + " is behind; ask another one");
      }
      pause();
    }
    return Backup.write(setup.feed().newest(), out);
  }

  /**
   * Adds the znodes of a backup to the tree: all, or none if one exists already. The call blocks.
   *
   * @return the number of znodes that were made
   * @throws IOException with the reason for a refusal; the outcome is unknown only if it says so
   */
  public long restore(InputStream in) throws IOException {
    // The backup's cluster went on giving out zxids, which locks took as fencing tokens. No group
    // writes once a microsecond, so the clock is ahead of them all, also after earlier restores.
    submit(new ByteArrayInputStream(Backup.empty(setup.clock().wallMillis() * 1_000)));
    return submit(in);
  }

  private long submit(InputStream in) throws IOException {
    long restore = setup.random().nextLong();
    for (int number = 0; ; number++) {
      byte[] piece = in.readNBytes(Restoring.PIECE_BYTES);
      boolean last = piece.length < Restoring.PIECE_BYTES;
      var next = new ZooKeeperEvent.Restored(restore, number, piece, last, settings().limits());
      boolean withRoot = last && ClusterVersion.get(system()).current() >= 7;
      byte[] event =
          ZooKeeperKryo.CODEC.toBytes(withRoot ? new ZooKeeperEvent.RestoredWithRoot(next) : next);
      RestoreResult result =
          (RestoreResult) ZooKeeperKryo.CODEC.fromBytes(await(ask(Call.Kind.WRITE, event)));
      if (!result.refusal().isEmpty()) {
        throw new IOException("nothing was restored: " + result.refusal());
      }
      if (last) {
        return result.znodes();
      }
    }
  }

  private CompletableFuture<byte[]> ask(Call.Kind kind, byte[] payload) {
    CompletableFuture<byte[]> answer = new CompletableFuture<>();
    setup
        .group()
        .submit(
            new Call(kind, payload) {
              @Override
              protected void onReply(byte[] reply) {
                answer.completeAsync(() -> reply); // off the thread of the node's members
              }

              @Override
              protected void onFailure(CallFailure why) {
                answer.completeExceptionally(new IOException("the group has not answered: " + why));
              }
            });
    return answer;
  }

  private static void pause() throws IOException {
    try {
      Thread.sleep(CATCH_UP_PAUSE_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    }
  }

  /** Every call of the group ends within its client's time limit. */
  private static byte[] await(CompletableFuture<byte[]> answer) throws IOException {
    try {
      return answer.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    } catch (ExecutionException e) {
      throw new IOException(e.getCause().getMessage(), e.getCause());
    }
  }
}
