package dev.troupe.mapreduce.task.limits;

import java.util.Locale;

/** Something of which tasks get a limited amount. */
enum Resource {
  /** Bytes that the kernel cannot take back: not the cache of files. */
  MEMORY(128L << 20, 1L << 50),

  /** Each thread counts, as it does for the kernel's limits. */
  PROCESSES(64, 3_000_000);

  /** A JVM needs so much. */
  final long min;

  /** With some slack above it, the kernel still takes this as a limit. */
  final long max;

  Resource(long min, long max) {
    this.min = min;
    this.max = max;
  }

  String setting() {
    return LimitSettings.SECTION + name().toLowerCase(Locale.ROOT);
  }

  String settingOfAll() {
    return setting() + "-of-all";
  }

  String figure(long amount) {
    return this == MEMORY ? (amount >> 20) + " MiB" : Long.toString(amount);
  }

  String text(long amount) {
    return figure(amount) + (this == MEMORY ? " of memory" : " processes and threads");
  }
}
