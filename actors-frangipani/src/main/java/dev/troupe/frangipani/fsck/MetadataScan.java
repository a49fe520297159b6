package dev.troupe.frangipani.fsck;

import dev.troupe.frangipani.FrangipaniClient;
import dev.troupe.frangipani.layout.Bucket;
import dev.troupe.frangipani.layout.Content;
import dev.troupe.frangipani.layout.FormatMark;
import dev.troupe.frangipani.layout.Holes;
import dev.troupe.frangipani.layout.Inode;
import dev.troupe.frangipani.layout.Layout;
import dev.troupe.frangipani.layout.Metadata;
import dev.troupe.frangipani.layout.Segment;
import dev.troupe.frangipani.petal.KeyRange;
import dev.troupe.frangipani.petal.Version;
import dev.troupe.frangipani.workstation.Call;
import dev.troupe.frangipani.workstation.Logs;
import dev.troupe.frangipani.workstation.SnapshotMount;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;

/** All metadata of a snapshot, in the heap: about 500 bytes for each file. */
public final class MetadataScan {
  public final SortedMap<Long, Inode> inodes = new TreeMap<>();
  final SortedMap<Long, Bucket> buckets = new TreeMap<>();
  final SortedMap<Long, Segment> segments = new TreeMap<>();
  final SortedMap<Long, String> damaged = new TreeMap<>();

  /** By inode, where its last committed byte ends. */
  final SortedMap<Long, Long> dataEnds = new TreeMap<>();

  /** By inode, what is left of holes in which Petal has bytes. */
  final SortedMap<Long, Holes> trueHoles = new TreeMap<>();

  Inode formatMark = new Inode(FormatMark.BLOCK);
  final Set<Long> orphans = new HashSet<>();
  long highestVersion;
  long blocks;

  private MetadataScan() {
    add(Metadata.blank(Layout.inode(Layout.ROOT)));
    add(Metadata.blank(Layout.segmentOf(Layout.ROOT)));
  }

  /** Each page is a call of its own, with its own time limit. */
  public static CompletionStage<MetadataScan> of(FrangipaniClient snapshot, LongConsumer progress) {
    MetadataScan scan = new MetadataScan();
    return scan.scan(Optional.empty(), snapshot, scan::readPage, progress)
        .thenCompose(
            read ->
                scan.inodes.values().stream().allMatch(inode -> inode.holes.isEmpty())
                    ? CompletableFuture.completedFuture(null)
                    : scan.scan(Optional.empty(), snapshot, scan::checkHoles, progress))
        .thenApply(all -> scan);
  }

  private interface Pass {
    void page(SnapshotMount mount, Optional<KeyRange> cursor, Call<Optional<KeyRange>> call);
  }

  private CompletionStage<Void> scan(
      Optional<KeyRange> cursor, FrangipaniClient snapshot, Pass pass, LongConsumer progress) {
    return snapshot
        .<Optional<KeyRange>>call(
            "fsck",
            (mount, call) ->
                mount.whenUsable(call, () -> pass.page((SnapshotMount) mount, cursor, call)))
        .thenCompose(
            next -> {
              progress.accept(blocks);
              return next.isEmpty()
                  ? CompletableFuture.completedFuture(null)
                  : scan(next, snapshot, pass, progress);
            });
  }

  /** A second pass, since a file's blocks may come before its inode. */
  private void checkHoles(
      SnapshotMount mount, Optional<KeyRange> cursor, Call<Optional<KeyRange>> call) {
    mount.petal.scan(
        cursor,
        (versions, next) -> {
          for (Version version : versions) {
            long block = version.key().block();
            Inode file = inodes.get(Layout.inodeOf(block));
            if (file != null
                && Layout.regionOf(block) == Layout.Region.DATA
                && file.holes.contains(Layout.offsetOf(block))
                && mount.hasBytes(block, version.length())) {
              int index = Holes.blockAt(Layout.offsetOf(block));
              trueHoles.put(
                  file.number(),
                  trueHoles.getOrDefault(file.number(), file.holes).without(index, index + 1));
            }
          }
          call.succeed(next);
        });
  }

  private void readPage(
      SnapshotMount mount, Optional<KeyRange> cursor, Call<Optional<KeyRange>> call) {
    List<Long> metadata = new ArrayList<>();
    if (cursor.isEmpty()) {
      metadata.addAll(mount.replayedBlocks());
      orphans.addAll(mount.orphans());
    }
    mount.petal.scan(
        cursor,
        (versions, next) -> {
          blocks += versions.size();
          for (Version version : versions) {
            long block = version.key().block();
            int length = mount.lengthOf(block, version.length());
            if (Layout.regionOf(block) == Layout.Region.DATA) {
              dataEnds.merge(
                  Layout.inodeOf(block),
                  length == 0 ? 0 : Layout.offsetOf(block) + length,
                  Math::max);
            } else if (Layout.regionOf(block) != Layout.Region.LOG) {
              metadata.add(block);
            }
          }
          Logs.readAll(
              mount::read,
              metadata,
              found -> {
                IntStream.range(0, found.size())
                    .forEach(i -> decode(metadata.get(i), found.get(i)));
                call.succeed(next);
              });
        });
  }

  private void decode(long block, byte[] bytes) {
    Content content = Content.of(block, bytes);
    if (content instanceof Content.Damaged bad) {
      damaged.put(block, bad.why());
    } else {
      add((Metadata) content);
    }
  }

  private void add(Metadata metadata) {
    highestVersion = Math.max(highestVersion, metadata.version);
    if (metadata.block == FormatMark.BLOCK) {
      formatMark = (Inode) metadata;
    } else if (metadata instanceof Inode inode && !inode.isFree()) {
      inodes.put(inode.number(), inode);
    } else if (metadata instanceof Bucket bucket) {
      buckets.put(bucket.block, bucket);
    } else if (metadata instanceof Segment segment) {
      segments.put(segment.block, segment);
    }
  }

  Collection<Bucket> bucketsOf(Inode directory) {
    return buckets
        .subMap(
            Layout.bucket(directory.number(), 0),
            Layout.bucket(directory.number(), directory.buckets))
        .values();
  }
}
