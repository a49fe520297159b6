package dev.troupe.frangipani.petal;

import dev.troupe.frangipani.petal.PetalMessage.Access;
import dev.troupe.frangipani.petal.PetalMessage.GetMap;
import dev.troupe.frangipani.petal.PetalMessage.Outcome;
import dev.troupe.frangipani.petal.PetalMessage.Read;
import dev.troupe.frangipani.petal.PetalMessage.Reply;
import dev.troupe.frangipani.petal.PetalMessage.Request;
import dev.troupe.frangipani.petal.PetalMessage.Scan;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.NodeWorld;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.pekko.annotation.InternalApi;

/**
 * The paper's device driver. It lives in its owner's actor, which passes on messages and ticks and
 * calls {@link #send} after each. It repeats a request until it is done, and calls back in that
 * actor. Reads and writes may begin once {@link #map} has an epoch.
 */
@InternalApi
public final class PetalClient {
  private final NodeWorld world;
  private final Contacts contacts;
  private final Address self;
  private final Consumer<Outcome> onRefusal;
  private final long session;
  private final List<PartitionClient> partitions = new ArrayList<>();
  private PetalMap map = PetalMap.NONE;
  private long lease;
  private long generation = Blocks.LIVE;
  private long space = Long.MAX_VALUE;
  private long bundles;
  private boolean unsent;

  /** The same, on a member of a cluster. */
  public PetalClient(NodeWorld world, Hints hints, Address self, Consumer<Outcome> onRefusal) {
    this.world = world;
    contacts = new Contacts(world, hints);
    this.self = self;
    this.onRefusal = onRefusal;
    session = world.random().nextLong();
    askForMap();
  }

  /** Writes go under this lease. */
  public void writeAs(long holder) {
    lease = holder;
  }

  /** Reads go to this snapshot. */
  public void readFrom(Snapshot snapshot) {
    generation = snapshot.generation();
  }

  /** Calls back with null if every copy fails its checksum. */
  public void read(long block, Consumer<byte[]> then) {
    partition(map.partitionOf(block)).read(block, then);
  }

  /** Calls back when all blocks are durable on all members of their partitions. */
  public void write(Collection<Put> puts, Runnable then) {
    Countdown all = new Countdown();
    puts.forEach(put -> partition(map.partitionOf(put.block())).put(put, all.part()));
    all.whenAllEnded(then);
  }

  /** As {@link #write}. */
  public void cut(Collection<Cut> cuts, Runnable then) {
    Countdown all = new Countdown();
    for (Cut cut : cuts) {
      Blocks.stripes(cut.block(), cut.end())
          .map(map::partitionOfStripe)
          .distinct()
          .forEach(i -> partition(i).cut(cut, all.part()));
    }
    all.whenAllEnded(then);
  }

  /**
   * Lists some committed blocks, without bytes and in no useful order.
   *
   * @param cursor empty at first; then what the last call has told, until that is empty
   */
  public void scan(Optional<KeyRange> cursor, BiConsumer<List<Version>, Optional<KeyRange>> then) {
    KeyRange range = cursor.orElse(map.range(0));
    int i = map.partitionOfStripe(range.from().stripe());
    Optional<KeyRange> following =
        i + 1 < partitions.size() ? Optional.of(map.range(i + 1)) : Optional.empty();
    partition(i)
        .ask(
            new Scan(generation, range),
            reply -> then.accept(reply.versions(), reply.rest().or(() -> following)));
  }

  /**
   * Asks all partitions. Afterwards {@link #map} is no older than one that all servers had at the
   * call.
   */
  public void usage(Consumer<Usage> then) {
    Countdown all = new Countdown();
    for (int i = 0; i < partitions.size(); i++) {
      Runnable answered = all.part();
      partition(i).ask(new Read(Blocks.LIVE, List.of()), reply -> answered.run());
    }
    all.whenAllEnded(
        () ->
            then.accept(
                new Usage(
                    partitions.stream().mapToLong(partition -> partition.used).sum(),
                    available())));
  }

  /** Bytes that the disk could take, by the servers' last answers. */
  public long available() {
    // A disk with few partitions leaves some of many servers empty.
    List<Long> used = map.partitions().stream().flatMap(it -> it.replicas().stream()).toList();
    return space == Long.MAX_VALUE
        ? space
        : space / map.partitions().get(0).replicas().size() * map.up(used).size();
  }

  /** Bytes that the fullest server could take when it last answered. */
  public long space() {
    return space;
  }

  /** How long the oldest request has had no answer. */
  public int unansweredTicks() {
    return partitions.stream().mapToInt(PartitionClient::unansweredTicks).max().orElse(0);
  }

  public PetalMap map() {
    return map;
  }

  /** Reaches an actor on any node that the owner or the map knows. */
  public void broadcast(String actor, KryoMessage message) {
    contacts.all(map, actor).forEach(to -> world.network().send(to, message));
  }

  /** Reaches an actor beside the manager; one elsewhere only if the caller repeats it. */
  public void sendToMasters(String actor, KryoMessage message) {
    contacts.masters(map, actor).forEach(to -> world.network().send(to, message));
  }

  public void askForMap() {
    GetMap ask = new GetMap(self, map.epoch());
    contacts.few(map, PetalServer.NAME).forEach(to -> world.network().send(to, ask));
  }

  public void onMessage(PetalMessage message) {
    if (message instanceof PetalMap later && later.epoch() > map.epoch()) {
      map = later;
      while (partitions.size() < map.partitions().size()) {
        partitions.add(new PartitionClient(this, partitions.size()));
      }
      partitions.forEach(partition -> partition.repeat(backoff -> true));
    } else if (message instanceof Reply reply && reply.session() == session) {
      onReply(reply, partition(reply.partition()));
    }
  }

  /**
   * An earlier epoch's answer does not count: the repeated write could still land, after a later
   * one.
   */
  private void onReply(Reply reply, PartitionClient partition) {
    if (reply.epoch() == map.epoch() && partition.awaits(reply)) {
      partition.space = reply.room();
      partition.used = reply.used();
      space = partitions.stream().mapToLong(each -> each.space).min().orElseThrow();
      if (reply.outcome() == Outcome.DONE) {
        partition.onDone(reply);
      } else {
        partition.onRefused();
        onRefusal.accept(reply.outcome());
      }
    }
  }

  public void tick() {
    boolean late = map.epoch() == 0;
    for (PartitionClient partition : partitions) {
      late |= partition.repeat(Backoff::isDue) || partition.awaitsSuspect();
    }
    if (late) {
      askForMap();
    }
  }

  /** Sends what has gathered. */
  public void send() {
    if (unsent) {
      unsent = false;
      Optional<Bundle> bundle = bundle();
      partitions.forEach(partition -> partition.send(bundle));
    }
  }

  private Optional<Bundle> bundle() {
    List<Integer> parts = new ArrayList<>();
    for (int i = 0; i < partitions.size(); i++) {
      if (partitions.get(i).beginsSmallWrite()) {
        parts.add(i);
      }
    }
    return parts.size() < 2
        ? Optional.empty()
        : Optional.of(new Bundle(session + ++bundles, List.copyOf(parts)));
  }

  private PartitionClient partition(int number) {
    unsent = true;
    return partitions.get(number);
  }

  void request(int partition, long number, Access access) {
    map.primary(partition)
        .ifPresent(
            primary ->
                world
                    .network()
                    .send(
                        primary.address(),
                        new Request(self, session, number, map.epoch(), partition, access)));
  }

  boolean suspectsPrimary(int partition) {
    return map.primary(partition)
        .filter(primary -> contacts.hints().suspects(primary.address().node()))
        .isPresent();
  }

  long lease() {
    return lease;
  }

  long generation() {
    return generation;
  }
}
