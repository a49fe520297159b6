package dev.troupe.replicated.sim;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.kryo.KryoModule;
import dev.troupe.kryo.KryoTable;
import dev.troupe.replicated.protocol.Transport;
import dev.troupe.testkit.sim.SimNodeContext;
import java.util.HashSet;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;

/** The simulated network without its duplicates, which Pekko's remoting does not have. */
public final class SimTransports implements KryoModule {
  private static final int ID = 9000;

  record Numbered(int number, KryoMessage message) implements KryoMessage {}

  private final Set<Integer> arrived = new HashSet<>();
  private int sent;

  Transport of(SimNodeContext world) {
    return new Transport() {
      @Override
      public String address() {
        return world.nodeName();
      }

      @Override
      public void send(String address, String actor, KryoMessage message) {
        world.network().send(address, actor, new Numbered(sent++, message));
      }

      @Override
      public void register(String name, ActorRef<?> actor) {
        world
            .network()
            .register(
                name,
                message -> {
                  if (message instanceof Numbered next && arrived.add(next.number())) {
                    actor.unsafeUpcast().tell(next.message());
                  }
                });
      }
    };
  }

  @Override
  public int firstId() {
    return ID;
  }

  @Override
  public int lastId() {
    return ID;
  }

  @Override
  public void register(KryoTable table) {
    table.add(ID, Numbered.class);
  }
}
