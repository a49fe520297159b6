package dev.troupe.gfs;

import com.typesafe.config.ConfigFactory;
import dev.troupe.kryo.KryoCodec;
import dev.troupe.net.NetKryo;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Random;

/**
 * What the master's metadata take: run it with the test class path and a number of files. Each has
 * a chunk, and is one of a thousand in its folder. Times are the processor's.
 */
final class MasterFigures {

  private MasterFigures() {}

  public static void main(String[] args) {
    int files = args.length == 0 ? 300_000 : Integer.parseInt(args[0]);
    GfsSettings settings = GfsSettings.of(ConfigFactory.load());
    long before = used();
    long begin = processorNanos();
    MasterState state = MasterState.begin(new Random(1));
    for (int i = 0; i < files; i++) {
      state = state.after(file(settings, state, i));
    }
    say("to make one file", (processorNanos() - begin) / files, "ns");
    say("heap for each file", (used() - before) / files, "bytes");

    begin = processorNanos();
    MasterState.Checkpoint checkpoint = state.checkpoint();
    say("to gather a checkpoint", (processorNanos() - begin) / 1_000_000, "ms");
    begin = processorNanos();
    byte[] bytes = KryoCodec.of(new GfsKryo(), new NetKryo()).toBytes(checkpoint);
    say("to turn it into bytes", (processorNanos() - begin) / 1_000_000, "ms");
    say("of a checkpoint for each file", bytes.length / files, "bytes");
    begin = processorNanos();
    int read = MasterState.of(checkpoint).chunks().size();
    say("to read " + read + " files back", (processorNanos() - begin) / 1_000_000, "ms");

    begin = processorNanos();
    MasterState moved = change(state, new GfsEvent.Renamed("/data", "/moved"));
    say("to rename the folder of all", (processorNanos() - begin) / 1_000_000, "ms");
    begin = processorNanos();
    MasterState empty = change(moved, new GfsEvent.Deleted("/moved"));
    say("to delete it", (processorNanos() - begin) / 1_000_000, "ms");
    say("entries left", empty.names().entries().size(), "");
    say("files that were there", state.names().files().size(), "");
  }

  private static GfsEvent.Batch file(GfsSettings settings, MasterState state, int number) {
    long file = state.nextFileId();
    long handle = state.nextHandle();
    String path = "/data/folder-" + number / 1000 + "/part-" + number;
    return new GfsEvent.Batch(
        1_700_000_000_000L + number,
        List.of(
            new GfsEvent.DraftOpened(file, settings.chunkSize(), 3),
            new GfsEvent.ChunkAdded(file, handle),
            new GfsEvent.VersionRaised(handle, 1),
            new GfsEvent.VersionSettled(handle, 1, List.of("n1", "n2", "n3")),
            new GfsEvent.Published(file, path, 1_000)));
  }

  private static MasterState change(MasterState state, GfsEvent event) {
    return state.after(new GfsEvent.Batch(1_800_000_000_000L, List.of(event)));
  }

  /** What the thread has worked, whatever else the machine does. */
  private static long processorNanos() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }

  private static long used() {
    System.gc();
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }

  private static void say(String what, long figure, String unit) {
    System.out.printf("%,12d %-6s %s%n", figure, unit, what);
  }
}
