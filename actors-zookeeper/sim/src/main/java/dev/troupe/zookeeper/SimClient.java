package dev.troupe.zookeeper;

import static dev.troupe.zookeeper.ZooKeeperWorld.MILLI;

import dev.troupe.zookeeper.protocol.Handshake;
import dev.troupe.zookeeper.protocol.Packet;
import dev.troupe.zookeeper.protocol.Reply;
import dev.troupe.zookeeper.protocol.Request;
import dev.troupe.zookeeper.protocol.Response;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * A client for the life of one session, which acts as ZooKeeper's own does. It pings after a third
 * of the timeout, gives up after two thirds of silence, and then goes to the next member with its
 * session, its last zxid and its watches. Its clock is right.
 */
final class SimClient {
  /** What an application learns besides its responses. */
  interface Listener {
    void onConnected();

    void onEvent(Response.Event event);

    /** No request that is under way will be answered. */
    void onDisconnected();
  }

  private static final int PING_XID = -2;
  private static final int SET_WATCHES_XID = -8;

  final String name;
  final long timeout;

  private final SimEnsemble ensemble;
  private final ZooKeeperWorld world;
  private final WatchJudge watches;
  private final ReplyJudge replies;
  private final Queue<Asked> unanswered = new ArrayDeque<>();

  /** Whether it sends its watches right behind the handshake, and not behind the answer. */
  private final boolean eager;

  private List<Packet> unsent = new ArrayList<>();
  private Listener listener;
  private SimLink link;
  private boolean connected;
  private boolean closing;
  private boolean ended;
  private long session;
  private byte[] password = new byte[Handshake.PASSWORD_BYTES];
  private long lastZxid;
  private int connections;
  private int nextMember;
  private int calls;
  private int answers;
  private long connectAt;
  private long lastSent;
  private long lastHeard;
  private long believedUntil;
  private long stillUntil;

  SimClient(SimEnsemble ensemble, String name) {
    this.ensemble = ensemble;
    this.world = ensemble.world;
    this.name = name;
    this.timeout = world.anyOf(List.of(1_500, 2_000, 3_000, 4_000)) * MILLI;
    this.eager = world.oneIn(3);
    this.nextMember = world.below(world.members.size());
    this.watches = new WatchJudge(world, ensemble.timeline, name);
    this.replies = new ReplyJudge(world, ensemble.timeline);
  }

  void listen(Listener application) {
    listener = application;
  }

  /** Looks at its clock. */
  void tick() {
    long now = world.now();
    if (ended || now < stillUntil) {
      return;
    }
    if (link == null) {
      if (now >= connectAt) {
        connect();
      }
    } else if (now - lastHeard >= (connected ? timeout * 2 / 3 : timeout / world.members.size())) {
      world.countIf(connected, Reached.SILENT_MEMBERS_GIVEN_UP);
      onBroken(link);
    } else if (connected && now - lastSent >= timeout / 3) {
      unsent.add(new Packet(PING_XID, new Request.Ping()));
      flush();
    }
  }

  private void connect() {
    String member = world.members.get(nextMember++ % world.members.size());
    Handshake handshake = new Handshake(lastZxid, (int) (timeout / MILLI), session, password);
    link = new SimLink(ensemble, this, ++connections, member, handshake);
    world.sim.trace(link + " connects");
    link.open();
    lastHeard = world.now();
    lastSent = world.now();
    watches
        .forNewConnection(lastZxid)
        .ifPresent(again -> enqueue(SET_WATCHES_XID, again, response -> {}));
    if (eager) {
      flush();
    }
  }

  /** Whether it takes requests. */
  boolean isReady() {
    return connected && !closing && world.now() >= stillUntil;
  }

  /** Queues a request for the next {@link #flush}. */
  void ask(Request request, Consumer<Response> then) {
    if (connected && !closing) {
      enqueue(++calls, request, then);
    }
  }

  void ask(Request request) {
    ask(request, response -> {});
  }

  private void enqueue(int xid, Request request, Consumer<Response> then) {
    Asked asked = new Asked(xid, request, ensemble.timeline.newest().zxid, then);
    world.sim.trace(link + " asks " + asked);
    unanswered.add(asked);
    unsent.add(new Packet(xid, request));
    if (request instanceof Request.Write) {
      link.unexecuted.add(asked);
    }
  }

  void flush() {
    if (!unsent.isEmpty()) {
      link.request(unsent);
      unsent = new ArrayList<>();
      lastSent = world.now();
    }
  }

  /** A reply arrives, which the member has decided to send at that time. */
  void onReply(SimLink from, Reply reply, long decided) {
    if (from != link) {
      return;
    }
    lastHeard = world.now();
    believedUntil = decided + timeout * 2 / 3;
    if (!connected) {
      onHandshake((Response.Connected) reply.response());
    } else if (reply.response() instanceof Response.Event event) {
      world.sim.trace(link + " hears " + event + " of zxid " + reply.zxid());
      watches.onEvent(event, reply.zxid());
      listener.onEvent(event);
    } else if (reply.xid() != PING_XID) {
      onAnswer(reply);
    }
    flush();
  }

  private void onHandshake(Response.Connected answer) {
    if (answer.isExpired()) {
      world.require(
          session != 0 && !ensemble.sessions.lives(session),
          "only a session that has ended is said to be expired",
          link::toString);
      world.count(Reached.CLIENTS_TOLD_OF_EXPIRY);
      end();
      return;
    }
    world.require(
        answer.session() == link.session && answer.timeoutMillis() * MILLI == timeout,
        "a handshake is answered with its session",
        link::toString);
    world.sim.trace(link + " is connected");
    session = answer.session();
    password = answer.password();
    connected = true;
    listener.onConnected();
  }

  private void onAnswer(Reply reply) {
    world.sim.trace(link + " has the reply to #" + reply.xid() + " of zxid " + reply.zxid());
    Asked asked = unanswered.poll();
    if (replies.judge(link, asked, reply, lastZxid, unanswered)) {
      watches.onReply(asked.request, reply);
      lastZxid = reply.zxid();
      answers += asked.xid > 0 ? 1 : 0;
      asked.then.accept(reply.response());
    }
  }

  void onBroken(SimLink broken) {
    if (broken != link) {
      return;
    }
    world.sim.trace(link + " is lost");
    link.leave();
    for (Asked lost : unanswered) {
      world.countIf(lost.request instanceof Request.Write, Reached.WRITES_WITHOUT_A_REPLY);
    }
    unanswered.clear();
    unsent.clear();
    link = null;
    connected = false;
    ended |= closing;
    connectAt = world.now() + world.between(0, 250);
    listener.onDisconnected();
  }

  /** Closes its session. */
  void close() {
    ask(new Request.CloseSession(), response -> end());
    closing = true;
    flush();
  }

  /** Ends as a killed process does, whose connection the system closes. */
  void end() {
    ended = true;
    if (link != null) {
      onBroken(link);
    }
  }

  void standStill(long nanos) {
    stillUntil = Math.max(stillUntil, world.now() + nanos);
    if (link != null) {
      link.holdReplies(nanos);
    }
  }

  /** Null between two connections. */
  SimLink link() {
    return link;
  }

  boolean hasEnded() {
    return ended;
  }

  /** When it would give up if its last reply had taken no time. */
  long believedUntil() {
    return believedUntil;
  }

  int calls() {
    return calls;
  }

  int answers() {
    return answers;
  }
}
