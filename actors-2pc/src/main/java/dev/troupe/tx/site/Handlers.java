package dev.troupe.tx.site;

import dev.troupe.tx.protocol.TxMessage;
import dev.troupe.tx.protocol.TxMessage.Request;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** Lists the messages that a site accepts, each with its handler. */
public final class Handlers {
  private final Map<Class<?>, Consumer<TxMessage>> byType = new HashMap<>();
  private final Consumer<Request> refuse;

  /** {@code refuse} answers a request that is not listed. Other such messages are dropped. */
  public Handlers(Consumer<Request> refuse) {
    this.refuse = refuse;
  }

  public <M extends TxMessage> Handlers on(Class<M> type, Consumer<M> handler) {
    byType.put(type, message -> handler.accept(type.cast(message)));
    return this;
  }

  public void handle(TxMessage message) {
    Consumer<TxMessage> handler = byType.get(message.getClass());
    if (handler != null) {
      handler.accept(message);
    } else if (message instanceof Request request) {
      refuse.accept(request);
    }
  }
}
