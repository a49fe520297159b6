package dev.troupe.net;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.kryo.KryoCodec;
import dev.troupe.kryo.KryoFormatException;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.kryo.LinkConditions;
import dev.troupe.net.audit.Audit;
import dev.troupe.net.port.Loops;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.ReferenceCounted;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Scheduler;
import org.apache.pekko.annotation.InternalApi;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.concurrent.ExecutionContext;

/**
 * A {@link Network} over TCP connections of its own, one between two processes, for small messages
 * and for large ones. A process that listens nowhere is answered over the connection that it has
 * opened.
 */
public final class DataLane implements Network, AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(DataLane.class);
  private static final int HEAP_SHARE = 8;

  private final LaneLimits limits;
  private final long maxWaitingBytes; // for all processes together
  private final Optional<ConnectionTls> tls;
  private final FrameBuffers buffers = new FrameBuffers();
  private final LaneMessages messages;
  private final LaneReceivers receivers = new LaneReceivers();
  private final LaneMeter meter = new LaneMeter();
  private final Scheduler scheduler;
  private final ExecutionContext blocking;
  private final LaneSockets sockets;
  private final LanePeer self;
  private final LaneHello hello;
  private final Map<LanePeer, LaneLink> links = new ConcurrentHashMap<>();
  private final Cancellable sweep;
  private final Optional<LinkConditions> conditions;
  private final Audit audit;
  private volatile boolean closed;

  private DataLane(
      ActorSystem<?> system,
      LaneSettings settings,
      LaneLimits limits,
      Optional<ConnectionTls> tls,
      Loops loops,
      Class<? extends Channel> socket) {
    audit = Audit.get(system);
    this.limits = limits;
    maxWaitingBytes =
        Math.max(limits.maxWaitingBytes(), Runtime.getRuntime().maxMemory() / HEAP_SHARE);
    this.tls = tls;
    messages = new LaneMessages(KryoCodec.of(system), buffers, limits.maxMessageBytes());
    conditions = LinkConditions.of(system);

    scheduler = system.scheduler();
    blocking = system.dispatchers().lookup(DispatcherSelector.blocking());
    sockets =
        new LaneSockets(
            limits, tls, loops, socket, calling -> new LaneConnection(this, buffers, calling));
    self =
        settings
            .listen()
            .map(at -> new LanePeer(settings.name(), at.host(), sockets.bind(at)))
            .orElse(new LanePeer(settings.name(), "", 0));
    hello = new LaneHello(self, ThreadLocalRandom.current().nextLong());
    sweep =
        scheduler.scheduleWithFixedDelay(
            limits.connectWithin(), limits.connectWithin(), this::sweep, blocking);
    sockets.accept();
  }

  /**
   * Opens a lane, and listens if the settings say where.
   *
   * @param system whose actors are to be reached, and whose configuration has the limits
   * @throws IllegalStateException if the port is taken
   * @throws RuntimeException if the files for TLS cannot be used
   */
  public static DataLane open(ActorSystem<?> system, LaneSettings settings) {
    LaneLimits limits = LaneLimits.of(system.settings().config());
    Optional<ConnectionTls> tls =
        settings
            .tls()
            .map(files -> new LaneTls(system.classicSystem(), files, limits.connectWithin()));
    LinkConditions.of(system).ifPresent(test -> test.speaksAs(settings.name()));
    DataLane lane =
        new DataLane(
            system,
            settings,
            limits,
            tls,
            Loops.nio("troupe-net", limits.threads()),
            NioSocketChannel.class);
    if (lane.self.listens()) {
      lane.audit.findClientsBy(lane::remoteAddress);
    }
    return lane;
  }

  /**
   * Opens a lane that has the name and the TLS of the system's remoting, on the caller's threads.
   *
   * @param limits in the place of those in {@code troupe.net}
   * @param socket the kind of connection that these threads serve
   */
  @InternalApi
  public static DataLane besideRemoting(
      ActorSystem<?> system,
      LaneSettings.Listen at,
      Map<String, ?> limits,
      Loops loops,
      Class<? extends Channel> socket) {
    Config config =
        ConfigFactory.parseMap(limits)
            .atPath(LaneLimits.PATH)
            .withFallback(system.settings().config());
    Executor blocking = system.dispatchers().lookup(DispatcherSelector.blocking());
    return new DataLane(
        system,
        new LaneSettings(system.address().toString(), Optional.of(at)),
        LaneLimits.of(config),
        RemotingTls.of(system.classicSystem(), blocking, at),
        loops,
        socket);
  }

  /** Whether a message to that process would leave at once. */
  @InternalApi
  public boolean isConnected(Address process) {
    LaneLink link = links.get(LanePeer.of(process));
    return link != null && link.isUp();
  }

  /** Where others connect; 0 if they cannot. */
  public int port() {
    return self.port();
  }

  /** The address of an actor of this process, registered or not. */
  public Address address(String actor) {
    return self.actor(actor);
  }

  @Override
  public <M> Address register(String actor, Class<M> type, ActorRef<? super M> receiver) {
    receivers.register(actor, type, receiver);
    return address(actor);
  }

  @Override
  public void unregister(String actor) {
    receivers.unregister(actor);
  }

  @Override
  public void send(Address to, KryoMessage message) {
    if (to.node().equals(self.node())) {
      deliverOrCount(to.actor(), message);
      return;
    }
    sendFrame(to, () -> messages.encode(to.actor(), message));
  }

  @Override
  @InternalApi
  public void sendFromFile(Address to, Function<byte[], KryoMessage> message, FileBytes bytes) {
    if (tls.isPresent() || to.node().equals(self.node())) {
      Network.super.sendFromFile(to, message, bytes);
    } else if (!sendFrame(
        to, () -> messages.encode(to.actor(), message.apply(new byte[0]), bytes))) {
      bytes.close();
    }
  }

  @Override
  @InternalApi
  public boolean isOnThisMachine(Address process) {
    LaneLink link = links.get(LanePeer.of(process));
    return link != null && link.endsOnThisMachine();
  }

  @Override
  @InternalApi
  public boolean isCongested(Address process) {
    LaneLink link = links.get(LanePeer.of(process));
    return link != null && isFull(link);
  }

  private SocketAddress remoteAddress(Address process) {
    LaneLink link = links.get(LanePeer.of(process));
    return link == null ? null : link.remoteAddress();
  }

  Audit audit() {
    return audit;
  }

  private boolean isFull(LaneLink link) {
    return link.isFull() || meter.waitingBytes() >= maxWaitingBytes;
  }

  /** False if the message is dropped before it has a frame. */
  private boolean sendFrame(Address to, Supplier<ReferenceCounted> frame) {
    LaneLink link = link(LanePeer.of(to));
    if (link == null || isFull(link)) {
      meter.dropped();
      return false;
    }
    try {
      send(link, frame.get());
      return true;
    } catch (KryoFormatException e) {
      meter.dropped();
      LOG.error("{} does not send a message to {}: {}", name(), to, e.getMessage());
      return false;
    }
  }

  private void send(LaneLink first, ReferenceCounted frame) {
    LaneLink link = first;
    while (link != null && !link.send(frame)) {
      link = successor(link);
    }
    if (link == null) {
      frame.release();
      meter.dropped();
    }
  }

  /**
   * Hands a message that has come by another path to its receiver, with the same checks of its type
   * and its {@link Fenced} token.
   *
   * @return false if it is dropped; the lane does not count that
   */
  public boolean deliver(String actor, Object message) {
    return receivers.deliver(actor, message);
  }

  private void deliverOrCount(String actor, Object message) {
    if (!deliver(actor, message)) {
      meter.dropped();
    }
  }

  /** A message from another process; a frame without its length. */
  void receive(String sender, ByteBuf frame) {
    meter.in(Integer.BYTES + frame.readableBytes());
    String actor = LaneText.read(frame);
    try {
      Object message = messages.decode(frame);
      if (LOG.isTraceEnabled()) {
        LOG.trace("{} gets from {} for {}: {}", name(), sender, actor, message);
      }
      if (conditions.isEmpty()) {
        deliverOrCount(actor, message);
      } else {
        conditions.get().receive(sender, () -> deliverOrCount(actor, message));
      }
    } catch (KryoFormatException e) { // of another version, perhaps; the next one may be readable
      meter.dropped();
      LOG.warn("{} cannot read a message to {}: {}", name(), actor, e.getMessage());
    }
  }

  /** The way to a process; null if there are too many, or the lane is closed. */
  private LaneLink link(LanePeer peer) {
    LaneLink link = links.get(peer);
    if (link == null && !closed && links.size() < limits.maxConnections()) {
      link = links.computeIfAbsent(peer, to -> new LaneLink(this, to));
    }
    return link;
  }

  private LaneLink successor(LaneLink ended) {
    links.remove(ended.peer(), ended);
    return link(ended.peer());
  }

  private void sweep() {
    links.values().removeIf(LaneLink::endIfIdle);
  }

  /** Another process has called; null if there are too many. */
  LaneLink welcome(LaneHello caller, Channel channel) {
    LaneLink link = link(caller.peer());
    while (link != null && !link.up(channel, caller.run())) {
      link = successor(link);
    }
    return link;
  }

  /** Calls another process after a while. */
  void connect(LaneLink link, Duration pause) {
    try {
      scheduler.scheduleOnce(pause, () -> connect(link), blocking);
    } catch (IllegalStateException systemHasEnded) {
      link.close();
    }
  }

  private void connect(LaneLink link) {
    if (!closed) {
      sockets.connect(link);
    }
  }

  /** Whether there are more connections than may be. */
  boolean isCrowded() {
    return sockets.connected() > limits.maxConnections();
  }

  String name() {
    return self.node();
  }

  LaneHello hello() {
    return hello;
  }

  LaneLimits limits() {
    return limits;
  }

  LaneMeter meter() {
    return meter;
  }

  Optional<ConnectionTls> tls() {
    return tls;
  }

  /** What has happened so far; for metrics. */
  public LaneCounters counters() {
    return meter.counters(sockets.connected());
  }

  /** Closes all connections, and waits a moment for it. What no socket has taken yet is lost. */
  @Override
  public void close() {
    closed = true;
    sweep.cancel();
    sockets.close();
    links.values().forEach(LaneLink::close);
  }
}
