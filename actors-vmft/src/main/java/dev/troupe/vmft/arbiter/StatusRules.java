package dev.troupe.vmft.arbiter;

import dev.troupe.vmft.GuestStatus;
import dev.troupe.vmft.GuestStatus.Endpoint;
import dev.troupe.vmft.GuestStatus.Figures;
import dev.troupe.vmft.GuestStatus.State;
import dev.troupe.vmft.copy.Starting;
import dev.troupe.vmft.copy.Vm;
import dev.troupe.vmft.machine.ListenerUse;
import dev.troupe.vmft.protocol.Guest;
import dev.troupe.vmft.protocol.Guest.CopyId;
import dev.troupe.vmft.protocol.Guest.Pair;
import dev.troupe.vmft.protocol.Guest.Phase;
import dev.troupe.vmft.protocol.VmMessage.Report;
import dev.troupe.vmft.protocol.VmMessage.Stage;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes a guest to its users. */
record StatusRules(Nodes nodes) {

  private record Told(State state, String detail) {}

  GuestStatus status(Guest guest) {
    Pair pair = guest.pair();
    Optional<Report> primary = nodes.report(guest, pair.primary());
    Optional<HeldCheckpoint> checkpoint = HeldCheckpoint.newest(nodes, guest);
    Told told =
        switch (guest.course().phase()) {
          case RUNNING -> running(guest, primary);
          case STOPPED -> stopped(guest);
          case EXITED -> new Told(State.EXITED, guest.course().reason());
          case CRASHED, LOST -> new Told(State.FAILED, guest.course().reason());
        };
    boolean runs = guest.is(Phase.RUNNING);
    List<Endpoint> gateways =
        nodes.up().stream()
            .flatMap(node -> Stream.ofNullable(runs ? node.gateways().get(guest.id()) : null))
            .toList();
    return new GuestStatus(
        guest.spec(),
        guest.program(),
        told.state(),
        pair.epoch(),
        Optional.of(pair.primary().node()).filter(node -> !guest.hasEnded()),
        pair.backup().map(CopyId::node).filter(node -> !guest.hasEnded()),
        withRemarks(guest, told, checkpoint),
        gateways,
        primary.filter(report -> runs).map(Report::figures).orElse(Figures.NONE),
        pair.takeovers(),
        pair.divergences(),
        checkpoint.flatMap(HeldCheckpoint::time),
        needsAttention(guest, primary));
  }

  /** A takeover needs none, and neither does a guest without a server that nobody calls. */
  private boolean needsAttention(Guest guest, Optional<Report> primary) {
    if (!guest.is(Phase.RUNNING)) {
      return guest.hasFailed();
    }
    return guest.copies().stream()
            .allMatch(copy -> nodes.isSilent(copy.node()) || nodes.isGone(guest, copy))
        || primary.filter(it -> it.detail().startsWith(Starting.CANNOT)).isPresent()
        || guest.copies().stream()
            .flatMap(copy -> nodes.report(guest, copy).stream())
            .anyMatch(it -> it.checkpointProblem().isPresent())
        || primary
            .filter(it -> has(it, ListenerUse.IGNORED) && it.figures().connections() > 0)
            .isPresent();
  }

  private static boolean has(Report report, ListenerUse use) {
    return report.listener().equals(Optional.of(use));
  }

  private String withRemarks(Guest guest, Told told, Optional<HeldCheckpoint> checkpoint) {
    Stream<String> remarks =
        guest.hasEnded()
            ? Stream.of(nextStart(guest, checkpoint))
            : guest.copies().stream()
                .flatMap(copy -> nodes.report(guest, copy).stream())
                .flatMap(StatusRules::warnings);
    return Stream.concat(
            Stream.of(told.detail().isEmpty() ? guest.course().reason() : told.detail()), remarks)
        .filter(text -> !text.isEmpty())
        .collect(Collectors.joining("; "));
  }

  private static Stream<String> warnings(Report report) {
    return Stream.of(
        has(report, ListenerUse.IGNORED) ? Vm.NOT_LISTENING : "",
        report
            .checkpointProblem()
            .map(problem -> report.copy().node() + ": " + problem)
            .orElse(""));
  }

  private static String nextStart(Guest guest, Optional<HeldCheckpoint> checkpoint) {
    String effect = guest.hasFailed() ? "a start goes back to " : "a start gives up ";
    return checkpoint
        .map(held -> effect + held.describe())
        .orElse(guest.is(Phase.LOST) ? "no node that is up has a checkpoint" : "");
  }

  private Told running(Guest guest, Optional<Report> reported) {
    Pair pair = guest.pair();
    String node = pair.primary().node();
    if (nodes.up(node).isEmpty()) {
      return new Told(State.UNAVAILABLE, "the primary's node " + node + " is silent");
    }
    Stage stage = reported.map(Report::stage).orElse(Stage.STARTING);
    String detail = reported.map(StatusRules::detail).orElse("");
    if (!guest.hasServed() || stage == Stage.STARTING || stage == Stage.SUSPENDED) {
      return new Told(State.STARTING, detail);
    }
    boolean serves = stage == Stage.ALONE || stage == Stage.COPYING || stage == Stage.PROTECTED;
    if (!serves || reported.orElseThrow().epoch() != pair.epoch()) {
      return new Told(State.UNAVAILABLE, detail.isEmpty() ? "a copy is going live" : detail);
    }
    if (has(reported.orElseThrow(), ListenerUse.UNKNOWN)) {
      return new Told(State.STARTING, "the program has not asked for a client yet");
    }
    String moving = pair.moveTo().map(target -> "moving to " + target).orElse("");
    if (pair.backup().isEmpty()) {
      boolean lacksNode = guest.spec().hasBackup() && nodes.up().size() < 2;
      return new Told(
          State.ALONE, lacksNode ? withNote(guest, "no other node is up for a backup") : moving);
    }
    if (stage == Stage.PROTECTED) {
      return new Told(State.PROTECTED, moving);
    }
    Optional<Report> backup = nodes.report(guest, pair.backup().get());
    return new Told(
        State.COPYING, detail.isEmpty() ? backup.map(StatusRules::detail).orElse("") : detail);
  }

  private static String withNote(Guest guest, String detail) {
    return guest.course().reason().isEmpty() ? detail : detail + "; " + guest.course().reason();
  }

  private Told stopped(Guest guest) {
    for (CopyId copy : guest.copies()) {
      Optional<Report> report = nodes.report(guest, copy);
      Stage stage = report.map(Report::stage).orElse(Stage.STARTING);
      if (nodes.up(copy.node()).isPresent() && stage != Stage.SUSPENDED && stage != Stage.GONE) {
        return new Told(State.STOPPING, report.map(StatusRules::detail).orElse(""));
      }
    }
    return new Told(State.STOPPED, "");
  }

  private static String detail(Report report) {
    return report.detail().isEmpty() ? "" : report.copy().node() + ": " + report.detail();
  }
}
