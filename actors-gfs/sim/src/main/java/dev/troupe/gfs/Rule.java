package dev.troupe.gfs;

/** What must hold in a simulated run. */
final class Rule {

  static final String ONE_PRIMARY = "a version has one primary (§3.1)";
  static final String ON_ALL_REPLICAS =
      "what is acknowledged is on all replicas of the version (§3.1)";
  static final String UNCHANGED = "acknowledged bytes stay as they are (§2.7)";
  static final String READ_AS_WRITTEN = "a file is read as it was written";
  static final String RECORDS_ONCE = "each acknowledged record is read once (§3.3)";
  static final String READ_STAYS = "a record that somebody has read stays";
  static final String SNAPSHOT = "a snapshot stays as it was taken (§3.4)";
  static final String ONCE = "a request takes effect once, and in its turn";
  static final String MAY_LEAVE = "a chunkserver that may leave takes nothing acknowledged with it";
  static final String OTHER_DISKS = "a chunkserver goes on without a dead disk, and says so";
  static final String BALANCED = "a new chunkserver gets its share, and balancing ends (§4.3)";
  static final String MOVE_KEEPS = "a move costs a chunk no replica and no rack (§4.3)";
  static final String CHECKED = "a check finds what is wrong, and nothing else";

  static final String COMPACTED = "deleted small files give their room back, and compaction ends";

  static final String WITHIN_QUOTA = "a folder stays within its quota";
  static final String RECOUNT = "a quota's use is what its files and folders add up to";
  static final String DELETED_WITHIN_QUOTA = "a folder's deletions stay within its quota";
  static final String SPACE_BACK = "whoever deletes gets the room back";

  private Rule() {}
}
