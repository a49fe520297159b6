package dev.troupe.raft.lane;

import dev.troupe.net.port.Loops;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.util.HashMap;
import java.util.Map;
import java.util.WeakHashMap;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.annotation.InternalApi;

/**
 * The one thread on which a node's members run and its {@link Lanes} read and write: what comes out
 * of a socket is handled, and what comes of it is written to sockets, without a change of threads.
 * A daemon, which lasts as long as the JVM or until nobody knows its actor system any more.
 */
@InternalApi
public final class NodeLoop {

  static final String OF_MEMBERS = "raft";
  private static final String THREAD = "troupe-";

  /** By the settings of actor systems, which dispatchers know before there is a system. */
  private static final Map<ActorSystem.Settings, Map<String, NodeLoop>> LOOPS = new WeakHashMap<>();

  private final boolean epoll = Epoll.isAvailable();
  private final EventLoop loop;

  private NodeLoop(String name) {
    EventLoopGroup group = EventLoops.create(THREAD + name, 1, epoll).group();
    loop = group.next();
  }

  /** The one of an actor system. */
  public static NodeLoop of(org.apache.pekko.actor.typed.ActorSystem<?> system) {
    return of(system.classicSystem().settings());
  }

  /**
   * A further one, for a service whose actor and sockets share a thread, and must not hold up the
   * members. Its dispatcher has the {@link NodeLoopConfigurator}, and this name as {@code loop}.
   */
  public static NodeLoop named(org.apache.pekko.actor.typed.ActorSystem<?> system, String name) {
    ActorSystem classic = system.classicSystem();
    classic.registerOnTermination(() -> end(classic.settings()));
    return of(classic.settings(), name);
  }

  static NodeLoop of(ActorSystem.Settings settings) {
    return of(settings, OF_MEMBERS);
  }

  static NodeLoop of(ActorSystem.Settings settings, String name) {
    synchronized (LOOPS) {
      return LOOPS
          .computeIfAbsent(settings, none -> new HashMap<>())
          .computeIfAbsent(name, NodeLoop::new);
    }
  }

  /** True if it is the thread of some node's members. Netty adds two numbers to its name. */
  static boolean isOfMembers(Thread thread) {
    return thread.getName().matches(THREAD + OF_MEMBERS + "-\\d+-\\d+");
  }

  /** The actor system has ended, and all its actors. */
  static void end(ActorSystem.Settings settings) {
    synchronized (LOOPS) {
      Map<String, NodeLoop> ended = LOOPS.remove(settings);
      if (ended != null) {
        ended.values().forEach(each -> each.loop.parent().shutdownGracefully());
      }
    }
  }

  /** Whatever takes long on it holds up all members of the node. */
  public EventLoop loop() {
    return loop;
  }

  Class<? extends Channel> channel() {
    return epoll ? EpollSocketChannel.class : NioSocketChannel.class;
  }

  /** What listens on it. */
  public Class<? extends ServerChannel> serverChannel() {
    return epoll ? EpollServerSocketChannel.class : NioServerSocketChannel.class;
  }

  /** For a port whose sockets share this thread, so that a request wakes no other. */
  public Loops loops() {
    return new Loops(loop(), loop(), serverChannel(), false);
  }
}
