package dev.troupe.replicated.machine;

import dev.troupe.journal.stream.Streams;
import dev.troupe.replicated.Wire;
import dev.troupe.replicated.index.Annex;
import dev.troupe.replicated.protocol.GroupMessage;
import dev.troupe.replicated.protocol.GroupMessage.Acquire;
import dev.troupe.replicated.protocol.GroupMessage.Append;
import dev.troupe.replicated.protocol.GroupMessage.Batch;
import dev.troupe.replicated.protocol.GroupMessage.BeginBlob;
import dev.troupe.replicated.protocol.GroupMessage.Claim;
import dev.troupe.replicated.protocol.GroupMessage.DeleteEvents;
import dev.troupe.replicated.protocol.GroupMessage.DeleteSnapshots;
import dev.troupe.replicated.protocol.GroupMessage.Done;
import dev.troupe.replicated.protocol.GroupMessage.DropBlob;
import dev.troupe.replicated.protocol.GroupMessage.Events;
import dev.troupe.replicated.protocol.GroupMessage.Expire;
import dev.troupe.replicated.protocol.GroupMessage.FindActive;
import dev.troupe.replicated.protocol.GroupMessage.FindSnapshots;
import dev.troupe.replicated.protocol.GroupMessage.Found;
import dev.troupe.replicated.protocol.GroupMessage.IndexSlices;
import dev.troupe.replicated.protocol.GroupMessage.ListLeases;
import dev.troupe.replicated.protocol.GroupMessage.ListStreams;
import dev.troupe.replicated.protocol.GroupMessage.OfWriter;
import dev.troupe.replicated.protocol.GroupMessage.PutPart;
import dev.troupe.replicated.protocol.GroupMessage.ReadEvents;
import dev.troupe.replicated.protocol.GroupMessage.ReadFeed;
import dev.troupe.replicated.protocol.GroupMessage.ReadGeneration;
import dev.troupe.replicated.protocol.GroupMessage.ReadPart;
import dev.troupe.replicated.protocol.GroupMessage.ReadRows;
import dev.troupe.replicated.protocol.GroupMessage.Refused;
import dev.troupe.replicated.protocol.GroupMessage.Release;
import dev.troupe.replicated.protocol.GroupMessage.Renew;
import dev.troupe.replicated.protocol.GroupMessage.RunBlob;
import dev.troupe.replicated.protocol.GroupMessage.SaveSnapshot;
import dev.troupe.replicated.protocol.GroupMessage.Sweep;
import dev.troupe.replicated.protocol.GroupMessage.Swept;
import dev.troupe.replicated.protocol.GroupMessage.WithToken;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * What the group replicates, over any {@link KeyValueStore}: RocksDB on a node, a map in a
 * simulation.
 */
public final class GroupMachine {
  private final EventTable events;
  private final BlobTable blobs;
  private final SnapshotTable snapshots;
  private final ClaimTable claims;
  private final LeaseTable leases;
  private final GenerationTable generations;
  private final RowTable rows;
  private final FeedTable feeds;

  /** Goes on with what the store has. */
  public GroupMachine(KeyValueStore store) {
    events = new EventTable(store);
    blobs = new BlobTable(store);
    snapshots = new SnapshotTable(store, blobs);
    claims = new ClaimTable(store);
    leases = new LeaseTable(store);
    generations = new GenerationTable(store, events, snapshots);
    rows = new RowTable(store);
    feeds = new FeedTable(store);
  }

  /** As {@link dev.troupe.raft.StateMachine#apply}. */
  public byte[] apply(long index, long timeMillis, byte[] command) {
    return Wire.bytes(run(Wire.read(GroupMessage.class, command), index, timeMillis));
  }

  /** As {@link dev.troupe.raft.StateMachine#query(byte[])}. */
  public byte[] query(byte[] query) {
    return Wire.bytes(answer(Wire.read(GroupMessage.class, query)));
  }

  /** Afterwards the store has the whole state. */
  public void flush() {
    events.flush();
    feeds.flush();
  }

  private GroupMessage run(GroupMessage command, long index, long timeMillis) {
    if (command instanceof Append append) {
      return append(append, timeMillis);
    } else if (command instanceof Sweep sweep) {
      feeds.sweep(sweep, timeMillis);
      return new Swept(rows.sweep(timeMillis));
    } else if (command instanceof Batch batch) {
      List<byte[]> replies = new ArrayList<>(batch.messages().size());
      batch.messages().forEach(one -> replies.add(apply(index, timeMillis, one)));
      return new Batch(replies);
    } else if (command instanceof WithToken fenced) {
      return claims.refusalOf(fenced).orElseGet(() -> run(fenced.request(), index, timeMillis));
    } else if (command instanceof OfWriter own) {
      return events.refusalOf(own).orElseGet(() -> run(own.request(), index, timeMillis));
    } else if (command instanceof DeleteEvents delete) {
      return events.delete(delete);
    } else if (command instanceof IndexSlices step) {
      return events.indexSlices(step);
    } else if (command instanceof BeginBlob begin) {
      return blobs.begin(begin, index, timeMillis);
    } else if (command instanceof PutPart put) {
      return blobs.put(put);
    } else if (command instanceof RunBlob large) {
      return blobs
          .whole(large.blob())
          .map(bytes -> run(Wire.read(GroupMessage.class, bytes), index, timeMillis))
          .orElseGet(() -> BlobTable.gone(large.blob().number()));
    } else if (command instanceof DropBlob drop) {
      return blobs.drop(drop.blob());
    } else if (command instanceof SaveSnapshot save) {
      return snapshots.save(save);
    } else if (command instanceof DeleteSnapshots delete) {
      return snapshots.delete(delete);
    }
    return coordinate(command, index);
  }

  private GroupMessage append(Append append, long timeMillis) {
    int last = append.writes().size() - 1;
    if (last < 1 || !Arrays.equals(append.writes().get(last).stream(), Streams.annex())) {
      return events.append(append);
    }
    Annex annex = Wire.read(Annex.class, append.writes().get(last).entries().get(0));
    Append plain = new Append(append.writer(), append.writes().subList(0, last));
    byte[] stream = plain.writes().get(0).stream();
    if (events.isRepeat(plain)) {
      return new Done();
    }
    GroupMessage answer =
        annex.stream() == null
            ? events.append(plain)
            : generations
                .refusalOf(stream, plain.writer(), annex.stream())
                .orElseGet(() -> events.appendErasable(plain));
    if (answer instanceof Done) {
      annex.rows().forEach(row -> rows.apply(row, timeMillis));
      annex.entries().forEach(entry -> feeds.add(entry, timeMillis));
      Optional.ofNullable(annex.stream()).ifPresent(update -> generations.apply(stream, update));
    }
    return answer;
  }

  private GroupMessage coordinate(GroupMessage command, long index) {
    if (command instanceof Claim claim) {
      return claims.claim(claim, index);
    } else if (command instanceof Acquire acquire) {
      return leases.acquire(acquire, index);
    } else if (command instanceof Renew renew) {
      return leases.renew(renew, index);
    } else if (command instanceof Release release) {
      return leases.release(release);
    } else if (command instanceof Expire expire) {
      return leases.expire(expire);
    }
    return answer(command);
  }

  private GroupMessage answer(GroupMessage query) {
    if (query instanceof FindActive find) {
      return claims.find(find.singleton());
    } else if (query instanceof ReadEvents read) {
      return read(read);
    } else if (query instanceof FindSnapshots find) {
      return snapshots.find(find);
    } else if (query instanceof ReadPart read) {
      return blobs.read(read);
    } else if (query instanceof ListLeases) {
      return leases.all();
    } else if (query instanceof ReadRows read) {
      return new Found(rows.read(read));
    } else if (query instanceof ReadFeed read) {
      return new Found(feeds.read(read));
    } else if (query instanceof ReadGeneration read) {
      return new Found(generations.of(Streams.events(read.persistenceId())));
    } else if (query instanceof ListStreams list) {
      return new Found(generations.list(list));
    }
    return new Refused(false, query.getClass().getSimpleName() + " is no request");
  }

  /** An earlier incarnation may save a snapshot and delete events while a new one recovers. */
  private GroupMessage read(ReadEvents read) {
    Events found = events.read(read);
    long from = Math.max(1, read.from());
    if (read.recovers() && from <= found.deleted() && snapshots.covers(read.stream(), from)) {
      return new Refused(
          false,
          "the events %s to %s of %s are deleted: the actor has to recover from its latest snapshot"
              .formatted(from, found.deleted(), new String(read.stream(), StandardCharsets.UTF_8)));
    }
    return found;
  }
}
