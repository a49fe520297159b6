package dev.troupe.vmft;

import dev.troupe.vmft.Guest.CopyId;
import dev.troupe.vmft.Guest.Course;
import dev.troupe.vmft.Guest.Pair;
import dev.troupe.vmft.Guest.Phase;
import dev.troupe.vmft.VmException.Reason;
import dev.troupe.vmft.VmMessage.Claim;
import dev.troupe.vmft.VmMessage.Ended;
import dev.troupe.vmft.VmMessage.Heartbeat;
import dev.troupe.vmft.VmMessage.Order;
import dev.troupe.vmft.VmMessage.Petition;
import dev.troupe.vmft.VmMessage.Stage;
import java.util.Comparator;
import java.util.Optional;

/** Every change of a guest's record. */
record ArbiterRules(VmSettings settings, Table table, Nodes nodes) {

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
      boolean isEmpty = guest.course().origin() == guest.course().boot();
      boolean isAway = isEmpty && nodes.isSilent(pair.primary().node());
      return nodes.hasHeardAll() && (isAway || nodes.isGone(guest, pair.primary()))
          ? boot(guest, isEmpty, "")
          : Optional.empty();
    }
    if (guest.copies().stream().allMatch(copy -> nodes.isGone(guest, copy))) {
      return Optional.of(
          guest.in(
              Phase.LOST,
              "all copies were lost; a start goes on from the last checkpoint, if there is one"));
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
            .map(node -> guest.withBackup(node.node(), node.life()))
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

  /** On the node with the newest checkpoint; among equals on the caller's, which has the file. */
  private Optional<Guest> boot(Guest guest, boolean isEmpty, String caller) {
    return nodes.up().stream()
        .min(
            Comparator.<Heartbeat>comparingLong(
                    node -> isEmpty ? 0 : -node.checkpoints().getOrDefault(guest.id(), 0L))
                .thenComparing(fitness(guest))
                .thenComparing(node -> !node.node().equals(caller)))
        .map(node -> guest.bootedOn(node.node(), node.life(), isEmpty));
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
      case START ->
          guest.hasEnded()
              ? boot(guest, !guest.is(Phase.LOST), order.caller()).orElseThrow(ArbiterRules::noNode)
              : guest.in(Phase.RUNNING, "");
      case RUN, LIST, STATUS, LOGS, REMOVE -> guest;
    };
  }

  private Guest create(Order order, GuestSpec spec) {
    for (Guest other : table.guests()) {
      if (other.name().equals(spec.name())) {
        throw refusal("there is a guest " + spec.name() + " already");
      }
      if (spec.port() != 0 && other.spec().port() == spec.port()) {
        throw refusal("the guest " + other.name() + " has port " + spec.port());
      }
    }
    if (table.guests().size() >= settings.maxGuests()) {
      throw refusal(
          "the cluster has its " + settings.maxGuests() + " guests (troupe.vm.max-guests)");
    }
    Pair none = new Pair(0, new CopyId("", 0, 0), Optional.empty(), Optional.empty(), 0, 0);
    Course unborn = new Course(Phase.EXITED, "", 0, 0);
    return boot(new Guest(order.id(), spec, order.text(), unborn, none), true, order.caller())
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
