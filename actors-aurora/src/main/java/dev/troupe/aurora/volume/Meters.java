package dev.troupe.aurora.volume;

import dev.troupe.aurora.volume.VolumeMessage.InstanceReport;
import java.util.concurrent.atomic.LongAdder;
import org.apache.pekko.annotation.InternalApi;

/** The counters behind {@link VolumeCounters}. */
@InternalApi
public final class Meters {
  public final LongAdder commits = new LongAdder();
  public final LongAdder redoMessages = new LongAdder();
  public final LongAdder redoBytes = new LongAdder();
  public final LongAdder streamBytes = new LongAdder();
  public final LongAdder pageBytes = new LongAdder();
  public final LongAdder cacheHits = new LongAdder();
  public final LongAdder pageFetches = new LongAdder();
  public final LongAdder gossipedRecords = new LongAdder();
  public final LongAdder repairedPages = new LongAdder();
  public final LongAdder damagedPages = new LongAdder();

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
