package dev.troupe.raft.lane;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.Identify;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.remote.RemoteActorRefProvider;
import org.apache.pekko.remote.artery.Association;
import org.apache.pekko.remote.artery.AssociationState;
import org.apache.pekko.remote.artery.tcp.ArteryTcpTransport;
import org.apache.pekko.stream.SharedKillSwitch;
import scala.jdk.javaapi.CollectionConverters;

/**
 * The TCP connections of Pekko's remoting from this node to others. Artery ends them by itself when
 * they were idle for minutes, and lets nobody else do so; this does what Artery does then, and the
 * next message opens a new one. Of what is under way system messages are sent again, others are
 * lost. Of the control stream only the socket ends: Artery quarantines the peer if the stream does.
 */
final class ArteryConnections implements RemotingWatch.Connections {

  private static final Association.StopSignal IDLE =
      Association.OutboundStreamStopIdleSignal$.MODULE$;

  /** What is sent to this actor of Pekko's stands behind no other message. */
  private static final String ANSWERS = "/system/remote-watcher";

  /** Every system has this guardian, and Artery gives it no priority. */
  private static final String ANSWERS_IN_TURN = "/system";

  private final ActorRefResolver resolver;
  private final ArteryTcpTransport transport;
  private final Function<Address, Reachability> detector;

  // Artery keeps these to itself.
  private final Field streams;
  private final Method setStopReason;

  private ArteryConnections(ActorSystem<?> system, ArteryTcpTransport transport)
      throws ReflectiveOperationException {
    this.resolver = ActorRefResolver.get(system);
    this.transport = transport;
    this.detector = Reachability.in(system);
    this.streams = Association.class.getDeclaredField("streamMatValues");
    this.setStopReason =
        Association.class.getDeclaredMethod(
            "setStopReason", int.class, Association.StopSignal.class);
    streams.setAccessible(true);
    setStopReason.setAccessible(true);
    checkMethods();
  }

  /** A missing method would else show only during an outage, as an error that ends the JVM. */
  private static void checkMethods() throws ReflectiveOperationException {
    check(ArteryTcpTransport.class, "association", Association.class, Address.class);
    check(Association.class, "associationState", AssociationState.class);
    check(Association.class, "isStreamActive", boolean.class, int.class);
    check(Association.class, "setControlIdleKillSwitch", void.class, SharedKillSwitch.class);
    check(Association.class, "ControlQueueIndex", int.class);
    check(AssociationState.class, "isQuarantined", boolean.class);
    check(AssociationState.class, "controlIdleKillSwitch", SharedKillSwitch.class);
    check(Association.OutboundStreamMatValues.class, "stopping", Association.StopSignal.class);
    check(Association.OutboundStreamMatValues.class, "streamKillSwitch", SharedKillSwitch.class);
  }

  private static void check(Class<?> owner, String name, Class<?> result, Class<?>... parameters)
      throws NoSuchMethodException {
    if (owner.getMethod(name, parameters).getReturnType() != result) {
      throw new NoSuchMethodException(owner.getName() + "." + name + " returns no " + result);
    }
  }

  /** Empty if the system speaks to no others, or not over TCP. */
  static Optional<ArteryConnections> of(ActorSystem<?> system) throws ReflectiveOperationException {
    return system.classicSystem().provider() instanceof RemoteActorRefProvider remoting
            && remoting.transport() instanceof ArteryTcpTransport tcp
        ? Optional.of(new ArteryConnections(system, tcp))
        : Optional.empty();
  }

  @Override
  public Reachability reachability(Address peer) {
    return detector.apply(peer);
  }

  @Override
  public boolean isOver(Address peer) {
    return transport.association(peer).associationState().isQuarantined();
  }

  @Override
  public void ask(Address peer, ActorRef<Object> replyTo) {
    identify(peer, ANSWERS, replyTo);
  }

  @Override
  public void askBehindMessages(Address peer, ActorRef<Object> replyTo) {
    identify(peer, ANSWERS_IN_TURN, replyTo);
  }

  private void identify(Address peer, String path, ActorRef<Object> replyTo) {
    Adapter.toClassic(resolver.resolveActorRef(peer + path))
        .tell(new Identify(peer), Adapter.toClassic(replyTo));
  }

  @Override
  public void end(Address peer) {
    Association link = transport.association(peer);
    SharedKillSwitch control = link.associationState().controlIdleKillSwitch();
    if (control != null) { // else it is not connected
      link.setControlIdleKillSwitch(null);
      control.abort((Throwable) IDLE);
    }
    try {
      endStreams(link);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot end the connections to " + peer, e);
    }
  }

  private void endStreams(Association link) throws ReflectiveOperationException {
    var all = (AtomicReference<?>) streams.get(link);
    Map<?, ?> byQueue = CollectionConverters.asJava((scala.collection.Map<?, ?>) all.get());
    for (Map.Entry<?, ?> entry : byQueue.entrySet()) {
      int queue = (Integer) entry.getKey();
      var stream = (Association.OutboundStreamMatValues) entry.getValue();
      boolean ends = stream.stopping() != null || stream.streamKillSwitch() == null;
      if (queue != Association.ControlQueueIndex() && link.isStreamActive(queue) && !ends) {
        setStopReason.invoke(link, queue, IDLE);
        stream.streamKillSwitch().abort((Throwable) IDLE);
      }
    }
  }
}
