package dev.troupe.aurora.volume;

import dev.troupe.aurora.volume.VolumeMessage.InstanceReport;
import java.util.concurrent.atomic.LongAdder;

/** The counters behind {@link VolumeCounters}. */
final class Meters {
  final LongAdder commits = new LongAdder();
  final LongAdder redoMessages = new LongAdder();
  final LongAdder redoBytes = new LongAdder();
  final LongAdder streamBytes = new LongAdder();
  final LongAdder pageBytes = new LongAdder();
  final LongAdder cacheHits = new LongAdder();
  final LongAdder pageFetches = new LongAdder();
  final LongAdder gossipedRecords = new LongAdder();
  final LongAdder repairedPages = new LongAdder();
  final LongAdder damagedPages = new LongAdder();

  VolumeCounters read(InstanceReport instance, int segments) {
    return new VolumeCounters(
        commits.sum(),
        redoMessages.sum(),
        redoBytes.sum(),
        streamBytes.sum(),
        pageBytes.sum(),
        cacheHits.sum(),
        pageFetches.sum(),
        gossipedRecords.sum(),
        repairedPages.sum(),
        damagedPages.sum(),
        instance.vcl(),
        instance.vdl(),
        segments);
  }
}
