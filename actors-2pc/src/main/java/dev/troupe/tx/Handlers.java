package dev.troupe.tx;

import dev.troupe.tx.TxMessage.Request;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** Lists the messages that a site accepts, each with its handler. */
final class Handlers {
  private final Map<Class<?>, Consumer<TxMessage>> byType = new HashMap<>();
  private final Consumer<Request> refuse;

  /** {@code refuse} answers a request that is not listed. Other such messages are dropped. */
  Handlers(Consumer<Request> refuse) {
    this.refuse = refuse;
  }

  <M extends TxMessage> Handlers on(Class<M> type, Consumer<M> handler) {
    byType.put(type, message -> handler.accept(type.cast(message)));
    return this;
  }

  void handle(TxMessage message) {
    Consumer<TxMessage> handler = byType.get(message.getClass());
    if (handler != null) {
      handler.accept(message);
    } else if (message instanceof Request request) {
      refuse.accept(request);
    }
  }
}
