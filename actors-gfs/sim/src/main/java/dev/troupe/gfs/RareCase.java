package dev.troupe.gfs;

/** A situation that few runs reach, and that GFS or its judge has to allow for. */
enum RareCase {
  VERSION_HIDDEN_BY_A_HOLE,
  LATE_ORDER_TO_COPY_REFUSED,
  RENAME_OF_A_DEAD_CLIENT,
  UNMOVED_CHUNK_LACKS_A_REPLICA,
  OTHER_REPLICA_ON_A_DEAD_DISK
}
