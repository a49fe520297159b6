package dev.troupe.gfs.common;

import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsMessage.Answer;
import dev.troupe.gfs.protocol.ObjectMessage;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.annotation.InternalApi;

/**
 * Requests and answers that are ready together travel in one message. Clients and masters of
 * release 0.2 cannot read those. So a client shows by its name that it can, and sends none before
 * it has got one.
 */
@InternalApi
public final class Bundles {
  /** How the name of a client begins that reads {@link GfsMessage.Answers}. */
  public static final String CLIENT = "gfs-client2-";

  /** How the name of a client begins that also reads packed files. */
  public static final String PACK_CLIENT = CLIENT + "p";

  /** With two of the longest paths each, they fill half a megabyte. */
  private static final int MOST = 64;

  private Bundles() {}

  /** Whether a message may share a bundle. Listings are large enough by themselves. */
  public static boolean takes(Address to, KryoMessage message) {
    boolean small =
        message instanceof GfsMessage.Done
            || message instanceof GfsMessage.Status
            || message instanceof GfsMessage.Leased
            || (message instanceof ObjectMessage.ObjectFound found && found.chunks().size() <= 1)
            || (message instanceof GfsMessage.Places places && places.chunks().size() <= 1);
    return small && to.actor().startsWith(CLIENT);
  }

  public static void ofAnswers(List<Answer> answers, Consumer<KryoMessage> send) {
    cut(answers, GfsMessage.Answers::new, send);
  }

  public static void ofRequests(
      List<GfsMessage.MasterRequest> requests, Consumer<KryoMessage> send) {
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
