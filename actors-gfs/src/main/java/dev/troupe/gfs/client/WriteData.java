package dev.troupe.gfs.client;

import dev.troupe.gfs.GfsClientWorld;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsMessage.Answer;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.protocol.DataId;
import dev.troupe.gfs.protocol.Lease;
import dev.troupe.net.Address;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The two steps of a mutation as the client sees them (§3.2): the data go along a chain of all
 * replicas, and when each has them the primary is told to write them.
 *
 * <p>Beyond the paper: a few bytes go to the primary first, with the request to write them right
 * behind, which saves a round through all replicas. A secondary holds an order until its data come.
 */
final class WriteData {

  /** The primary may have to wait for others; the request is repeated meanwhile. */
  private static final int WRITE_TIMES = 3;

  /** After a write has failed, so many pushes wait until all replicas confirm them. */
  static final int CAUTIOUS_PUSHES = 256;

  /**
   * Data that are on their way.
   *
   * @param confirmed whether all replicas have said that they have them
   * @param early see {@link GfsMessage.Write}
   */
  record Sent(DataId name, boolean confirmed, boolean early) {}

  private final GfsClientWorld world;
  private final Calls calls;
  private final Map<Long, Push> pushes = new LinkedHashMap<>();

  /** Chunkservers that have answered since data last got lost. */
  private final Set<Address> met = new HashSet<>();

  private int cautiousPushes;

  WriteData(GfsClientWorld world, Calls calls) {
    this.world = world;
    this.calls = calls;
  }

  /**
   * Sees to it that all replicas can answer: a client that takes no connections is answered over
   * those that it has opened, and data reach most of them by way of another one.
   *
   * @param then is run at once if they were asked before
   * @param onFailure gets null if one of them says nothing
   */
  void meet(Lease lease, Runnable then, Consumer<Refused> onFailure) {
    Address stranger =
        lease.replicas().stream().filter(server -> !met.contains(server)).findFirst().orElse(null);
    if (stranger == null) {
      then.run();
      return;
    }
    calls.ask(
        stranger,
        (self, id) -> new GfsMessage.Read(self, id, lease.handle(), lease.version(), 0, 0),
        1,
        answer -> {
          if (answer.isPresent()) {
            met.add(stranger);
            meet(lease, then, onFailure);
          } else {
            onFailure.accept(null);
          }
        });
  }

  /**
   * Brings data to all replicas.
   *
   * @param id a new number, or that of an earlier push of the same bytes which no write has named
   * @param ofPack whether they go into a pack
   * @param onPushed is told when the write may follow, which may be at once
   * @param onFailure gets why one of the replicas has no space for them; null if it says nothing
   */
  void push(
      long id,
      Lease lease,
      byte[] bytes,
      boolean ofPack,
      Consumer<Sent> onPushed,
      Consumer<Refused> onFailure) {
    DataId name = new DataId(calls.self().actor(), id);
    if (cautiousPushes == 0 && WriteRules.goesUnconfirmed(calls.self(), bytes.length, ofPack)) {
      send(WriteRules.primaryFirst(lease), null, name, bytes);
      onPushed.accept(new Sent(name, false, ofPack));
      return;
    }
    cautiousPushes = Math.max(0, cautiousPushes - 1);
    // Each chunk has another order, so that all chunkservers and their links share the load.
    int turn = Math.floorMod(lease.handle(), lease.replicas().size());
    List<Address> chain = Rules.nearestFirst(lease.replicas(), calls.self(), turn);
    pushes.put(id, new Push(name, chain.size(), new HashSet<>(), onPushed));
    if (world.network().isCongested(chain.get(0))) {
      String text = "too much data waits to be sent to " + chain.get(0).node();
      world.network().send(calls.self(), new Refused(id, Refusal.BUSY, text));
    } else {
      send(chain, calls.self(), name, bytes);
    }
    calls.await(
        id,
        world.settings().serverWait(),
        new Calls.Call() {
          @Override
          public void onAnswer(Answer answer) {
            pushes.remove(id);
            onFailure.accept((Refused) answer);
          }

          @Override
          public void onWaitOver() {
            pushes.remove(id);
            met.clear();
            onFailure.accept(null);
          }
        });
  }

  private void send(List<Address> chain, Address replyTo, DataId name, byte[] bytes) {
    List<Address> rest = List.copyOf(chain.subList(1, chain.size()));
    world
        .network()
        .send(chain.get(0), new GfsMessage.Push(replyTo, name, bytes, WritePart.sums(bytes), rest));
  }

  /** One of the replicas has the data. */
  void pushed(GfsMessage.Pushed message) {
    long id = message.data().number();
    Push push = pushes.get(id);
    if (push == null) {
      return;
    }
    push.having.add(message.server());
    if (push.having.size() == push.replicas) {
      pushes.remove(id);
      calls.forget(id);
      push.onPushed.accept(new Sent(push.name, true, false));
    }
  }

  /** Asks the primary to write what was pushed; see {@link GfsMessage.Write}. */
  void write(Lease lease, Sent data, long offset, Consumer<Optional<Answer>> onEnd) {
    calls.ask(
        lease.primary(),
        (self, id) ->
            new GfsMessage.Write(
                self, id, lease.handle(), lease.version(), data.name(), offset, data.early()),
        // Without a confirmation, silence may mean that the primary is gone.
        data.confirmed() ? WRITE_TIMES : 1,
        answer -> {
          if (answer.isEmpty()
              || (answer.get() instanceof Refused refused && refused.why() != Refusal.CHUNK_FULL)) {
            cautiousPushes = CAUTIOUS_PUSHES;
          }
          onEnd.accept(answer);
        });
  }

  private record Push(DataId name, int replicas, Set<String> having, Consumer<Sent> onPushed) {}
}
