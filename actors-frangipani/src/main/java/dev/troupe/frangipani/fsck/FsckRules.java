package dev.troupe.frangipani.fsck;

import dev.troupe.frangipani.DirectoryEntry;
import dev.troupe.frangipani.Finding;
import dev.troupe.frangipani.layout.Bucket;
import dev.troupe.frangipani.layout.FormatMark;
import dev.troupe.frangipani.layout.Holes;
import dev.troupe.frangipani.layout.Inode;
import dev.troupe.frangipani.layout.Layout;
import dev.troupe.frangipani.layout.Segment;
import dev.troupe.frangipani.workstation.Directory;
import dev.troupe.frangipani.workstation.Transaction;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** What a sound file system is. */
public final class FsckRules {
  public record Problem(Finding finding, Consumer<Transaction> repair) {}

  private record Name(long directory, String name) {}

  private final MetadataScan disk;
  private final Map<Long, Name> firstNames = new HashMap<>();
  private final Map<Long, Integer> links = new HashMap<>();
  private final List<Problem> problems = new ArrayList<>();

  private FsckRules(MetadataScan disk) {
    this.disk = disk;
  }

  /** In the order of their kinds, which is the order in which to repair them. */
  public static List<Problem> check(MetadataScan disk) {
    FormatMark.requireKnown(disk.formatMark);
    FsckRules rules = new FsckRules(disk);
    rules.walk(disk.inodes.get(Layout.ROOT));
    rules.findUnreachable();
    disk.damaged.forEach(rules::reportDamage);
    disk.inodes.values().forEach(rules::checkInode);
    disk.segments.values().forEach(segment -> segment.taken().forEach(rules::checkTaken));
    disk.dataEnds.forEach(rules::checkData);
    disk.trueHoles.forEach(rules::reportHoles);
    rules.problems.sort(Comparator.comparing(problem -> problem.finding().kind()));
    return rules.problems;
  }

  private void walk(Inode top) {
    links.put(top.number(), 1);
    Deque<Inode> directories = new ArrayDeque<>(top.isDirectory() ? List.of(top) : List.of());
    while (!directories.isEmpty()) {
      Inode directory = directories.remove();
      disk.bucketsOf(directory)
          .forEach(
              bucket ->
                  bucket.entries().forEach(entry -> follow(directory, bucket, entry, directories)));
      long count =
          disk.bucketsOf(directory).stream().mapToLong(bucket -> bucket.entries().size()).sum();
      if (count != directory.size) {
        report(
            Finding.Kind.WRONG_SIZE,
            directory.number(),
            "it has " + count + " entries, and counts " + directory.size,
            Repairs.ifUnchanged(directory, (tx, inode) -> inode.size = count));
      }
    }
  }

  private void follow(
      Inode directory, Bucket bucket, DirectoryEntry entry, Deque<Inode> directories) {
    Inode child = disk.inodes.get(entry.inode());
    firstNames.putIfAbsent(entry.inode(), new Name(directory.number(), entry.name()));
    Optional<String> fault = fault(directory, bucket, entry, child);
    if (fault.isPresent()) {
      report(
          Finding.Kind.BAD_ENTRY,
          directory.number(),
          "its entry " + entry.name() + " " + fault.get(),
          Repairs.removeEntry(directory, bucket.block, entry, Optional.ofNullable(child)));
    } else {
      links.merge(entry.inode(), 1, Integer::sum);
      if (child.isDirectory()) {
        directories.add(child);
      }
    }
  }

  private Optional<String> fault(
      Inode directory, Bucket bucket, DirectoryEntry entry, Inode child) {
    if (child == null || child.kind != entry.kind()) {
      return Optional.of(
          "names inode "
              + entry.inode()
              + ", which is no "
              + entry.kind().name().toLowerCase(Locale.ROOT));
    } else if (child.isDirectory() && links.containsKey(entry.inode())) {
      return Optional.of("is a second name of a directory");
    }
    return Directory.blockOf(directory, entry.name()) == bucket.block
        ? Optional.empty()
        : Optional.of("is in a wrong bucket");
  }

  /**
   * The tops of lost trees first, so that each tree is found whole; what remains then hangs on a
   * cycle.
   */
  private void findUnreachable() {
    List<Inode> lost =
        disk.inodes.values().stream()
            .filter(inode -> inode.links != 0 && !links.containsKey(inode.number()))
            .toList();
    Set<Long> children =
        lost.stream()
            .flatMap(inode -> disk.bucketsOf(inode).stream())
            .flatMap(bucket -> bucket.entries().stream())
            .map(DirectoryEntry::inode)
            .collect(Collectors.toSet());
    for (Inode inode :
        lost.stream()
            .sorted(
                Comparator.comparing((Inode one) -> children.contains(one.number()))
                    .thenComparing(one -> !one.isDirectory()))
            .toList()) {
      if (!links.containsKey(inode.number())) {
        firstNames.put(inode.number(), new Name(0, ""));
        report(
            Finding.Kind.UNREACHABLE,
            inode.number(),
            "no path leads to it",
            Repairs.ifUnchanged(inode, Repairs::reconnect));
        walk(inode);
      }
    }
  }

  private void reportDamage(long block, String why) {
    String part = Layout.regionOf(block).name().toLowerCase(Locale.ROOT);
    String where = Layout.inodeOf(block) == 0 ? "segment " + block : path(Layout.inodeOf(block));
    problems.add(
        new Problem(
            new Finding(
                Finding.Kind.DAMAGED_BLOCK, where, "the " + part + " cannot be read: " + why),
            Repairs.blank(block, disk.highestVersion)));
  }

  private void checkInode(Inode inode) {
    long number = inode.number();
    Segment segment = disk.segments.get(Layout.segmentOf(number));
    if (segment == null || !segment.isTaken(number)) {
      report(
          Finding.Kind.WRONG_BITMAP, number, "the bitmap has it as free", Repairs.setBit(number));
    }
    int names = links.getOrDefault(number, 0);
    if (names != inode.links) {
      report(
          Finding.Kind.WRONG_LINKS,
          number,
          "it has " + names + " names, and counts " + inode.links,
          Repairs.ifUnchanged(inode, (tx, edited) -> edited.links = names));
    } else if (names == 0 && !disk.orphans.contains(number)) {
      report(
          Finding.Kind.FORGOTTEN_ORPHAN,
          number,
          "it is deleted, and no workstation will free it",
          Repairs.ifUnchanged(inode, (tx, edited) -> tx.writer().orphans().freeOrKeep(tx, edited)));
    }
  }

  private void checkTaken(long number) {
    if (number > Layout.ROOT && !disk.inodes.containsKey(number)) {
      report(
          Finding.Kind.WRONG_BITMAP,
          number,
          "it is free, and the bitmap has it as taken",
          Repairs.setBit(number));
    }
  }

  private void checkData(long number, long end) {
    long size = disk.inodes.containsKey(number) ? disk.inodes.get(number).dataBytes() : 0;
    if (end > size) {
      report(
          Finding.Kind.STRAY_DATA,
          number,
          "it has " + size + " bytes, and Petal has some up to " + end,
          Repairs.cutStrayBytes(number));
    }
  }

  private void reportHoles(long number, Holes left) {
    report(
        Finding.Kind.WRONG_HOLES,
        number,
        "Petal has bytes in one of its holes",
        Repairs.ifUnchanged(disk.inodes.get(number), (tx, edited) -> edited.holes = left));
  }

  private void report(Finding.Kind kind, long inode, String what, Consumer<Transaction> repair) {
    problems.add(new Problem(new Finding(kind, path(inode), what), repair));
  }

  private String path(long inode) {
    StringBuilder path = new StringBuilder();
    long at = inode;
    for (Name name = firstNames.get(at);
        name != null && name.directory() != 0;
        name = firstNames.get(at)) {
      path.insert(0, "/" + name.name());
      at = name.directory();
    }
    if (at != Layout.ROOT) {
      return "inode " + at + path;
    }
    return path.isEmpty() ? "/" : path.toString();
  }
}
