package dev.troupe.gfs.master.metadata;

import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsMessage.ListFolder;
import dev.troupe.gfs.GfsMessage.Listing;
import dev.troupe.gfs.GfsMessage.Locate;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.GfsMessage.Stat;
import dev.troupe.gfs.GfsMessage.Status;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.common.NamespacePathRules;
import dev.troupe.gfs.common.PackedListing;
import dev.troupe.gfs.common.Packer;
import dev.troupe.gfs.master.metadata.Namespace.Entry;
import dev.troupe.gfs.master.metadata.Tables.Table;
import dev.troupe.gfs.master.metadata.table.PackedTable;
import dev.troupe.gfs.protocol.AttributeMessage;
import dev.troupe.gfs.protocol.ObjectMessage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** Answers the requests that only read the namespace. */
public final class Reads {

  /** Files or chunks in one answer, at most. */
  public static final int MAX_AT_ONCE = 1_000;

  /** Characters of paths in one answer, about: messages stay well below what a connection takes. */
  private static final int MAX_TEXT = 256 << 10;

  private Reads() {}

  /** Whether a request changes nothing, and so may be answered anew each time it comes. */
  public static boolean isOne(GfsMessage.MasterRequest request) {
    return request instanceof Stat
        || request instanceof ListFolder
        || request instanceof Locate
        || request instanceof ObjectMessage.FindObject
        || request instanceof ObjectMessage.ListObjects
        || request instanceof AttributeMessage.Summarize
        || request instanceof GfsMessage.ListDeleted;
  }

  public static GfsMessage.Answer stat(Namespace names, Stat ask) {
    String text = NamespacePathRules.normal(ask.path());
    Namespace.Entry entry = find(names, text);
    return entry == null
        ? cannotFind(names, ask.id(), text).orElseThrow()
        : new Status(ask.id(), names.status(NamespacePath.of(text), entry));
  }

  /** Null where {@link #cannotFind} has a reason. */
  public static Namespace.Entry find(Namespace names, String path) {
    return NamespacePathRules.problem(path).isEmpty() ? names.entry(NamespacePath.of(path)) : null;
  }

  /** Each folder keeps its totals, so this takes no time for the files. */
  public static GfsMessage.Answer summarize(Namespace names, AttributeMessage.Summarize ask) {
    String text = NamespacePathRules.normal(ask.path());
    Optional<Refused> refused = cannotFind(names, ask.id(), text);
    if (refused.isPresent()) {
      return refused.get();
    }
    return new AttributeMessage.Summary(
        ask.id(), names.totals(names.entry(NamespacePath.of(text))).summary());
  }

  public static GfsMessage.Answer list(Namespace names, ListFolder ask) {
    String text = NamespacePathRules.normal(ask.path());
    Namespace.Entry entry = find(names, text);
    if (entry == null) {
      return cannotFind(names, ask.id(), text).orElseThrow();
    }
    NamespacePath path = NamespacePath.of(text);
    if (!entry.isFolder()) {
      return new Listing(ask.id(), List.of(names.status(path, entry)), false);
    }
    int max = Math.max(1, Math.min(MAX_AT_ONCE, ask.most()));
    Iterator<PackedTable.Row> rest =
        names
            .tables()
            .of(Tables.Table.ENTRIES)
            .within(entry.folderId(), Packer.encode(ask.after().concat("\0")))
            .iterator();
    List<Namespace.Entry> page = new ArrayList<>();
    for (int characters = 0; rest.hasNext() && page.size() < max && characters <= MAX_TEXT; ) {
      PackedTable.Row next = rest.next();
      characters += text.length() + 1 + next.name().length;
      page.add(Namespace.Entry.unpack(next.value()));
    }
    return new GfsMessage.Rows(ask.id(), pack(names, path, page), rest.hasNext());
  }

  /** Why there is nothing at a normal path; empty if there is. */
  public static Optional<Refused> cannotFind(Namespace names, long id, String path) {
    Optional<String> problem = NamespacePathRules.problem(path);
    if (problem.isPresent()) {
      return Optional.of(new Refused(id, Refusal.BAD_REQUEST, problem.get()));
    }
    NamespacePath at = NamespacePath.of(path);
    if (names.entry(at) != null) {
      return Optional.empty();
    }
    return Optional.of(
        NamespaceRules.fileAbove(names, at)
            .map(file -> new Refused(id, Refusal.NOT_A_FOLDER, file + " is a file"))
            .orElseGet(() -> new Refused(id, Refusal.NOT_FOUND, "there is no " + path)));
  }

  /** Makes a {@link PackedListing}, and reads each page of files once. */
  private static byte[] pack(Namespace names, NamespacePath folder, List<Entry> children) {
    long[] ids = new long[children.size()];
    Arrays.setAll(ids, i -> children.get(i).fileId());
    Arrays.sort(ids);
    byte[][] files = names.tables().of(Table.FILES).getAll(ids);
    Packer out = PackedListing.begin(folder.asFolder(), ids.length);
    for (Entry child : children) {
      byte[] row =
          child.isFolder()
              ? names.tables().get(Table.FOLDERS, child.folderId())
              : files[Arrays.binarySearch(ids, child.fileId())];
      PackedListing.add(out, child.isFolder() ? -child.folderId() : child.fileId(), row);
    }
    return out.toBytes();
  }
}
