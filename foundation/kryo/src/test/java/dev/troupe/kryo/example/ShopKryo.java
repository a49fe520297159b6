package dev.troupe.kryo.example;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.kryo.KryoModule;
import dev.troupe.kryo.KryoTable;
import org.apache.pekko.actor.typed.ActorRef;

sealed interface Shop extends KryoMessage {
  record Buy(String item, int count, ActorRef<Sold> replyTo) implements Shop {}
}

record Sold(long price) implements KryoMessage {}

/** Code that the manual quotes, here for the compiler to check. */
public final class ShopKryo implements KryoModule {
  public int firstId() {
    return 1000;
  }

  public int lastId() {
    return 1099;
  }

  public void register(KryoTable table) {
    table.add(1000, Shop.Buy.class);
    table.add(1001, Sold.class);
  }
}
