package dev.troupe.vmft.arbiter;

import dev.troupe.vmft.GuestSpec;
import dev.troupe.vmft.VmException;
import dev.troupe.vmft.VmException.Reason;
import dev.troupe.vmft.VmSettings;
import dev.troupe.vmft.protocol.Guest;
import dev.troupe.vmft.protocol.Guest.CopyId;
import dev.troupe.vmft.protocol.Guest.Course;
import dev.troupe.vmft.protocol.Guest.Pair;
import dev.troupe.vmft.protocol.Guest.Phase;
import dev.troupe.vmft.protocol.VmMessage.Claim;
import dev.troupe.vmft.protocol.VmMessage.Ended;
import dev.troupe.vmft.protocol.VmMessage.Heartbeat;
import dev.troupe.vmft.protocol.VmMessage.Order;
import dev.troupe.vmft.protocol.VmMessage.Petition;
import dev.troupe.vmft.protocol.VmMessage.Stage;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Every change of a guest's record. */
record ArbiterRules(VmSettings settings, Table table, Nodes nodes) {
  private static final String ABANDONED = "its copies were given up";

  /** The test-and-set (§2.3): of all petitions of an epoch only the first counts. */
  Optional<Guest> onPetition(Petition petition) {
    return table
        .guest(petition.guest())
        .filter(guest -> guest.is(Phase.RUNNING) && isFirst(guest, petition))
        .map(guest -> granted(guest, petition));
  }

  private static boolean isFirst(Guest guest, Petition petition) {
    return guest.epoch() == petition.epoch() && guest.copies().contains(petition.copy());
  }

  private static Guest granted(Guest guest, Petition petition) {
    if (petition instanceof Ended ended) {
      return guest.in(ended.phase(), ended.reason());
    }
    if (petition instanceof Claim claim) {
      return claim.suspects() ? withoutFailed(guest, claim.copy()) : guest.wonBy(claim.copy());
    }
    return withoutFailed(guest, guest.pair().primary()).withDivergence();
  }

  /** A move ends with the copy on its target, or it would be tried for ever. */
  private static Guest withoutFailed(Guest guest, CopyId survivor) {
    Optional<String> failed = guest.pair().backup().map(CopyId::node);
    Guest won = guest.wonBy(survivor);
    return failed.equals(guest.pair().moveTo()) ? won.movingTo(Optional.empty()) : won;
  }

  /** What the arbiter changes by itself. Silence alone never ends a copy that may have served. */
  Optional<Guest> repair(Guest guest) {
    Pair pair = guest.pair();
    if (!guest.is(Phase.RUNNING)) {
      return Optional.empty();
    }
    if (!guest.hasServed()) {
      boolean isEmpty = guest.beganEmpty();
      boolean isAway = isEmpty && nodes.isSilent(pair.primary().node());
      if (nodes.hasHeardAll() && (isAway || nodes.isGone(guest, pair.primary()))) {
        String note = guest.course().reason();
        return isEmpty
            ? boot(guest, "").map(it -> it.in(Phase.RUNNING, note))
            : goBack(guest)
                .or(() -> Optional.of(guest.in(Phase.LOST, "its checkpoint is damaged or gone")));
      }
      // This backup only compiles, beside the primary; the primary's first claim drops it.
      return otherNode(guest)
          .filter(node -> guest.spec().hasBackup() && pair.backup().isEmpty())
          .map(node -> guest.withBackup(node.node(), node.incarnation()));
    }
    if (guest.copies().stream().allMatch(copy -> nodes.isGone(guest, copy))) {
      return Optional.of(guest.in(Phase.LOST, "all copies were lost"));
    }
    if (pair.backup().filter(backup -> nodes.isGone(guest, backup)).isPresent()) {
      return Optional.of(withoutFailed(guest, pair.primary()));
    }
    if (pair.moveTo().filter(nodes::isSilent).isPresent()) {
      return Optional.of(guest.movingTo(Optional.empty()));
    }
    return needsBackup(guest)
        ? pair.moveTo()
            .map(nodes::up)
            .orElseGet(() -> otherNode(guest))
            .map(node -> guest.withBackup(node.node(), node.incarnation()))
        : Optional.empty();
  }

  private boolean needsBackup(Guest guest) {
    Pair pair = guest.pair();
    return pair.backup().isEmpty()
        && (guest.spec().hasBackup() || pair.moveTo().isPresent())
        && nodes.mayTryBackup(guest)
        && nodes
            .report(guest, pair.primary())
            .filter(report -> report.stage() == Stage.ALONE && report.epoch() == pair.epoch())
            .isPresent();
  }

  private Optional<Heartbeat> otherNode(Guest guest) {
    return nodes.up().stream()
        .filter(node -> !node.node().equals(guest.pair().primary().node()))
        .min(fitness(guest));
  }

  private Comparator<Heartbeat> fitness(Guest guest) {
    return Comparator.<Heartbeat, Boolean>comparing(node -> nodes.isDoubtful(guest, node.node()))
        .thenComparing(node -> nodes.isSuspected(node.node()))
        .thenComparingLong(node -> copiesOn(node.node()));
  }

  private long copiesOn(String node) {
    return table.guests().stream()
        .flatMap(guest -> guest.copies().stream())
        .filter(copy -> copy.node().equals(node))
        .count();
  }

  /** With an empty memory; among equal nodes on the caller's, which has the file. */
  private Optional<Guest> boot(Guest guest, String caller) {
    return nodes.up().stream()
        .min(fitness(guest).thenComparing(node -> !node.node().equals(caller)))
        .map(node -> guest.bootedOn(node.node(), node.incarnation(), true));
  }

  /** From the newest checkpoint of a node that is up. The status tells of the loss. */
  private Optional<Guest> goBack(Guest guest) {
    return HeldCheckpoint.newest(nodes, guest)
        .map(
            held ->
                guest
                    .bootedOn(held.holder().node(), held.holder().incarnation(), false)
                    .in(Phase.RUNNING, "went back to " + held.describe()));
  }

  /**
   * The guest after an order, which may have changed nothing.
   *
   * @throws VmException if the order is refused
   */
  Guest onOrder(Order order) {
    if (order.kind() == Order.Kind.RUN) {
      return create(order, order.spec().orElseThrow());
    }
    Guest guest =
        table
            .named(order.name())
            .orElseThrow(
                () -> new VmException(Reason.NOT_FOUND, "there is no guest " + order.name()));
    return switch (order.kind()) {
      case MOVE -> move(guest, order.text());
      case STOP -> guest.is(Phase.RUNNING) ? guest.in(Phase.STOPPED, "") : guest;
      case START -> start(guest, order.caller());
      case START_EMPTY -> startEmpty(guest, order.caller());
      case START_FROM_CHECKPOINT -> startFromCheckpoint(guest);
      case ABANDON -> abandon(guest);
      case RUN, LIST, STATUS, LOGS, REMOVE -> guest;
    };
  }

  /** Without a choice, only a guest that has exited with code 0 gives up its checkpoint. */
  private Guest start(Guest guest, String caller) {
    if (!guest.hasEnded()) {
      return resume(guest);
    }
    if (!guest.hasFailed()) {
      return startEmpty(guest, caller);
    }
    boolean isRecent =
        HeldCheckpoint.newest(nodes, guest)
            .filter(held -> held.epoch() == guest.epoch())
            .isPresent();
    if (!isRecent && !guest.course().reason().startsWith(ABANDONED)) {
      requireHeard(guest.pair().primary());
      guest.pair().backup().ifPresent(this::requireHeard);
    }
    return goBack(guest).orElseGet(() -> startEmpty(guest, caller));
  }

  /** A node names its checkpoints only once it has the records. */
  private void requireHeard(CopyId copy) {
    if (nodes.up(copy.node()).filter(node -> node.version() >= 0).isEmpty()) {
      throw refusal(
          "the node "
              + copy.node()
              + " is away, and may have a checkpoint that no other has; wait for it, or choose --from-checkpoint or --empty");
    }
  }

  private static Guest resume(Guest guest) {
    return guest.is(Phase.STOPPED) ? guest.in(Phase.RUNNING, "") : guest;
  }

  private Guest startFromCheckpoint(Guest guest) {
    return guest.hasEnded()
        ? goBack(guest)
            .orElseThrow(() -> refusal("no node that is up has a checkpoint of " + guest.name()))
        : resume(guest);
  }

  private Guest startEmpty(Guest guest, String caller) {
    if (guest.is(Phase.RUNNING)) {
      throw refusal("the guest " + guest.name() + " runs; stop it first");
    }
    String why =
        HeldCheckpoint.newest(nodes, guest)
            .map(held -> "and gave up " + held.describe())
            .orElse("as no node had a checkpoint");
    return boot(guest, caller)
        .orElseThrow(ArbiterRules::noNode)
        .in(Phase.RUNNING, "began with an empty memory, " + why);
  }

  private Guest abandon(Guest guest) {
    for (CopyId copy : guest.copies()) {
      if (!nodes.isGone(guest, copy) && !nodes.isSilent(copy.node())) {
        throw refusal("the node " + copy.node() + " has a copy, and is up or was so a moment ago");
      }
    }
    return guest.hasEnded() ? guest : guest.in(Phase.LOST, ABANDONED);
  }

  /** Nodes with different offsets share a machine. */
  private boolean collide(int port, int other) {
    Set<Integer> offsets =
        nodes.up().stream().map(Heartbeat::portOffset).collect(Collectors.toSet());
    return port != 0
        && other != 0
        && offsets.stream().anyMatch(it -> offsets.contains(port + it - other));
  }

  private Guest create(Order order, GuestSpec spec) {
    for (Guest other : table.guests()) {
      if (other.name().equals(spec.name())) {
        throw refusal("there is a guest " + spec.name() + " already");
      }
      if (collide(spec.port(), other.spec().port())) {
        String where =
            spec.port() == other.spec().port()
                ? ""
                : ", which meets this one by the nodes' offsets";
        throw refusal("the guest " + other.name() + " has port " + other.spec().port() + where);
      }
    }
    if (table.guests().size() >= settings.maxGuests()) {
      throw refusal(
          "the cluster has its " + settings.maxGuests() + " guests (troupe.vm.max-guests)");
    }
    Pair none = new Pair(0, new CopyId("", 0, 0), Optional.empty(), Optional.empty(), 0, 0);
    Course unborn = new Course(Phase.EXITED, "", 0, 0);
    return boot(new Guest(order.id(), spec, order.text(), unborn, none), order.caller())
        .orElseThrow(ArbiterRules::noNode);
  }

  private Guest move(Guest guest, String wanted) {
    if (!guest.is(Phase.RUNNING)) {
      throw refusal("the guest " + guest.name() + " does not run");
    }
    String target =
        Optional.of(wanted)
            .filter(node -> !node.isEmpty())
            .or(
                () ->
                    guest.pair().backup().map(CopyId::node).filter(it -> nodes.up(it).isPresent()))
            .or(() -> otherNode(guest).map(Heartbeat::node))
            .orElseThrow(() -> refusal("no other node runs guests"));
    if (nodes.up(target).isEmpty()) {
      throw refusal("no node " + target + " is up and runs guests");
    }
    return guest.movingTo(
        Optional.of(target).filter(it -> !it.equals(guest.pair().primary().node())));
  }

  private static VmException noNode() {
    return refusal("no node is up and runs guests");
  }

  private static VmException refusal(String why) {
    return new VmException(Reason.REFUSED, why);
  }
}
