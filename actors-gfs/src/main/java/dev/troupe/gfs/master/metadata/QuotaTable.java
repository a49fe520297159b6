package dev.troupe.gfs.master.metadata;

import dev.troupe.gfs.common.FolderRow.Totals;
import dev.troupe.gfs.common.Packer;
import dev.troupe.gfs.common.Unpacker;
import dev.troupe.gfs.master.metadata.Tables.Table;
import dev.troupe.gfs.master.metadata.table.LazyIterators;
import dev.troupe.gfs.master.metadata.table.PackedTable;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The quotas of one {@link Namespace}, and what is charged to them from outside their folders:
 * staging folders and deletions. Immutable. All rows are found by paths, so a look-up takes time
 * for each part of its path, and none for the files.
 */
public record QuotaTable(Namespace names) {

  /** By path: a {@link QuotaRow}. */
  private static final long QUOTAS = 1;

  /** By the path of a staging folder: a {@link Charge}. */
  private static final long STAGED = 2;

  /** By the id of a hidden name: a {@link Charge}. */
  private static final long DELETED = 3;

  /** By a quota's path and the id of a hidden name, and so by age: nothing. */
  private static final long DELETED_BY_QUOTA = 4;

  /** What a tree has added to the rows of these quotas. */
  public record Charge(List<String> quotas, Totals totals) {
    static final Charge NONE = new Charge(List.of(), Totals.NONE);

    private static Charge unpack(byte[] value) {
      if (value == null) {
        return NONE;
      }
      Unpacker in = new Unpacker(value);
      Totals totals = Totals.unpack(in);
      List<String> quotas = new ArrayList<>();
      while (!in.isAtEnd()) {
        quotas.add(in.text());
      }
      return new Charge(quotas, totals);
    }

    private byte[] pack() {
      Packer out = totals.pack(new Packer());
      quotas.forEach(out::text);
      return quotas.isEmpty() ? null : out.toBytes();
    }
  }

  public boolean isEmpty() {
    return table().size() == 0;
  }

  /** One without limits if the path has none. */
  public QuotaRow quota(String path) {
    byte[] value = get(QUOTAS, path);
    return value == null ? QuotaRow.none(path) : QuotaRow.unpack(path, value);
  }

  /** What is at a path and below it; nothing if there is no such path. */
  public Totals totalsAt(String path) {
    Namespace.Entry entry = names.entry(NamespacePath.of(path));
    return entry == null ? Totals.NONE : names.totals(entry);
  }

  /** What counts towards the limits. */
  public Totals used(QuotaRow quota) {
    return totalsAt(quota.path()).plus(quota.staged(), 1);
  }

  /** The paths of the quotas towards which a file at this path counts, sorted. */
  public Set<String> holdingFor(String path) {
    Set<String> quotas = new TreeSet<>();
    for (String above : withAllAbove(path)) {
      quotas.add(above);
      quotas.addAll(staged(above).quotas());
    }
    quotas.removeIf(one -> !quota(one).hasLimit());
    return quotas;
  }

  /**
   * The paths of the quotas below a path, sorted.
   *
   * @param after the one behind which to begin; empty for all
   */
  public Iterator<String> below(String path, String after) {
    return keys(QUOTAS, NamespacePath.of(path).asFolder() + "/", after + '\0');
  }

  /** The staging folders that a change at this path may have changed. */
  List<String> stagedAround(String path) {
    List<String> found = new ArrayList<>(withAllAbove(path));
    found.removeIf(above -> get(STAGED, above) == null);
    keys(STAGED, path + "/", "").forEachRemaining(found::add);
    return found;
  }

  public Charge staged(String folder) {
    return Charge.unpack(get(STAGED, folder));
  }

  public Charge deleted(long hiddenId) {
    return Charge.unpack(get(DELETED, HiddenName.name("", hiddenId)));
  }

  /** The ids of the hidden names that are charged to a quota, the oldest first. */
  public Iterator<Long> deletions(String quota) {
    return LazyIterators.map(
        keys(DELETED_BY_QUOTA, quota + HiddenName.END_OF_PATH, ""), HiddenName::idOf);
  }

  QuotaTable withLimits(String path, long bytes, long files) {
    return changed(List.of(path), quota -> quota.limited(bytes, files));
  }

  /** With this charge in place of the folder's former one. */
  QuotaTable withStaged(String folder, Charge charge) {
    Charge old = staged(folder);
    return changed(old.quotas(), quota -> quota.withStaged(old.totals(), -1))
        .changed(charge.quotas(), quota -> quota.withStaged(charge.totals(), 1))
        .with(STAGED, folder, charge.pack());
  }

  /** With this charge in place of the deletion's former one. */
  QuotaTable withDeleted(long hiddenId, Charge charge) {
    Charge old = deleted(hiddenId);
    if (old.quotas().isEmpty() && charge.quotas().isEmpty()) {
      return this;
    }
    return changed(old.quotas(), quota -> quota.withDeleted(old.totals(), -1))
        .indexed(old.quotas(), hiddenId, null)
        .changed(charge.quotas(), quota -> quota.withDeleted(charge.totals(), 1))
        .indexed(charge.quotas(), hiddenId, PackedTable.NONE)
        .with(DELETED, HiddenName.name("", hiddenId), charge.pack());
  }

  private QuotaTable changed(List<String> quotas, UnaryOperator<QuotaRow> change) {
    QuotaTable now = this;
    for (String path : quotas) {
      now = now.with(QUOTAS, path, change.apply(quota(path)).pack());
    }
    return now;
  }

  private QuotaTable indexed(List<String> quotas, long hiddenId, byte[] value) {
    QuotaTable now = this;
    for (String path : quotas) {
      now = now.with(DELETED_BY_QUOTA, HiddenName.name(path, hiddenId), value);
    }
    return now;
  }

  /** Without the root, which has no quota. */
  private static List<String> withAllAbove(String path) {
    return Stream.iterate(NamespacePath.of(path), at -> !at.isRoot(), NamespacePath::parent)
        .map(NamespacePath::toString)
        .toList();
  }

  private Iterator<String> keys(long kind, String prefix, String from) {
    byte[] first = Packer.encode(from.compareTo(prefix) > 0 ? from : prefix);
    return LazyIterators.takeWhile(
        LazyIterators.map(
            table().within(kind, first).iterator(), row -> Unpacker.decode(row.name())),
        key -> key.startsWith(prefix));
  }

  private byte[] get(long kind, String key) {
    return table().get(kind, Packer.encode(key));
  }

  private QuotaTable with(long kind, String key, byte[] value) {
    return new QuotaTable(
        new Namespace(names.tables().with(Table.QUOTAS, kind, Packer.encode(key), value)));
  }

  private PackedTable table() {
    return names.tables().of(Table.QUOTAS);
  }
}
