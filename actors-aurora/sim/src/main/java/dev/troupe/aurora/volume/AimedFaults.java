package dev.troupe.aurora.volume;

import dev.troupe.aurora.volume.ProtectionGroup.Copy;
import dev.troupe.aurora.volume.VolumeMessage.Configured;
import dev.troupe.aurora.volume.VolumeMessage.Cut;
import dev.troupe.aurora.volume.VolumeMessage.Heartbeat;
import dev.troupe.aurora.volume.VolumeMessage.Write;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimNode;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/** The faults that aim at the volume's design. Each call draws one. */
final class AimedFaults implements Runnable {
  /** For so long a dying writer reaches only some nodes. */
  static final Duration DYING = Duration.ofMillis(90);

  /** Pages rot so seldom that one good copy stays, also beside a lost disk. */
  private static final int MAX_DAMAGES = 2;

  private final VolumeWorld world;
  private final Sim sim;
  private final RandomGenerator random;
  private int damages;
  private boolean mayLoseDisk;

  AimedFaults(VolumeWorld world) {
    this.world = world;
    this.sim = world.sim;
    this.random = sim.random();
    this.mayLoseDisk = sim.seed() % 2 != 0;
  }

  @Override
  public void run() {
    String node = world.nodes.get(random.nextInt(world.nodes.size()));
    switch (random.nextInt(10)) {
      case 0 -> loseZone(node);
      case 1 -> killWriterInCommit(false);
      case 2 -> killWriterInCommit(true);
      case 3 -> freezeWriter();
      case 4 -> damagePage();
      case 5 -> drain(node, random.nextInt(3) > 0);
      case 6 -> cutOffWriter(true);
      case 7 -> cutOffWriter(false);
      default -> loseDisk(node);
    }
  }

  private void loseZone(String node) {
    sim.trace("ZONE of " + node + " is lost");
    world.count("lost zones");
    Duration lasting = Duration.ofMillis(random.nextLong(300, 2_500));
    world.zoneWith(node).forEach(member -> crash(member, lasting));
  }

  /** Its last records reach some nodes only. The next writer may die as it proposes its cut. */
  private void killWriterInCommit(boolean nextToo) {
    String writer = world.writer();
    sim.trace("WRITER " + writer + " is about to die");
    world.carries =
        sent ->
            !(sent.from().equals(writer) && sent.content() instanceof Write)
                || random.nextInt(3) == 0;
    sim.schedule(
        DYING,
        () -> {
          crash(writer, Duration.ofMillis(random.nextLong(50, 900)));
          world.carries = nextToo ? this::killsRecovery : sent -> true;
        });
  }

  private boolean killsRecovery(VolumeWorld.Sent sent) {
    if (sent.content() instanceof Cut) {
      world.carries = any -> true;
      world.count("writers killed in their recovery");
      sim.schedule(Duration.ZERO, () -> crash(sent.from(), Duration.ofMillis(100)));
      return random.nextBoolean();
    }
    return true;
  }

  private void freezeWriter() {
    SimNode writer = sim.node(world.writer());
    sim.trace("WRITER " + writer.name() + " freezes");
    writer.pause();
    sim.schedule(Duration.ofMillis(random.nextLong(600, 1_200)), writer::resume);
  }

  /** It is replaced, and does not learn of that. It may reach its segments up to the end. */
  private void cutOffWriter(boolean fromSegmentsToo) {
    String writer = world.writer();
    sim.trace("WRITER " + writer + " is cut off from " + (fromSegmentsToo ? "all" : "the manager"));
    world.count("writers that were cut off");
    Duration end = sim.now().plusMillis(random.nextLong(700, 1_500));
    world.carries =
        sent ->
            sim.now().compareTo(end) > 0
                || sent.from().equals(writer) == sent.to().equals(writer)
                || !(fromSegmentsToo
                    || sent.content() instanceof Heartbeat
                    || sent.content() instanceof Configured);
  }

  private void damagePage() {
    long page = random.nextInt(ListAppends.LISTS);
    Configuration now = world.configuration();
    List<Copy> members = now.group(now.layout().groupOf(page)).members();
    Copy copy = members.get(random.nextInt(members.size()));
    if (damages < MAX_DAMAGES && world.store(copy.node()).damage(copy.id(), page, random)) {
      damages++;
      sim.trace("DAMAGE of page " + page + " in segment " + copy.id());
    }
  }

  private void drain(String node, boolean drain) {
    sim.trace((drain ? "DRAIN " : "UNDRAIN ") + node);
    var unused = world.order(admin -> drain ? admin.drain(node) : admin.undrain(node));
  }

  /** Only where the design promises to bear it: four segments of each group stay. */
  private void loseDisk(String node) {
    boolean bearable =
        world.configuration().groups().stream()
            .allMatch(
                group ->
                    group.joiners().isEmpty()
                        && group.isWriteQuorum(it -> it.proven() && !it.node().equals(node)));
    if (mayLoseDisk && bearable) {
      mayLoseDisk = false;
      world.count("lost disks");
      int what = random.nextInt(3);
      sim.trace("LOSS of " + List.of("journal", "pages", "all").get(what) + " on " + node);
      if (what == 0) {
        sim.node(node).replaceDisk();
        sim.node(node).restart();
      } else {
        world.loseStore(node, what == 2);
      }
    }
  }

  private void crash(String name, Duration lasting) {
    SimNode node = sim.node(name);
    node.crash();
    sim.schedule(
        lasting,
        () -> {
          if (!node.isUp()) {
            node.restart();
          }
        });
  }
}
