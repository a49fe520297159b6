package dev.troupe.aurora.volume.manager;

import dev.troupe.aurora.volume.Configuration;
import dev.troupe.aurora.volume.ProtectionGroup;
import dev.troupe.aurora.volume.ProtectionGroup.Copy;
import dev.troupe.aurora.volume.Volume;
import dev.troupe.aurora.volume.VolumeMessage.Heartbeat;
import dev.troupe.aurora.volume.VolumeMessage.InstanceReport;
import dev.troupe.aurora.volume.VolumeMessage.SegmentReport;
import dev.troupe.aurora.volume.VolumeStatus;
import dev.troupe.aurora.volume.VolumeStatus.GroupStatus;
import dev.troupe.aurora.volume.VolumeStatus.NodeStatus;
import dev.troupe.aurora.volume.VolumeStatus.ReplicaStatus;
import dev.troupe.aurora.volume.VolumeStatus.SegmentState;
import dev.troupe.aurora.volume.VolumeStatus.SegmentStatus;
import dev.troupe.aurora.volume.VolumeStatus.WriterState;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The status, from the configuration and the last heartbeats. */
record StatusRules(Configuration configuration, Nodes nodes) {

  VolumeStatus status(Optional<String> problem) {
    Optional<InstanceReport> writer =
        nodes
            .alive(configuration.writer())
            .filter(beat -> beat.incarnation() == configuration.writerIncarnation())
            .map(Heartbeat::instance);
    WriterState state = writer.map(this::writerState).orElse(WriterState.AWAY);
    long vdl =
        nodes.alive().stream()
            .mapToLong(node -> node.instance().vdl())
            .reduce(configuration.epoch().cut().lsn(), Math::max);
    return new VolumeStatus(
        configuration.epoch().number(),
        configuration.writer(),
        state,
        Math.max(vdl, writer.map(InstanceReport::vcl).orElse(0L)),
        vdl,
        replicas(writer.map(InstanceReport::replicas).orElse(List.of()), vdl),
        configuration.groups().stream().map(this::group).toList(),
        nodeList(),
        problem.isEmpty()
            && state == WriterState.OPEN
            && configuration.groups().stream().allMatch(this::isSettled),
        problem);
  }

  private WriterState writerState(InstanceReport report) {
    if (report.epoch() != configuration.epoch().number()) {
      return WriterState.RECOVERING;
    }
    return switch (report.state()) {
      case OPEN -> WriterState.OPEN;
      case READ_ONLY -> WriterState.READ_ONLY;
      case ATTACHING, FOLLOWING, RECOVERING, FENCED -> WriterState.RECOVERING;
    };
  }

  /** The writer measures the lag best; without its word the heartbeats must do. */
  private List<ReplicaStatus> replicas(List<ReplicaStatus> measured, long vdl) {
    List<ReplicaStatus> all = new ArrayList<>();
    for (Heartbeat node : nodes.alive()) {
      if (node.incarnation() != configuration.writerIncarnation()) {
        boolean following = node.instance().state() == Volume.State.FOLLOWING;
        long lsn = node.instance().vdl();
        long lag = following ? configuration.epoch().recordsBetween(lsn, vdl) : 0;
        all.add(
            measured.stream()
                .filter(replica -> following && replica.node().equals(node.node()))
                .findFirst()
                .orElse(new ReplicaStatus(node.node(), following, lsn, lag, 0)));
      }
    }
    return List.copyOf(all);
  }

  private GroupStatus group(ProtectionGroup group) {
    return new GroupStatus(group.number(), group.copies().stream().map(this::segment).toList());
  }

  private SegmentStatus segment(Copy copy) {
    SegmentReport report = nodes.report(copy).orElse(SegmentReport.away(copy.id()));
    return new SegmentStatus(
        copy.id(),
        copy.node(),
        nodes.last(copy.node()).map(Heartbeat::zone).orElse(copy.zone()),
        report.state(),
        report.scl(),
        report.merged(),
        report.redoBytes());
  }

  private List<NodeStatus> nodeList() {
    Map<String, String> zones = new TreeMap<>();
    configuration.copies().forEach(copy -> zones.put(copy.node(), copy.zone()));
    nodes.names().forEach(name -> zones.put(name, nodes.last(name).orElseThrow().zone()));
    List<NodeStatus> all = new ArrayList<>();
    zones.forEach(
        (name, zone) -> {
          Optional<Heartbeat> alive = nodes.alive(name);
          boolean drained = configuration.isDrained(name);
          boolean full = alive.filter(Heartbeat::full).isPresent();
          all.add(new NodeStatus(name, zone, alive.isPresent(), drained, full));
        });
    return List.copyOf(all);
  }

  private boolean isSettled(ProtectionGroup group) {
    Set<SegmentState> working = EnumSet.of(SegmentState.COMPLETE, SegmentState.FILLING_HOLES);
    return group.joiners().isEmpty()
        && group.members().stream().allMatch(it -> it.proven() && working.contains(nodes.state(it)))
        && new PlacementRules(configuration, nodes).next(group).isEmpty();
  }
}
