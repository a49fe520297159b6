package dev.troupe.frangipani.workstation;

import dev.troupe.frangipani.DirectoryEntry;
import dev.troupe.frangipani.Listing;
import dev.troupe.frangipani.layout.Bucket;
import dev.troupe.frangipani.layout.Inode;
import dev.troupe.frangipani.layout.Layout;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;

/**
 * A directory is a linear hash table: it grows by one {@link Bucket} at a time, so a lookup reads
 * one block and a change writes three at most, however large it is.
 */
public final class Directory {
  private static final int ENTRIES_PER_BUCKET = 32;
  private static final int BUCKETS_PER_PAGE = 16;
  private static final long END = 1L << Integer.SIZE;

  private Directory() {}

  /** Null if there is none. */
  static DirectoryEntry find(Transaction tx, Inode directory, String name) {
    DirectoryEntry entry = tx.bucket(blockOf(directory, name)).find(name);
    if (entry != null) {
      tx.onNamed(directory, entry);
    }
    return entry;
  }

  static boolean names(Transaction tx, Inode directory, String name, long inode) {
    DirectoryEntry entry = find(tx, directory, name);
    return entry != null && entry.inode() == inode;
  }

  /** Whether the inode has an entry in the bucket of this cursor. */
  public static boolean hasAt(Transaction tx, Inode directory, long cursor, long inode) {
    int bucket = bucketOf(Integer.reverse((int) cursor), directory.buckets);
    return tx.bucket(Layout.bucket(directory.number(), bucket)).entries().stream()
        .anyMatch(entry -> entry.inode() == inode);
  }

  public static void add(Transaction tx, Inode directory, String name, Inode child) {
    Inode edited = tx.edit(directory);
    DirectoryEntry entry = new DirectoryEntry(name, child.number(), child.kind);
    tx.edit(tx.bucket(blockOf(edited, name))).add(entry);
    tx.onCommit(() -> tx.onNamed(directory, entry));
    edited.touch(tx.now());
    if (++edited.size > (long) ENTRIES_PER_BUCKET * edited.buckets) {
      split(tx, edited);
    }
  }

  public static void remove(Transaction tx, Inode directory, String name) {
    Inode edited = tx.edit(directory);
    tx.edit(tx.bucket(blockOf(edited, name))).remove(name);
    edited.touch(tx.now());
    edited.size--;
  }

  private static void split(Transaction tx, Inode directory) {
    int count = directory.buckets++;
    Bucket old =
        tx.edit(tx.bucket(Layout.bucket(directory.number(), count - Integer.highestOneBit(count))));
    Bucket added = tx.put(new Bucket(Layout.bucket(directory.number(), count)));
    for (DirectoryEntry entry : List.copyOf(old.entries())) {
      if (blockOf(directory, entry.name()) == added.block) {
        old.remove(entry.name());
        added.add(entry);
      }
    }
  }

  /**
   * A cursor is a hash with its bits reversed. In that order a bucket is a range, which a split
   * only divides: no entry moves past a cursor.
   */
  public static Listing list(Transaction tx, Inode directory, long cursor) {
    int low = Integer.highestOneBit(directory.buckets);
    List<Long> blocks = new ArrayList<>();
    long at = cursor;
    while (at < END && blocks.size() < BUCKETS_PER_PAGE) {
      int bucket = bucketOf(Integer.reverse((int) at), directory.buckets);
      blocks.add(Layout.bucket(directory.number(), bucket));
      boolean isSplit = bucket >= low || bucket + low < directory.buckets;
      long width = END / (isSplit ? 2L * low : low);
      at += width - at % width;
    }
    blocks.forEach(tx::prefetch);
    List<DirectoryEntry> entries = new ArrayList<>();
    blocks.forEach(block -> entries.addAll(tx.bucket(block).entries()));
    tx.onListed(entries);
    return new Listing(
        Collections.unmodifiableList(entries),
        at < END ? OptionalLong.of(at) : OptionalLong.empty());
  }

  /** The cursor of a page that has this name in its first bucket. */
  public static long cursorOf(String name) {
    return Integer.toUnsignedLong(Integer.reverse(hash(name)));
  }

  public static long blockOf(Inode directory, String name) {
    return Layout.bucket(
        directory.number(), directory.buckets == 1 ? 0 : bucketOf(hash(name), directory.buckets));
  }

  private static int bucketOf(int hash, int buckets) {
    int low = Integer.highestOneBit(buckets);
    int bucket = hash & (2 * low - 1);
    return bucket < buckets ? bucket : bucket - low;
  }

  /** Part of the format: FNV-1a over the UTF-16 units, mixed once more. */
  private static int hash(String name) {
    long hash = 0xCBF29CE484222325L;
    for (int i = 0; i < name.length(); i++) {
      hash = (hash ^ name.charAt(i)) * 0x100000001B3L;
    }
    return (int) (((hash ^ (hash >>> 32)) * 0x9E3779B97F4A7C15L) >>> 32);
  }
}
