package dev.troupe.gfs;

import dev.troupe.gfs.GfsMessage.ListFolder;
import dev.troupe.gfs.GfsMessage.Listing;
import dev.troupe.gfs.GfsMessage.Locate;
import dev.troupe.gfs.GfsMessage.Places;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.GfsMessage.Stat;
import dev.troupe.gfs.GfsMessage.Status;
import dev.troupe.net.Address;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** What clients are told that only look. */
final class MasterReads {

  /** Files or chunks in one answer, at most. */
  static final int MOST_AT_ONCE = 1_000;

  /** Characters of paths in one answer, about: messages stay well below what a connection takes. */
  private static final int MOST_TEXT = 256 << 10;

  /** Chunks whose places come with a file's status, if the client wants that. */
  private static final int FIRST_PLACES = 32;

  private MasterReads() {}

  /** Whether a request changes nothing, and so may be answered anew each time it comes. */
  static boolean isOne(GfsMessage.MasterRequest request) {
    return request instanceof Stat
        || request instanceof ListFolder
        || request instanceof Locate
        || request instanceof GfsMessage.FindObject
        || request instanceof GfsMessage.ListObjects
        || request instanceof GfsMessage.Summarize
        || request instanceof GfsMessage.ListDeleted;
  }

  static GfsMessage.Answer stat(
      MasterTurn turn, MasterServers servers, MasterLocations locations, Stat ask) {
    GfsMessage.Answer answer = stat(turn.state().names(), ask);
    if (ask.wantsMetadata() && answer instanceof Status found) {
      Namespace names = turn.state().names();
      byte[] metadata = names.metadata(find(names, found.file().path()).id());
      return new GfsMessage.ObjectFound(ask.id(), found.file(), metadata, List.of());
    }
    if (!ask.wantsPlaces()
        || !(answer instanceof Status status)
        || status.file().kind() != FileKind.PLAIN) {
      return answer;
    }
    return new Places(
        ask.id(), status.file(), firstPlaces(turn, servers, locations, status.file().fileId()));
  }

  static List<ChunkPlace> firstPlaces(
      MasterTurn turn, MasterServers servers, MasterLocations locations, long fileId) {
    return places(turn, servers, locations, turn.state().names().file(fileId), 0, FIRST_PLACES);
  }

  static GfsMessage.Answer stat(Namespace names, Stat ask) {
    String text = NamespacePathRules.normal(ask.path());
    Namespace.Entry entry = find(names, text);
    return entry == null
        ? cannotFind(names, ask.id(), text).orElseThrow()
        : new Status(ask.id(), names.status(NamespacePath.of(text), entry));
  }

  /** Null where {@link #cannotFind} has a reason. */
  private static Namespace.Entry find(Namespace names, String path) {
    return NamespacePathRules.problem(path).isEmpty() ? names.entry(NamespacePath.of(path)) : null;
  }

  /** Each folder keeps its totals, so this takes no time for the files. */
  static GfsMessage.Answer summarize(Namespace names, GfsMessage.Summarize ask) {
    String text = NamespacePathRules.normal(ask.path());
    Optional<Refused> refused = cannotFind(names, ask.id(), text);
    if (refused.isPresent()) {
      return refused.get();
    }
    return new GfsMessage.Summary(
        ask.id(), names.totals(names.entry(NamespacePath.of(text))).summary());
  }

  static GfsMessage.Answer list(Namespace names, ListFolder ask) {
    String text = NamespacePathRules.normal(ask.path());
    Namespace.Entry entry = find(names, text);
    if (entry == null) {
      return cannotFind(names, ask.id(), text).orElseThrow();
    }
    NamespacePath path = NamespacePath.of(text);
    if (!entry.isFolder()) {
      return new Listing(ask.id(), List.of(names.status(path, entry)), false);
    }
    int most = Math.max(1, Math.min(MOST_AT_ONCE, ask.most()));
    Iterator<PackedTable.Row> rest =
        names
            .tables()
            .of(MasterTables.Table.ENTRIES)
            .within(entry.folderId(), Packer.encode(ask.after().concat("\0")))
            .iterator();
    List<Namespace.Entry> page = new ArrayList<>();
    for (int characters = 0; rest.hasNext() && page.size() < most && characters <= MOST_TEXT; ) {
      PackedTable.Row next = rest.next();
      characters += text.length() + 1 + next.name().length;
      page.add(Namespace.Entry.unpack(next.value()));
    }
    byte[] rows = PackedListing.pack(names, path, page);
    return ask.takesRows()
        ? new GfsMessage.Rows(ask.id(), rows, rest.hasNext())
        : new Listing(ask.id(), PackedListing.unpack(rows), rest.hasNext());
  }

  /** Why there is nothing at a normal path; empty if there is. */
  static Optional<Refused> cannotFind(Namespace names, long id, String path) {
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

  /** A deleted file is still found until it is forgotten, by those who were reading it. */
  static GfsMessage.Answer locate(
      MasterTurn turn, MasterServers servers, MasterLocations locations, Locate ask) {
    MasterFile file = turn.state().names().file(ask.fileId());
    if (ask.fileId() == 0) {
      return new Refused(
          ask.id(), Refusal.IS_A_FOLDER, "it is a folder, and only files have chunks");
    }
    if (file == null) {
      return new Refused(ask.id(), Refusal.NOT_FOUND, "the file is deleted");
    }
    if (ask.firstChunk() < 0 || ask.most() < 1) {
      return new Refused(ask.id(), Refusal.BAD_REQUEST, "chunks are counted from 0");
    }
    return new Places(
        ask.id(),
        file.status(),
        places(turn, servers, locations, file, ask.firstChunk(), ask.most()));
  }

  private static List<ChunkPlace> places(
      MasterTurn turn,
      MasterServers servers,
      MasterLocations locations,
      MasterFile file,
      int first,
      int most) {
    MasterState state = turn.state();
    int end = (int) Math.min(file.chunks().size(), (long) first + most);
    List<ChunkPlace> places = new ArrayList<>();
    for (int index = first; index < end && places.size() < MOST_AT_ONCE; index++) {
      MasterChunk chunk = state.chunk(file.chunks().get(index));
      boolean lost = locations.isLost(turn, chunk);
      // Damaged replicas end a read, so nobody gets them while a good one may still be reported.
      List<MasterServer> sources =
          lost ? servers.salvageable(chunk, file.kind()) : servers.readable(chunk, turn.nanos());
      List<Address> replicas = sources.stream().map(server -> server.address).toList();
      List<String> lastOn = lost || replicas.isEmpty() ? state.holders().of(chunk) : List.of();
      places.add(new ChunkPlace(index, chunk.handle(), chunk.settled(), replicas, lost, lastOn));
    }
    return places;
  }
}
