package dev.troupe.gfs;

import dev.troupe.gfs.GfsMessage.Answer;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Requests and answers that are ready together travel in one message. Clients and masters of
 * fd3f04f6 cannot read those. So a client shows by its name that it can, and sends none before it
 * has got one.
 */
final class Bundles {
  /** How the name of a client begins that reads {@link GfsMessage.Answers}. */
  static final String CLIENT = "gfs-client2-";

  /** With two of the longest paths each, they fill half a megabyte. */
  private static final int MOST = 64;

  private Bundles() {}

  /** Whether a message may share a bundle. Listings are large enough by themselves. */
  static boolean takes(Address to, KryoMessage message) {
    boolean small =
        message instanceof GfsMessage.Done
            || message instanceof GfsMessage.Status
            || message instanceof GfsMessage.Leased
            || (message instanceof GfsMessage.ObjectFound found && found.chunks().size() <= 1)
            || (message instanceof GfsMessage.Places places && places.chunks().size() <= 1);
    return small && to.actor().startsWith(CLIENT);
  }

  static void ofAnswers(List<Answer> answers, Consumer<KryoMessage> send) {
    cut(answers, GfsMessage.Answers::new, send);
  }

  static void ofRequests(List<GfsMessage.MasterRequest> requests, Consumer<KryoMessage> send) {
    cut(requests, GfsMessage.Requests::new, send);
  }

  private static <M extends KryoMessage> void cut(
      List<M> all, Function<List<M>, KryoMessage> bundle, Consumer<KryoMessage> send) {
    for (int from = 0; from < all.size(); from += MOST) {
      List<M> some = all.subList(from, Math.min(all.size(), from + MOST));
      send.accept(some.size() == 1 ? some.get(0) : bundle.apply(List.copyOf(some)));
    }
  }
}
