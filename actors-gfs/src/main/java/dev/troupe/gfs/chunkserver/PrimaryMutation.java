package dev.troupe.gfs.chunkserver;

import dev.troupe.gfs.disk.Piece;
import dev.troupe.gfs.protocol.DataId;
import dev.troupe.net.Address;
import java.util.LinkedHashMap;
import java.util.Map;

/** One mutation that a primary has ordered, until all replicas have it. */
final class PrimaryMutation {
  final long serial;
  final long offset;

  /** Null for padding. */
  final DataId data;

  /** What is appended; null for padding. */
  final Piece piece;

  /** How much padding. */
  final long zeros;

  /** Who is told, and under which number: the last one with which each has asked. */
  final Map<Address, Long> askers = new LinkedHashMap<>();

  PrimaryMutation(long serial, long offset, DataId data, Piece piece, long zeros) {
    this.serial = serial;
    this.offset = offset;
    this.data = data;
    this.piece = piece;
    this.zeros = zeros;
  }
}
