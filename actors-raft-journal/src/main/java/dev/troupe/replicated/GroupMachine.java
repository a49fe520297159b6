package dev.troupe.replicated;

import dev.troupe.replicated.GroupMessage.Acquire;
import dev.troupe.replicated.GroupMessage.Append;
import dev.troupe.replicated.GroupMessage.Batch;
import dev.troupe.replicated.GroupMessage.BeginBlob;
import dev.troupe.replicated.GroupMessage.Claim;
import dev.troupe.replicated.GroupMessage.DeleteEvents;
import dev.troupe.replicated.GroupMessage.DeleteSnapshots;
import dev.troupe.replicated.GroupMessage.DropBlob;
import dev.troupe.replicated.GroupMessage.Events;
import dev.troupe.replicated.GroupMessage.Expire;
import dev.troupe.replicated.GroupMessage.FindActive;
import dev.troupe.replicated.GroupMessage.FindSnapshots;
import dev.troupe.replicated.GroupMessage.IndexSlices;
import dev.troupe.replicated.GroupMessage.ListLeases;
import dev.troupe.replicated.GroupMessage.OfWriter;
import dev.troupe.replicated.GroupMessage.PutPart;
import dev.troupe.replicated.GroupMessage.ReadEvents;
import dev.troupe.replicated.GroupMessage.ReadPart;
import dev.troupe.replicated.GroupMessage.Refused;
import dev.troupe.replicated.GroupMessage.Release;
import dev.troupe.replicated.GroupMessage.Renew;
import dev.troupe.replicated.GroupMessage.RunBlob;
import dev.troupe.replicated.GroupMessage.SaveSnapshot;
import dev.troupe.replicated.GroupMessage.WithToken;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.annotation.InternalApi;

/**
 * What the group replicates, over any {@link KeyValueStore}: RocksDB on a node, a map in a
 * simulation.
 */
@InternalApi
public final class GroupMachine {
  private final EventTable events;
  private final BlobTable blobs;
  private final SnapshotTable snapshots;
  private final ClaimTable claims;
  private final LeaseTable leases;

  /** Goes on with what the store has. */
  public GroupMachine(KeyValueStore store) {
    events = new EventTable(store);
    blobs = new BlobTable(store);
    snapshots = new SnapshotTable(store, blobs);
    claims = new ClaimTable(store);
    leases = new LeaseTable(store);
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
  }

  private GroupMessage run(GroupMessage command, long index, long timeMillis) {
    if (command instanceof Append append) {
      return events.append(append);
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
