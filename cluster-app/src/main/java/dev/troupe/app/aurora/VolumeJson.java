package dev.troupe.app.aurora;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.json.Json;
import dev.troupe.aurora.volume.VolumeLoss;
import dev.troupe.aurora.volume.VolumeStatus;
import dev.troupe.aurora.volume.VolumeStatus.GroupStatus;
import dev.troupe.aurora.volume.VolumeStatus.NodeStatus;
import dev.troupe.aurora.volume.VolumeStatus.ReplicaStatus;
import dev.troupe.aurora.volume.VolumeStatus.SegmentStatus;
import java.util.Locale;

/** The volume for the page and for {@code sql status --json}. */
final class VolumeJson {
  private VolumeJson() {}

  static ObjectNode of(VolumeStatus status) {
    ObjectNode json =
        Json.MAPPER
            .createObjectNode()
            .put("settled", status.settled())
            .put("problem", status.problem().orElse(null))
            .put("epoch", status.epoch())
            .put("writer", status.writer().isEmpty() ? null : status.writer())
            .put("writerState", word(status.writerState()))
            .put("vcl", status.vcl())
            .put("vdl", status.vdl());
    ArrayNode replicas = json.putArray("replicas");
    for (ReplicaStatus replica : status.replicas()) {
      replicas
          .addObject()
          .put("node", replica.node())
          .put("state", replica.following() ? "following" : "attaching")
          .put("lsn", replica.lsn())
          .put("lag", replica.lag())
          .put("lagMillis", replica.lagMillis());
    }
    ArrayNode nodes = json.putArray("nodes");
    for (NodeStatus node : status.nodes()) {
      nodes
          .addObject()
          .put("name", node.name())
          .put("zone", node.zone())
          .put("alive", node.alive())
          .put("drained", node.drained())
          .put("full", node.full())
          .put("segments", status.segmentsOn(node.name()));
    }
    ArrayNode groups = json.putArray("groups");
    for (GroupStatus group : status.groups()) {
      ArrayNode segments = groups.addObject().put("number", group.number()).putArray("segments");
      group.segments().forEach(segment -> segments.add(of(segment)));
    }
    return json;
  }

  static ObjectNode of(SegmentStatus segment) {
    return Json.MAPPER
        .createObjectNode()
        .put("id", segment.id())
        .put("node", segment.node())
        .put("zone", segment.zone())
        .put("state", word(segment.state()))
        .put("scl", segment.scl())
        .put("merged", segment.merged())
        .put("redoBytes", segment.redoBytes());
  }

  static ObjectNode of(VolumeLoss loss) {
    return Json.MAPPER
        .createObjectNode()
        .put("accepted", loss.accepted())
        .put("keptLsn", loss.keptLsn())
        .put("durableLsn", loss.durableLsn())
        .put("certain", loss.isCertain())
        .putPOJO("survivors", loss.survivors())
        .putPOJO("lost", loss.lost());
  }

  static String word(Enum<?> state) {
    return state.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
