package dev.troupe.gfs.master;

import dev.troupe.gfs.CheckedFiles;
import dev.troupe.gfs.FileHealth;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.GfsMessage.Stat;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.common.NamespacePathRules;
import dev.troupe.gfs.master.chunks.Locations;
import dev.troupe.gfs.master.chunks.PlacementRules;
import dev.troupe.gfs.master.chunks.Server;
import dev.troupe.gfs.master.chunks.Servers;
import dev.troupe.gfs.master.metadata.ChunkEntry;
import dev.troupe.gfs.master.metadata.FileEntry;
import dev.troupe.gfs.master.metadata.Namespace;
import dev.troupe.gfs.master.metadata.NamespacePath;
import dev.troupe.gfs.master.metadata.Reads;
import dev.troupe.gfs.master.metadata.Turn;
import dev.troupe.gfs.protocol.OperatorMessage.Check;
import dev.troupe.gfs.protocol.OperatorMessage.Checked;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** One step of {@link Gfs#check}: compares what files need with what chunkservers have reported. */
public final class FileCheck {

  /** Files and chunks in one step, together: clients wait some milliseconds for it. */
  static final int STEP = 5_000;

  /** Characters in one answer, about. */
  private static final int MAX_TEXT = 50_000;

  private static final int MAX_NODES = 10;

  /** What is found of one file. */
  private static final class Count {
    final TreeSet<String> lastOn = new TreeSet<>();
    int chunks;
    int lost;
    int unavailable;
    int underReplicated;
    int misplaced;

    void goOnFrom(FileHealth begun) {
      chunks = Math.max(0, begun.chunks());
      lost = begun.lost();
      unavailable = begun.unavailable();
      underReplicated = begun.underReplicated();
      misplaced = begun.misplaced();
      lastOn.addAll(begun.lastOn());
    }

    FileHealth health(String path) {
      List<String> nodes = lastOn.stream().limit(MAX_NODES).toList();
      return new FileHealth(path, chunks, lost, unavailable, underReplicated, misplaced, nodes);
    }
  }

  private final Turn turn;
  private final Servers servers;
  private final Locations locations;
  private final boolean severalRacks;
  private final List<FileHealth> unhealthy = new ArrayList<>();
  private int left = STEP;
  private int text;
  private int files;
  private long chunks;

  public FileCheck(Turn turn, Servers servers, Locations locations) {
    this.turn = turn;
    this.servers = servers;
    this.locations = locations;
    this.severalRacks = locations.hasSeveralRacks(turn);
  }

  public GfsMessage.Answer answer(Check ask) {
    Namespace names = turn.state().names();
    if (Reads.stat(names, new Stat(ask.replyTo(), ask.id(), ask.path()))
        instanceof Refused refused) {
      return refused;
    }
    if (locations.hasJustBegun(turn)) {
      return new Refused(ask.id(), Refusal.NOT_YET, "not all chunkservers have registered yet");
    }
    NamespacePath top = NamespacePath.of(NamespacePathRules.normal(ask.path()));
    String after = ask.after();
    for (FileEntry file : names.filesBelow(top, after.isEmpty() ? null : NamespacePath.of(after))) {
      if (left <= 0 || text > MAX_TEXT) {
        return checked(ask, true, after, null);
      }
      String path = file.path().toString();
      Count count = new Count();
      if (ask.begun() != null && ask.begun().path().equals(path)) {
        count.goOnFrom(ask.begun());
      }
      if (!check(file, count)) {
        return checked(ask, true, after, count.health(path));
      }
      add(path, count);
      after = path;
    }
    return checked(ask, false, after, null);
  }

  private Checked checked(Check ask, boolean more, String after, FileHealth begun) {
    return new Checked(ask.id(), new CheckedFiles(files, chunks, unhealthy), more, after, begun);
  }

  private void add(String path, Count count) {
    left--;
    files++;
    chunks += count.chunks;
    if (count.lost + count.unavailable + count.underReplicated + count.misplaced > 0) {
      FileHealth health = count.health(path);
      unhealthy.add(health);
      text += health.toString().length();
    }
  }

  /** Returns whether it has come to the end of the file. */
  private boolean check(FileEntry file, Count count) {
    List<Long> handles = file.holder().chunks();
    for (; count.chunks < handles.size(); count.chunks++) {
      if (left-- <= 0) {
        return false;
      }
      ChunkEntry chunk = turn.state().chunk(handles.get(count.chunks));
      if (!chunk.isNew()) {
        check(file, chunk, count);
      }
    }
    return true;
  }

  private void check(FileEntry file, ChunkEntry chunk, Count count) {
    List<Server> heard = servers.withGood(chunk);
    heard.removeIf(server -> servers.isSuspected(server, turn.nanos()));
    if (heard.isEmpty()) {
      count.lastOn.addAll(turn.state().holders().of(chunk));
      if (locations.isLost(turn, chunk)) {
        count.lost++;
      } else {
        count.unavailable++;
      }
    } else if (locations.staying(turn, heard).size() < file.replication()) {
      count.underReplicated++;
    } else if (severalRacks && PlacementRules.isMisplaced(heard)) {
      count.misplaced++;
    }
  }
}
