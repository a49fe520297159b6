package dev.troupe.kryo;

import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.setup.Setup;
import org.apache.pekko.annotation.InternalApi;

/**
 * Lets the test kit cut and delay connections beside Pekko's remoting. Only the ActorSystems of its
 * real nodes have this setup. It stands here because the lanes and the kit share no other module.
 */
@InternalApi
public final class LinkConditions extends Setup {
  private final Consumer<String> names;
  private final BiConsumer<String, Runnable> deliveries;

  /** With what carries out {@link #speaksAs} and {@link #receive}. */
  public LinkConditions(Consumer<String> names, BiConsumer<String, Runnable> deliveries) {
    this.names = names;
    this.deliveries = deliveries;
  }

  /** Empty outside tests. */
  public static Optional<LinkConditions> of(ClassicActorSystemProvider system) {
    return system.classicSystem().settings().setup().get(LinkConditions.class);
  }

  /** A lane of this node calls itself so. The address of the node's ActorSystem needs no call. */
  public void speaksAs(String name) {
    names.accept(name);
  }

  /**
   * A message has come from the process of that name. The delivery runs at once, later on another
   * thread, or never; those of one sender keep their order.
   */
  public void receive(String sender, Runnable delivery) {
    deliveries.accept(sender, delivery);
  }
}
