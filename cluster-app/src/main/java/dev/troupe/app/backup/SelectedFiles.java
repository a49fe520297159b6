package dev.troupe.app.backup;

import dev.troupe.app.backup.Entry.Kind;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The entries of a list that a restore takes, under their new paths. */
record SelectedFiles(FileList list, Selection selection) {

  /** Returns when the snapshot was taken. */
  Instant read(FileList.Batches reader) throws IOException {
    if (selection.isAll()) {
      return list.read(reader);
    }
    Map<String, Entry> outside = linkedOutside();
    Map<String, String> standIns = new HashMap<>();
    return list.read(
        batch -> {
          List<Entry> taken = new ArrayList<>();
          for (Entry entry : batch) {
            if (selection.takes(entry.path())) {
              taken.add(moved(entry, outside, standIns));
            }
          }
          reader.take(taken);
        });
  }

  /** The first hard link to a file outside the selection becomes that file. */
  private Entry moved(Entry entry, Map<String, Entry> outside, Map<String, String> standIns) {
    String path = selection.moved(entry.path());
    if (entry.kind() != Kind.HARD_LINK) {
      return entry.at(path, entry.target());
    }
    Entry file = outside.get(entry.target());
    if (file == null) {
      return entry.at(path, selection.moved(entry.target()));
    }
    String standIn = standIns.putIfAbsent(file.path(), path);
    return standIn == null ? file.at(path, file.target()) : entry.at(path, standIn);
  }

  private Map<String, Entry> linkedOutside() throws IOException {
    Set<String> targets =
        list
            .find(
                it ->
                    it.kind() == Kind.HARD_LINK
                        && selection.takes(it.path())
                        && !selection.takes(it.target()))
            .stream()
            .map(Entry::target)
            .collect(Collectors.toSet());
    return targets.isEmpty()
        ? Map.of()
        : list.find(it -> targets.contains(it.path())).stream()
            .collect(Collectors.toMap(Entry::path, it -> it));
  }

  /** The saved folders above the target, the outermost first. */
  List<Entry> parents() throws IOException {
    return selection.isAll()
        ? List.of()
        : list.find(it -> it.kind() == Kind.FOLDER && selection.leadsToTarget(it.path()));
  }
}
