package dev.troupe.gfs.client;

import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.common.RefusalTexts;
import dev.troupe.gfs.protocol.ChunkPlace;
import dev.troupe.net.Address;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** Decides which refusals a client retries, and in which order it tries replicas. */
public final class Rules {

  private Rules() {}

  static boolean isFinal(Refused refused) {
    return !passes(refused.why()) || RefusalTexts.isFinal(refused.text());
  }

  /** Whether a request that was refused so may succeed a little later, without a change. */
  static boolean passes(Refusal why) {
    return why == Refusal.NOT_YET || why == Refusal.BUSY || why == Refusal.NO_ROOM;
  }

  /**
   * A request has got nowhere for too long.
   *
   * @param last what was said last; null if there was no answer
   */
  static GfsException timeIsOver(String path, Refused last, Duration limit) {
    return last == null
        ? new GfsException(
            Refusal.FAILED, path, "no answer within " + limit.toSeconds() + " s from GFS")
        : new GfsException(last.why(), path, last.text() + ", for " + limit.toSeconds() + " s");
  }

  /** The path stands for something else than what is to be read. */
  public static GfsException notOfKind(String path, FileKind kind) {
    return switch (kind) {
      case FOLDER -> new GfsException(Refusal.IS_A_FOLDER, path, "is a folder");
      case PLAIN ->
          new GfsException(Refusal.BAD_REQUEST, path, "is a plain file, not a file of records");
      case RECORDS ->
          new GfsException(Refusal.BAD_REQUEST, path, "is a file of records, not a plain one");
    };
  }

  /**
   * No replica of a chunk could be read.
   *
   * @param last what one of them said last; null if none has answered
   */
  static GfsException unreadable(String path, ChunkPlace place, Refused last) {
    if (place.lost()) {
      String cause = last == null ? "" : " (" + last.text() + ")";
      return GfsException.ofLostChunk(
          path, RefusalTexts.lost(place.index(), place.lastOn()) + cause);
    }
    if (place.replicas().isEmpty()) {
      return new GfsException(
          Refusal.FAILED,
          path,
          "no node that is there has chunk " + place.index() + RefusalTexts.lastOn(place.lastOn()));
    }
    String nodes =
        place.replicas().stream().map(Address::node).sorted().collect(Collectors.joining(", "));
    if (last == null) {
      return new GfsException(
          Refusal.FAILED, path, "no answer from " + nodes + ", which have chunk " + place.index());
    }
    // A chunkserver misses only its replica; the caller would conclude that the file is gone.
    Refusal why = last.why() == Refusal.NOT_FOUND ? Refusal.FAILED : last.why();
    return new GfsException(
        why, path, "chunk " + place.index() + " on " + nodes + ": " + last.text());
  }

  /**
   * Replicas with the nearest first (§2.7.2): that of the same node, then those of the same
   * machine, then those of the same subnet, then the others. As in the paper (§3.2), addresses tell
   * the distance: a client has no rack.
   *
   * @param turn drawn for each read, so that equally near ones share the load
   */
  static List<Address> nearestFirst(List<Address> replicas, Address self, int turn) {
    List<Address> sorted = new ArrayList<>(replicas);
    sorted.sort(Comparator.comparing(Address::node));
    Collections.rotate(sorted, turn);
    sorted.sort(Comparator.comparingInt(replica -> distance(replica, self)));
    return sorted;
  }

  private static int distance(Address replica, Address self) {
    if (replica.node().equals(self.node())) {
      return 0;
    }
    if (!self.host().isEmpty() && replica.host().equals(self.host())) {
      return 1;
    }
    return sharesSubnet(replica.host(), self.host()) ? 2 : 3;
  }

  /** Whether both are IPv4 addresses that differ only in their last byte. */
  private static boolean sharesSubnet(String one, String other) {
    int last = one.lastIndexOf('.') + 1;
    return last > 0
        && one.regionMatches(0, other, 0, last)
        && one.chars().allMatch(c -> c == '.' || (c >= '0' && c <= '9'));
  }
}
