package dev.troupe.gfs.compaction;

import dev.troupe.gfs.ClientSettings;
import dev.troupe.gfs.GfsClientWorld;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.client.Compaction;
import dev.troupe.gfs.client.GfsClient;
import dev.troupe.gfs.common.PackContent;
import dev.troupe.gfs.master.Setup;
import dev.troupe.gfs.master.metadata.Metadata;
import dev.troupe.gfs.master.metadata.Namespace;
import dev.troupe.gfs.master.metadata.PackEntry;
import dev.troupe.gfs.master.metadata.table.TableSweep;
import dev.troupe.gfs.master.packs.CompactionRules;
import dev.troupe.net.Address;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * Runs one compaction at a time beside the master, whose immutable states it is shown. A client of
 * its own copies the bytes. Nothing is lost if it ends halfway, as each file is in one pack or the
 * other.
 */
public final class Compactor extends AbstractBehavior<Compactor.Command> {

  /** Its messages. */
  public sealed interface Command {}

  /** A durable state of the master. */
  public record Check(Metadata state) implements Command {}

  private record Ended(boolean well) implements Command {}

  private enum ClientStopped implements Command {
    INSTANCE
  }

  /** Packs that are considered together. */
  private static final int PART = 500;

  private final Setup setup;
  private final Address master;
  private final SplittableRandom random;
  private final TableSweep sweep = new TableSweep(PART);

  /** By pack, when it was last tried. One that cannot be read must not hold up the others. */
  private final TreeMap<Long, Long> triedNanos = new TreeMap<>();

  private List<PackContent> underWay = List.of();

  /** Null unless a compaction is under way. */
  private ActorRef<GfsClient.Command> client;

  /** After a failure the next would fail too, and each leaves a pack of garbage. */
  private long restsUntilNanos;

  private Compactor(
      ActorContext<Command> context, Setup setup, Address master, SplittableRandom random) {
    super(context);
    this.setup = setup;
    this.master = master;
    this.random = random;
    this.restsUntilNanos = setup.clock().monotonicNanos();
  }

  /** Call it only while the master is idle, because it draws from the master's random numbers. */
  public static Behavior<Command> create(Setup setup, Address master) {
    SplittableRandom random = new SplittableRandom(setup.random().nextLong());
    return Behaviors.supervise(
            Behaviors.<Command>setup(context -> new Compactor(context, setup, master, random)))
        .onFailure(SupervisorStrategy.restart());
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Check.class, this::onCheck)
        .onMessage(Ended.class, this::onEnded)
        .onMessageEquals(ClientStopped.INSTANCE, this::onClientStopped)
        .build();
  }

  private Behavior<Command> onCheck(Check check) {
    long now = setup.clock().monotonicNanos();
    // A large snapshot would fill the emptied packs again.
    if (client != null || now - restsUntilNanos < 0 || check.state().snapshot() != null) {
      return this;
    }
    GfsSettings.Packs settings = setup.settings().packs();
    triedNanos.values().removeIf(tried -> now - tried > 2 * settings.closeAfter().toNanos());
    Namespace names = check.state().names();
    List<PackEntry> packs = sweep.next(names.packs());
    packs.removeIf(pack -> triedNanos.containsKey(pack.id()));
    List<PackEntry> chosen = CompactionRules.choose(names, packs, settings.size());
    underWay = CompactionRules.contents(names, chosen, settings.size());
    if (!underWay.isEmpty()) {
      begin(CompactionRules.replication(names, chosen.get(0)));
    }
    return this;
  }

  private void begin(int replication) {
    ClientSettings settings = ClientSettings.of(getContext().getSystem().settings().config());
    client =
        getContext()
            .spawnAnonymous(
                GfsClient.create(
                    new GfsClientWorld(
                        setup.network(),
                        setup.clock(),
                        random.split(),
                        settings,
                        List.of(master))));
    getContext().watchWith(client, ClientStopped.INSTANCE);
    ActorRef<Command> self = getContext().getSelf();
    client.tell(new Compaction.Begin(underWay, replication, well -> self.tell(new Ended(well))));
  }

  private Behavior<Command> onEnded(Ended ended) {
    if (!ended.well()) {
      restsUntilNanos =
          setup.clock().monotonicNanos() + setup.settings().packs().closeAfter().toNanos();
    }
    client.tell(GfsClient.Stop.INSTANCE);
    return this;
  }

  private Behavior<Command> onClientStopped() {
    long now = setup.clock().monotonicNanos();
    underWay.forEach(pack -> triedNanos.put(pack.packId(), now));
    underWay = List.of();
    client = null;
    return this;
  }
}
