package dev.troupe.gfs.client;

import dev.troupe.gfs.GfsClientWorld;
import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsMessage.Answer;
import dev.troupe.gfs.GfsMessage.Bytes;
import dev.troupe.gfs.GfsMessage.BytesToVerify;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.disk.LocalReplica;
import dev.troupe.gfs.disk.Unverified;
import dev.troupe.gfs.protocol.ChunkPlace;
import dev.troupe.net.Address;
import dev.troupe.net.LentBytes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Reads pieces of chunks (§2.4): from the nearest replica, and from another one if that fails. */
final class ReadPieces {

  /** So many chunks are asked for in one trip to the master. */
  private static final int PLACES = 32;

  /** So often may all replicas be found damaged; the master may know of another one by then. */
  private static final int DAMAGED_ROUNDS = 3;

  private final GfsClientWorld world;
  private final Calls calls;
  private final MasterCalls master;
  private final LocalReads local;
  private final ReadPlaces places;
  private final ReadWindows windows = new ReadWindows();
  private final Map<ReadPlaces.Chunk, List<Reading>> locating = new LinkedHashMap<>();

  /** Nodes that have not answered, and until when others are asked first. */
  private final Map<String, Long> silent = new LinkedHashMap<>();

  ReadPieces(GfsClientWorld world, Calls calls, MasterCalls master, LocalReads local) {
    this.local = local;
    this.world = world;
    this.calls = calls;
    this.master = master;
    this.places = new ReadPlaces(world.settings().cachedPlaces());
  }

  /**
   * One piece of a file.
   *
   * @param path for the message of a failure
   * @param most bytes at most; 0 to learn the chunk's length alone
   * @param whole whether all these bytes must be there: a replica that ends sooner is damaged
   * @param scan null unless the piece is read for a scan
   * @param modifiedMillis of the file; 0 if unknown
   */
  record Piece(
      String path,
      ReadPlaces.Chunk chunk,
      long offset,
      int most,
      boolean whole,
      ScanPiece scan,
      long modifiedMillis) {
    Piece(String path, ReadPlaces.Chunk chunk, long offset, int most, boolean whole) {
      this(path, chunk, offset, most, whole, null, 0);
    }
  }

  /** Reads one piece. */
  void read(Piece piece, Consumer<Bytes> onBytes, Consumer<GfsException> onFailure) {
    read(piece, world.clock().monotonicNanos(), onBytes, onFailure);
  }

  /** The same for a call whose time has begun earlier. */
  void read(
      Piece piece, long beganNanos, Consumer<Bytes> onBytes, Consumer<GfsException> onFailure) {
    new Reading(piece, beganNanos, onBytes, onFailure).begin();
  }

  /** Asks the chunkserver of this node for its replica's file, as for a read of its last byte. */
  void askOwnReplica(ChunkPlace place, long length, Consumer<Optional<LocalReplica>> onAnswer) {
    String node = calls.self().node();
    Optional<Address> own =
        place.replicas().stream().filter(server -> server.node().equals(node)).findAny();
    if (own.isEmpty() || place.packed() != null || !world.settings().localReads()) {
      onAnswer.accept(Optional.empty());
      return;
    }
    calls.ask(
        own.get(),
        (self, id) ->
            new GfsMessage.Read(
                self, id, place.handle(), place.version(), length - 1, 1, true, true),
        1,
        answer ->
            onAnswer.accept(
                answer.orElse(null) instanceof GfsMessage.ReplicaFile file
                    ? Optional.of(local.learn(own.get(), place, file))
                    : Optional.empty()));
  }

  /** The master has told where chunks are. */
  void learn(GfsMessage.Places answer) {
    answer.chunks().forEach(place -> places.putIfKnown(answer.file().fileId(), place));
  }

  /** The chunk may have another version now. */
  void forget(ReadPlaces.Chunk chunk) {
    places.forget(chunk);
    locating.remove(chunk); // The master is asked anew; who waits already gets the older answer.
  }

  private void locate(Reading reading) {
    List<Reading> waiting = locating.get(reading.chunk);
    // A question lasts until the time of its first reader is over: too long for an older one.
    if (waiting != null && reading.beganNanos - waiting.get(0).beganNanos >= 0) {
      waiting.add(reading);
      return;
    }
    List<Reading> all = new ArrayList<>(List.of(reading));
    locating.put(reading.chunk, all);
    long fileId = reading.chunk.fileId();
    int first = reading.chunk.index();
    master.ask(
        reading.piece.path(),
        reading.beganNanos,
        (self, id) -> new GfsMessage.Locate(self, id, fileId, first, PLACES),
        answer -> {
          List<ChunkPlace> found = ((GfsMessage.Places) answer).chunks();
          found.forEach(place -> places.put(fileId, place));
          locating.remove(reading.chunk, all);
          // Looked up once: the first that gets nowhere with it forgets it.
          ChunkPlace place = places.get(reading.chunk);
          boolean late = place == null && !found.isEmpty();
          all.forEach(late ? this::locate : waiter -> waiter.located(place));
        },
        failure -> {
          locating.remove(reading.chunk, all);
          for (Reading waiter : all) {
            if (reading.isLate() && !waiter.isLate()) {
              locate(waiter);
            } else {
              waiter.fail(failure);
            }
          }
        });
  }

  private boolean isSilent(Address server) {
    Long until = silent.get(server.node());
    return until != null && until - world.clock().monotonicNanos() > 0;
  }

  private final class Reading {
    private final Piece piece;
    private final ReadPlaces.Chunk chunk;
    private final Consumer<Bytes> onBytes;
    private final Consumer<GfsException> onFailure;
    private final long beganNanos;
    private final Deque<Address> untried = new ArrayDeque<>();

    /** Answers of this round that may end too soon; they count only if no replica knows better. */
    private final List<Bytes> torn = new ArrayList<>();

    private ChunkPlace place;
    private Refused refusal;
    private int damaged;
    private int damagedRounds;

    /** Whether the master was asked anew, because a packed file may have grown since. */
    private boolean askedAnew;

    Reading(
        Piece piece, long beganNanos, Consumer<Bytes> onBytes, Consumer<GfsException> onFailure) {
      this.piece = piece;
      this.beganNanos = beganNanos;
      this.chunk = piece.chunk();
      this.onBytes = onBytes;
      this.onFailure = onFailure;
    }

    void begin() {
      place = places.get(chunk);
      // Only the master's word of this moment ends a read: the holder may be back.
      if (place == null || place.lost()) {
        locate(this);
      } else {
        tryAll();
      }
    }

    /**
     * @param found null if there is no such chunk
     */
    void located(ChunkPlace found) {
      place = found;
      if (place == null) {
        fail(
            new GfsException(
                Refusal.NOT_FOUND,
                piece.path(),
                "the file has no chunk " + chunk.index() + " any more"));
      } else if (place.lost() && place.replicas().isEmpty()) {
        fail(Rules.unreadable(piece.path(), place, null));
      } else {
        tryAll();
      }
    }

    private void tryAll() {
      if (place.packed() != null && !askedAnew && (!piece.whole() || most() < piece.most())) {
        askedAnew = true;
        forget(chunk);
        locate(this);
        return;
      }
      if (place.version() == 0 && !piece.whole()) {
        // Nobody could write to it before the master was asked; there may be no replica yet.
        places.forget(chunk);
        onBytes.accept(new Bytes(0, new byte[0], 0, false));
        return;
      }
      damaged = 0;
      torn.clear();
      int drawn = world.random().nextInt(1 << 16);
      boolean fresh = ReadRules.isFresh(piece.modifiedMillis(), world.clock().wallMillis());
      int first = ReadRules.firstReplica(calls.self(), place, fresh, piece.most(), drawn);
      List<Address> nearest = Rules.nearestFirst(place.replicas(), calls.self(), first);
      nearest.stream().filter(server -> !isSilent(server)).forEach(untried::add);
      nearest.stream().filter(ReadPieces.this::isSilent).forEach(untried::add);
      tryNext();
    }

    private int most() {
      return ReadRules.most(place, piece.offset(), piece.most());
    }

    private long offset() {
      return ReadRules.start(place) + piece.offset();
    }

    /** Local reads know nothing of a file's start in a pack. */
    private boolean readsFile(Address server) {
      return place.packed() == null && local.suits(server, piece);
    }

    private void deliver(Bytes read) {
      onBytes.accept(
          place.packed() == null
              ? read
              : new Bytes(read.id(), read.bytes(), place.packed().length(), false));
    }

    private void tryNext() {
      if (!torn.isEmpty() && torn.size() == place.replicas().size()) {
        deliver(Collections.max(torn, Comparator.comparingLong(Bytes::length)));
        return;
      }
      Address server = untried.poll();
      if (server == null) {
        startOver();
        return;
      }
      LocalReplica file = readsFile(server) ? local.known(server, place, piece) : null;
      if (file == null) {
        ask(server, true);
      } else {
        readFile(server, file);
      }
    }

    /** A disk that hangs must hold the reader up no longer than a silent chunkserver does. */
    private void readFile(Address server, LocalReplica file) {
      long id = calls.nextId();
      calls.await(
          id,
          world.settings().serverWait(),
          new Calls.Call() {
            @Override
            public void onAnswer(Answer answer) {
              if (answer instanceof Bytes bytes) {
                succeeded(server, bytes);
              } else {
                local.pause(server);
                ask(server, false); // So the chunkserver learns of any damage (§5.2).
              }
            }

            @Override
            public void onWaitOver() {
              local.timedOut(server);
              ended(server, Optional.empty());
            }
          });
      local.read(id, file, piece);
    }

    private void ask(Address server, boolean verifies) {
      windows.enter(server.node(), piece.most(), () -> send(server, verifies), this::tryNext);
    }

    private void send(Address server, boolean verifies) {
      calls.ask(
          server,
          (self, id) ->
              new GfsMessage.Read(
                  self,
                  id,
                  place.handle(),
                  place.version(),
                  offset(),
                  most(),
                  verifies,
                  verifies && readsFile(server)),
          1,
          answer -> {
            windows.leave(server.node(), piece.most(), answer.isPresent());
            if (answer.orElse(null) instanceof BytesToVerify got) {
              verify(server, got);
            } else if (answer.orElse(null) instanceof GfsMessage.ReplicaFile file) {
              readFile(server, local.learn(server, place, file));
            } else {
              ended(server, answer);
            }
          });
    }

    /**
     * Wrong bytes may be damage, or the replica was cut while they left. The chunkserver tells
     * which by verifying them itself, and so it learns of the damage (§5.2).
     */
    private void verify(Address server, BytesToVerify got) {
      LentBytes lent = got.bytes();
      if (!Unverified.fit(offset(), lent.buffer(), got.sums())) {
        lent.close();
        ask(server, false);
      } else if (piece.scan() != null && lent.buffer().limit() == piece.most()) {
        piece.scan().keep(lent);
        succeeded(server, new Bytes(got.id(), new byte[0], got.length(), false));
      } else {
        byte[] bytes = lent.toArray();
        lent.close();
        ended(server, Optional.of(new Bytes(got.id(), bytes, got.length(), got.torn())));
      }
    }

    private void succeeded(Address server, Bytes answer) {
      silent.remove(server.node());
      deliver(answer);
    }

    private void ended(Address server, Optional<Answer> answer) {
      if (answer.isEmpty()) {
        long until = world.clock().monotonicNanos() + 4 * world.settings().serverWait().toNanos();
        silent.put(server.node(), until);
      } else if (answer.get() instanceof Bytes bytes) {
        silent.remove(server.node());
        boolean fewer = bytes.bytes().length < piece.most();
        if (piece.whole() && fewer) {
          damaged++;
        } else if (bytes.torn() && (fewer || piece.most() == 0)) {
          torn.add(bytes);
        } else {
          deliver(bytes);
          return;
        }
      } else if (answer.get() instanceof Refused refused) {
        refusal = refused;
        damaged += refused.why() == Refusal.DAMAGED ? 1 : 0;
      }
      tryNext();
    }

    private void startOver() {
      places.forget(chunk);
      if (damaged > 0 && damaged == place.replicas().size()) {
        damagedRounds++;
      }
      if (damagedRounds >= DAMAGED_ROUNDS || isLate()) {
        fail(Rules.unreadable(piece.path(), place, refusal));
      } else {
        calls.pause(this::begin);
      }
    }

    boolean isLate() {
      return world.clock().monotonicNanos() - beganNanos >= world.settings().timeLimit().toNanos();
    }

    void fail(GfsException failure) {
      onFailure.accept(failure);
    }
  }
}
