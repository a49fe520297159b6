package dev.troupe.gfs.master;

import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsMessage.Locate;
import dev.troupe.gfs.GfsMessage.Places;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.GfsMessage.Stat;
import dev.troupe.gfs.GfsMessage.Status;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.master.chunks.Locations;
import dev.troupe.gfs.master.chunks.Server;
import dev.troupe.gfs.master.chunks.Servers;
import dev.troupe.gfs.master.metadata.ChunkEntry;
import dev.troupe.gfs.master.metadata.FileEntry;
import dev.troupe.gfs.master.metadata.Metadata;
import dev.troupe.gfs.master.metadata.Namespace;
import dev.troupe.gfs.master.metadata.Reads;
import dev.troupe.gfs.master.metadata.Turn;
import dev.troupe.gfs.protocol.ChunkPlace;
import dev.troupe.gfs.protocol.ObjectMessage;
import dev.troupe.net.Address;
import java.util.ArrayList;
import java.util.List;

/** Tells readers which chunkservers have the chunks of a file (§2.4). */
final class PlaceLookup {

  /** Chunks whose places come with a file's status, if the client wants that. */
  private static final int FIRST_PLACES = 32;

  private PlaceLookup() {}

  static GfsMessage.Answer stat(Turn turn, Servers servers, Locations locations, Stat ask) {
    GfsMessage.Answer answer = Reads.stat(turn.state().names(), ask);
    if (ask.wantsMetadata() && answer instanceof Status found) {
      Namespace names = turn.state().names();
      byte[] metadata = names.metadata(Reads.find(names, found.file().path()).id());
      return new ObjectMessage.ObjectFound(ask.id(), found.file(), metadata, List.of());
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
      Turn turn, Servers servers, Locations locations, long fileId) {
    return places(turn, servers, locations, turn.state().names().file(fileId), 0, FIRST_PLACES);
  }

  /** A deleted file is still found until it is forgotten, by those who were reading it. */
  static GfsMessage.Answer locate(Turn turn, Servers servers, Locations locations, Locate ask) {
    FileEntry file = turn.state().names().file(ask.fileId());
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
      Turn turn, Servers servers, Locations locations, FileEntry file, int first, int max) {
    Metadata state = turn.state();
    List<Long> handles = file.holder().chunks();
    int end = (int) Math.min(handles.size(), (long) first + max);
    List<ChunkPlace> places = new ArrayList<>();
    for (int index = first; index < end && places.size() < Reads.MAX_AT_ONCE; index++) {
      ChunkEntry chunk = state.chunk(handles.get(index));
      boolean lost = locations.isLost(turn, chunk);
      // Damaged replicas end a read, so nobody gets them while a good one may still be reported.
      List<Server> sources =
          lost ? servers.salvageable(chunk, file.kind()) : servers.readable(chunk, turn.nanos());
      List<Address> replicas = sources.stream().map(server -> server.address).toList();
      List<String> lastOn = lost || replicas.isEmpty() ? state.holders().of(chunk) : List.of();
      places.add(
          new ChunkPlace(
              index, chunk.handle(), chunk.settled(), replicas, lost, lastOn, file.row().range()));
    }
    return places;
  }
}
