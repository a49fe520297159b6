package dev.troupe.gfs.master.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsMessage.Delete;
import dev.troupe.gfs.GfsMessage.Rename;
import dev.troupe.gfs.GfsMessage.Undelete;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.common.FolderRow;
import dev.troupe.gfs.master.metadata.table.PackedTable;
import dev.troupe.gfs.protocol.GfsEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Random changes of the packed state, beside a plain map of paths. */
class NamespaceModelTest {
  private static final GfsSettings SETTINGS =
      GfsSettings.of(
          ConfigFactory.parseString("troupe.gfs.master.keep-deleted = 1h")
              .withFallback(ConfigFactory.load()));

  /**
   * @param files by their paths
   */
  private record Deletion(long id, Map<String, List<Long>> files) {}

  /** The handles of each file, by its path. */
  private final TreeMap<String, List<Long>> model = new TreeMap<>();

  private final List<Deletion> deletions = new ArrayList<>();
  private Metadata state = Metadata.begin(new Random(1));

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void namesTotalsAndReferencesStayRight(int seed) {
    Random random = new Random(seed);
    for (int step = 0; step < 600; step++) {
      switch (random.nextInt(10)) {
        case 0, 1, 2 -> put(path(random), random.nextInt(4));
        case 3 -> createRecords(path(random));
        case 4 -> rename(path(random), path(random));
        case 5 -> copy(path(random), path(random));
        case 6 -> delete(path(random));
        case 7 -> undelete(path(random));
        case 8 -> collect(random.nextInt(deletions.size() + 1) / 2, 3);
        default -> state = throughCheckpoint(state);
      }
      assertHolds(path(random));
    }
    List.of("/a", "/b", "/c").forEach(this::delete);
    collect(deletions.size(), Integer.MAX_VALUE);
    assertThat(state.names().size()).isZero();
    assertThat(state.chunks().size()).isZero();
    assertThat(state.names().tables().heapBytes()).as("three empty folders").isLessThan(150);
  }

  @Test
  void renamingOrHidingAFolderChangesNoPageOfItsFiles() {
    for (int i = 0; i < 2_000; i++) {
      put("/data/in/part-" + i, 1);
    }
    PackedTable files = state.names().tables().of(Tables.Table.FILES);
    assertThat(state.names().tables().heapBytes() / 2_000).isLessThan(80);
    rename("/data", "/a much longer name");
    delete("/a much longer name");
    assertThat(state.names().tables().of(Tables.Table.FILES)).isSameAs(files);
  }

  private static String path(Random random) {
    StringBuilder path = new StringBuilder();
    for (int depth = random.nextInt(3); depth >= 0; depth--) {
      path.append('/').append((char) ('a' + random.nextInt(3)));
    }
    return path.toString();
  }

  private boolean take(Decision decision) {
    state = state.after(new GfsEvent.Batch(5, decision.events()));
    return !decision.events().isEmpty();
  }

  private Map<String, List<Long>> at(Map<String, List<Long>> files, String path, String newPath) {
    Map<String, List<Long>> found = new TreeMap<>();
    files.forEach(
        (file, chunks) -> {
          if ((file + "/").startsWith(path + "/")) {
            found.put(newPath + file.substring(path.length()), chunks);
          }
        });
    return found;
  }

  private void put(String path, int chunks) {
    long id = state.nextFileId();
    state = state.after(new GfsEvent.DraftOpened(id, 1_024, 2), 5);
    List<Long> handles = new ArrayList<>();
    for (int i = 0; i <= chunks; i++) {
      handles.add(state.nextHandle());
      state = state.after(new GfsEvent.ChunkAdded(id, state.nextHandle()), 5);
    }
    GfsMessage.Publish ask = new GfsMessage.Publish(null, 1, id, path, chunks * 1_024L, true);
    if (take(FileRules.publish(state.names(), ask, 5))) {
      model.put(path, handles.subList(0, chunks));
    } else {
      state = state.after(new GfsEvent.DraftDropped(id), 5);
    }
  }

  private void createRecords(String path) {
    GfsMessage.CreateRecords ask = new GfsMessage.CreateRecords(null, 1, path, 0, 0);
    if (take(FileRules.createRecords(SETTINGS, state.names(), ask, state.nextFileId(), 5))) {
      model.put(path, List.of());
    }
  }

  private void rename(String from, String to) {
    if (take(NamespaceRules.rename(state.names(), new Rename(null, 1, from, to, true)))) {
      Map<String, List<Long>> moved = at(model, from, to);
      model.keySet().removeAll(at(model, from, from).keySet());
      model.putAll(moved);
    }
  }

  private void copy(String from, String to) {
    Namespace names = state.names();
    if (names.entry(NamespacePath.of(from)) != null
        && names.entry(NamespacePath.of(to)) == null
        && NamespaceRules.fileAbove(names, NamespacePath.of(to)).isEmpty()) {
      state = state.copied(NamespacePath.of(from), NamespacePath.of(to), 5);
      model.putAll(at(model, from, to));
    }
  }

  private void delete(String path) {
    long id = state.nextFileId();
    if (take(DeletionRules.delete(SETTINGS, state, new Delete(null, 1, path, true)))) {
      Map<String, List<Long>> files = at(model, path, path);
      deletions.add(new Deletion(id, files));
      model.keySet().removeAll(files.keySet());
    }
  }

  private void undelete(String path) {
    Decision decision = DeletionRules.undelete(state.names(), new Undelete(null, 1, path, 0, path));
    long newest =
        deletions.stream()
            .filter(one -> one.files().containsKey(path))
            .mapToLong(Deletion::id)
            .max()
            .orElse(0);
    if (take(decision)) {
      GfsEvent.Undeleted event = (GfsEvent.Undeleted) decision.events().get(0);
      assertThat(event.id()).isGreaterThanOrEqualTo(newest);
      Deletion from =
          deletions.stream().filter(one -> one.id() == event.id()).findFirst().orElseThrow();
      model.putAll(at(from.files(), path, path));
      from.files().keySet().removeAll(at(from.files(), path, path).keySet());
      deletions.removeIf(one -> one.id() == event.id() && event.below().isEmpty());
    } else if (newest != 0) {
      assertThat(((GfsMessage.Refused) decision.answer()).why()).isNotEqualTo(Refusal.NOT_FOUND);
    }
  }

  private void collect(int expiring, int max) {
    List<Deletion> oldest = deletions.subList(0, expiring);
    state = state.after(new GfsEvent.Expired(oldest.stream().map(Deletion::id).toList(), false), 6);
    oldest.clear();
    state = state.after(new GfsEvent.Collected(max), 6);
    List<Long> garbage = new ArrayList<>();
    state.names().unnamed().after(0).forEach(file -> garbage.add(file.id()));
    state = state.after(new GfsEvent.Forgotten(garbage), 7);
  }

  private static Metadata throughCheckpoint(Metadata state) {
    List<Checkpoint.Piece> pieces = new ArrayList<>();
    Checkpoint.pieces(state, 300).forEachRemaining(pieces::add);
    return Checkpoint.of(state, pieces.size()).state(pieces);
  }

  private void assertHolds(String path) {
    Map<String, List<Long>> live = new TreeMap<>();
    List<List<Long>> hidden = new ArrayList<>();
    Map<Long, Integer> references = new TreeMap<>();
    for (FileEntry file : state.names().files().after(0)) {
      file.chunks().forEach(handle -> references.merge(handle, 1, Integer::sum));
      if (file.isHidden()) {
        hidden.add(file.chunks());
      } else if (!file.isDeleted()) {
        live.put(file.path().toString(), file.chunks());
        file.chunks().forEach(this::assertCaredFor);
      }
    }
    assertThat(live).isEqualTo(model);
    assertThat(hidden.stream().map(List::toString).sorted().toList())
        .isEqualTo(
            deletions.stream()
                .flatMap(one -> one.files().values().stream())
                .map(List::toString)
                .sorted()
                .toList());
    references.forEach((handle, count) -> assertThat(state.references(handle)).isEqualTo(count));
    assertThat(state.chunks().size()).isEqualTo(references.size());
    Stream.of("", path).forEach(this::assertTotals);
  }

  private void assertCaredFor(long handle) {
    ChunkEntry chunk = state.chunk(handle);
    FileEntry file = state.names().file(chunk.fileId());
    assertThat(file.isDeleted() || file.isHidden()).isFalse();
    assertThat(file.chunks().get(chunk.index())).isEqualTo(handle);
  }

  private void assertTotals(String path) {
    NamespacePath top = path.isEmpty() ? NamespacePath.ROOT : NamespacePath.of(path);
    Map<String, List<Long>> files = at(model, path, path);
    Namespace.Entry entry = state.names().entry(top);
    FolderRow.Totals totals = entry == null ? FolderRow.Totals.NONE : state.names().totals(entry);
    assertThat(totals.files()).isEqualTo(files.size());
    assertThat(totals.space())
        .isEqualTo(files.values().stream().mapToLong(List::size).sum() * 2_048);
    List<String> walked = new ArrayList<>();
    NamespacePath after = null;
    while (state.names().filesBelow(top, after).iterator().hasNext()) {
      after = state.names().filesBelow(top, after).iterator().next().path();
      walked.add(after.toString());
    }
    assertThat(walked).isEqualTo(List.copyOf(files.keySet()));
    walked.removeIf(
        file -> state.names().status(NamespacePath.of(file)).kind() != FileKind.RECORDS);
    assertThat(state.names().recordsAt(top).stream().map(file -> file.path().toString()).toList())
        .isEqualTo(walked);
  }
}
