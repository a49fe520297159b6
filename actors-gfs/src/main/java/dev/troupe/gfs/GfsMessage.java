package dev.troupe.gfs;

import dev.troupe.gfs.merge.FolderMerge;
import dev.troupe.gfs.protocol.ChunkPlace;
import dev.troupe.gfs.protocol.DataId;
import dev.troupe.gfs.protocol.Lease;
import dev.troupe.gfs.protocol.ReplicaReport;
import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.Bulk;
import dev.troupe.net.LentBytes;
import java.util.List;
import org.apache.pekko.annotation.InternalApi;

/**
 * What master, chunkservers and clients say to each other. Section numbers are those of the paper,
 * see {@code package-info}. Messages may be lost or come twice: who asks repeats the same request,
 * with the same id, until there is an answer, and who is asked does it once.
 *
 * <p>The messages of one conversation stand together, in the order in which they are sent:
 *
 * <ul>
 *   <li>A read (Figure 1): {@link Locate} and {@link Places} with the master, then {@link Read} and
 *       {@link Bytes} with a chunkserver.
 *   <li>A write (Figure 2): 1. {@link AskLease}, 2. {@link Leased}, 3. {@link Push}, 4. {@link
 *       Write}, 5. {@link Apply}, 6. {@link Applied}, 7. {@link Written}.
 *   <li>A new version (§4.5): {@link TakeVersion}, {@link CutReplica}, {@link GrantLease}.
 *   <li>A chunkserver's life (§2.6.2): {@link Register}, then {@link Heartbeat}.
 * </ul>
 *
 * <p>The package {@code protocol} has the conversations that the paper does not describe.
 */
public sealed interface GfsMessage extends KryoMessage {

  /** To the master. */
  @InternalApi
  sealed interface ToMaster extends GfsMessage {}

  /** To a chunkserver. */
  @InternalApi
  sealed interface ToChunkServer extends GfsMessage {}

  /** To a client. */
  @InternalApi
  sealed interface ToClient extends GfsMessage {}

  // ---- Requests and answers of all conversations ----

  /** A request of a client. Its {@code replyTo} and {@code id} together name it for ever. */
  @InternalApi
  sealed interface MasterRequest extends ToMaster {
    /** Who is answered. */
    Address replyTo();

    /** Counted by the client; the answer has the same. */
    long id();
  }

  /** A request of the package {@code protocol}. */
  @InternalApi
  non-sealed interface FurtherRequest extends MasterRequest {}

  /**
   * Several requests of one client, each of which is done and answered by itself.
   *
   * @param requesters one for each request, or none
   */
  @InternalApi
  @Growing
  record Requests(List<MasterRequest> all, List<Requester> requesters) implements ToMaster {
    /** Refuses nulls, so that such a message is dropped when it is read. */
    public Requests {
      all = List.copyOf(all);
      requesters = List.copyOf(requesters);
      if (!requesters.isEmpty() && requesters.size() != all.size()) {
        throw new IllegalArgumentException("a request lacks its requester");
      }
    }
  }

  /** What a client gets for a request that it has counted. */
  @InternalApi
  sealed interface Answer extends ToClient {
    /** That of the request. */
    long id();
  }

  /** An answer of the package {@code protocol}. */
  @InternalApi
  non-sealed interface FurtherAnswer extends Answer {}

  /** Several answers of the master to one client. */
  @InternalApi
  record Answers(List<Answer> all) implements ToClient {}

  /** The master is at work on a long request: the client asks again, and its time begins anew. */
  @InternalApi
  record Working(long id) implements Answer {}

  /** Done, and durable. */
  @InternalApi
  record Done(long id) implements Answer {}

  /** The file or folder as it stands now. */
  @InternalApi
  record Status(long id, FileStatus file) implements Answer {}

  /** Not done, by whoever was asked. */
  @InternalApi
  record Refused(long id, Refusal why, String text) implements Answer, ToChunkServer {}

  // ---- A read (§2.4, Figure 1) ----

  /**
   * Where chunks of a file are, several in one trip (§2.4). Answer: {@link Places}.
   *
   * @param knowsOrigins always true; some masters demand it for the snapshot of a file of records
   * @param wantsLength whether the answer is to be {@link Committed}, of the first chunk, if the
   *     master can find that out
   */
  @InternalApi
  @Growing
  record Locate(
      Address replyTo,
      long id,
      long fileId,
      int firstChunk,
      int most,
      boolean knowsOrigins,
      boolean wantsLength)
      implements MasterRequest {

    /** For the places alone. */
    public Locate(Address replyTo, long id, long fileId, int firstChunk, int most) {
      this(replyTo, id, fileId, firstChunk, most, true, false);
    }
  }

  /** The chunks that were asked for, as far as the file goes. */
  @InternalApi
  record Places(long id, FileStatus file, List<ChunkPlace> chunks) implements Answer {}

  /** All replicas have so many bytes of the chunk: all that is acknowledged, and they will stay. */
  @InternalApi
  record Committed(long id, long length) implements Answer {}

  /**
   * Reads of one chunk. Answer: {@link Bytes}, {@link BytesToVerify} or {@link ReplicaFile}.
   *
   * @param version that the master has named; a replica of a lower one refuses
   * @param most bytes at most; no more than {@link GfsLimits#PIECE}. 0 to learn the length alone
   * @param verifies whether the reader takes {@link BytesToVerify}
   * @param opensFiles whether it is on the chunkserver's machine, and takes {@link ReplicaFile}
   */
  @InternalApi
  @Growing
  record Read(
      Address replyTo,
      long id,
      long handle,
      long version,
      long offset,
      int most,
      boolean verifies,
      boolean opensFiles)
      implements ToChunkServer {

    /** One that the chunkserver verifies. */
    public Read(Address replyTo, long id, long handle, long version, long offset, int most) {
      this(replyTo, id, handle, version, offset, most, false, false);
    }
  }

  /**
   * What stands there, its checksums verified.
   *
   * @param bytes fewer than asked for only at the end of the replica
   * @param length of the replica
   * @param torn whether the replica has data without checksums behind that length, which may have
   *     been acknowledged
   */
  @InternalApi
  record Bytes(long id, byte[] bytes, long length, boolean torn)
      implements Answer, ToChunkServer, Bulk {
    @Override
    public boolean carriesData() {
      return bytes.length > 0;
    }
  }

  /**
   * As {@link Bytes}, with the stored checksums, so that the chunkserver need not touch the bytes.
   *
   * @param sums one for each block of the replica that the bytes touch, of their part in it
   * @param bytes must stay the last component, see {@link dev.troupe.net.Network#sendFromFile}
   */
  @InternalApi
  record BytesToVerify(long id, long length, boolean torn, int[] sums, LentBytes bytes)
      implements Answer, Bulk {}

  /**
   * The replica has all that was asked for, and the reader takes it from the file itself.
   *
   * @param folder the absolute path of the chunkserver's folder
   * @param length of the replica
   * @param sums one for each of its blocks
   */
  @InternalApi
  record ReplicaFile(long id, String folder, long length, int[] sums) implements Answer {}

  // ---- A write or a record append (§3.1 to §3.3, Figure 2) ----

  /**
   * Who orders the mutations of a chunk; the next chunk of the file is made if need be (§3.1).
   * Answer: {@link Leased}.
   *
   * @param chunk counted from 0; at most the number of chunks that there are
   * @param failedVersion the version with which the client got nowhere, so that the master looks
   *     after it and grants another; 0 if there was none
   * @param path which the file must still have, so that nothing is appended to one that was renamed
   *     or replaced; null for a file without a path
   * @param knowsOrigins always true; some masters demand it for the snapshot of a file of records
   * @param target the path that a draft is to get, for the sake of its quotas; or null
   */
  @InternalApi
  @Growing
  record AskLease(
      Address replyTo,
      long id,
      long fileId,
      int chunk,
      long failedVersion,
      String path,
      boolean knowsOrigins,
      String target)
      implements MasterRequest {

    /** Without a target. */
    public AskLease(
        Address replyTo, long id, long fileId, int chunk, long failedVersion, String path) {
      this(replyTo, id, fileId, chunk, failedVersion, path, true, null);
    }
  }

  /** The lease of the chunk. */
  @InternalApi
  record Leased(long id, Lease lease) implements Answer {}

  /**
   * Data for a later {@link Write}, passed on along the chain while it is kept here (§3.2). Answer:
   * {@link Pushed}, from each chunkserver of the chain; or {@link Refused}, with the number of the
   * data as its id, from one that has no space for it now.
   *
   * @param replyTo null if nobody is to be answered, as when a primary repeats it to a secondary
   * @param bytes at most {@link GfsLimits#PIECE}
   * @param sums CRC-32C of each block of {@link GfsLimits#BLOCK} of the bytes, counted from their
   *     first one; computed by the client, and by nobody else on the way
   * @param chain the chunkservers behind this one, the next first
   */
  @InternalApi
  record Push(Address replyTo, DataId data, byte[] bytes, int[] sums, List<Address> chain)
      implements ToChunkServer, Bulk {}

  /** A chunkserver has the data, in memory. */
  @InternalApi
  record Pushed(DataId data, String server) implements ToClient {}

  /**
   * Asks the primary to write what was pushed. Answer: {@link Written} when all replicas have it,
   * on disk if {@code troupe.gfs.sync} says so.
   *
   * @param offset in the chunk, which is its length; one below means that the client repeats
   *     itself. {@link GfsLimits#APPEND}: the primary chooses (§3.3)
   * @param early whether it may have overtaken its data, for which the primary then waits a moment
   */
  @InternalApi
  @Growing
  record Write(
      Address replyTo, long id, long handle, long version, DataId data, long offset, boolean early)
      implements ToChunkServer {}

  /**
   * One mutation, in the order that the primary gives. Answer: {@link Applied}.
   *
   * @param serial counted from 1 for each version; a secondary applies them without a gap
   * @param offset where the replica ends before it
   * @param data what is appended; null for zeros
   * @param zeros how many of them: the padding behind the last record of a full chunk
   * @param incarnation of the primary: one that has begun anew is another one, and counts anew
   */
  @InternalApi
  record Apply(
      Address replyTo,
      long handle,
      long version,
      long serial,
      long offset,
      DataId data,
      long zeros,
      long incarnation)
      implements ToChunkServer {}

  /**
   * How it went at a secondary.
   *
   * @param refusal null if all mutations up to this serial are applied; else why this one is not
   * @param incarnation of the primary that has ordered it
   */
  @InternalApi
  record Applied(
      String server, long handle, long version, long serial, Refusal refusal, long incarnation)
      implements ToChunkServer {}

  /** All replicas of the version have it from this offset of the chunk on. */
  @InternalApi
  record Written(long id, long offset) implements Answer {}

  // ---- The file that is written ----

  /**
   * Makes a file of records, and the folders above it that are missing. Answer: {@link Status}. One
   * that is there already is answered as if it had just been made.
   *
   * @param chunkSize 0 for the master's default
   * @param replication 0 for the master's default
   */
  @InternalApi
  record CreateRecords(Address replyTo, long id, String path, long chunkSize, int replication)
      implements MasterRequest {}

  /**
   * Begins a plain file that has no path yet. Answer: {@link Status}. It is there when it is {@link
   * Publish published}; a draft of which its writer says nothing for long is collected.
   */
  @InternalApi
  record OpenDraft(Address replyTo, long id, long chunkSize, int replication)
      implements MasterRequest {}

  /**
   * Opens a draft that begins with the bytes of a plain file. {@link Publish} gives the file what
   * the draft has then, whatever path it names. Answer: {@link Status} of the draft.
   *
   * @param fileId 0 for the file that has the path
   * @param keep how many of its bytes; -1 for all
   */
  @InternalApi
  record Reopen(Address replyTo, long id, String path, long fileId, long keep)
      implements MasterRequest {}

  /** Its writer still works on the draft. Answer: {@link Done}. */
  @InternalApi
  record RenewDraft(Address replyTo, long id, long fileId) implements MasterRequest {}

  /**
   * Gives a draft its path, at once and whole, and makes the folders above it that are missing.
   * Answer: {@link Status}.
   *
   * @param length of the whole file; all its chunks but the last are full
   * @param overwrite whether a file of that path is replaced; a folder never is
   */
  @InternalApi
  record Publish(Address replyTo, long id, long fileId, String path, long length, boolean overwrite)
      implements MasterRequest {}

  /** Gives up a draft, so that the next writer of its file need not wait. Answer: {@link Done}. */
  @InternalApi
  record DropDraft(Address replyTo, long id, long fileId) implements MasterRequest {}

  // ---- A new version, and its lease (§3.1, §4.5) ----

  /** What the master asks of a chunkserver about one replica. Answer: {@link ReplicaDone}. */
  @InternalApi
  sealed interface ReplicaOrder extends ToChunkServer {
    /** Who is answered. */
    Address replyTo();

    /** Counted by the master. */
    long id();

    /** The chunk's number. */
    long handle();

    /** The version that the replica has when it is done. */
    long version();
  }

  /**
   * How an order went.
   *
   * @param length of the replica
   * @param torn whether the replica has data without checksums behind that length, which may have
   *     been acknowledged
   * @param refusal null if it is done; else why not
   */
  @InternalApi
  record ReplicaDone(
      String server,
      long id,
      long handle,
      long version,
      long length,
      boolean torn,
      Refusal refusal,
      String text)
      implements ToMaster {}

  /**
   * Makes an empty replica, once: after a loss, a late duplicate would make an empty one of the
   * current version.
   *
   * @param incarnation of the chunkserver that is meant; 0 for any
   * @param mayOverdraw whether a full disk takes it too, since it will free more than it needs
   */
  @InternalApi
  @Growing
  record CreateReplica(
      Address replyTo, long id, long handle, long version, long incarnation, boolean mayOverdraw)
      implements ReplicaOrder {}

  /**
   * Takes a higher version, durably, and from then on refuses all mutations of a lower one: an old
   * primary can finish nothing. {@link ReplicaDone} tells the replica's length.
   */
  @InternalApi
  record TakeVersion(Address replyTo, long id, long handle, long version) implements ReplicaOrder {}

  /**
   * Cuts off what lies beyond a length. All replicas of a version begin it with the same length,
   * the shortest that one of them had: what was acknowledged is on all of them.
   */
  @InternalApi
  record CutReplica(Address replyTo, long id, long handle, long version, long length)
      implements ReplicaOrder {}

  /**
   * Makes the chunkserver the primary of a version (§3.1).
   *
   * @param length with which all replicas begin the version
   * @param replicas all of the version, the primary among them
   * @param chunkSize of the file: where the chunk ends
   */
  @InternalApi
  record GrantLease(
      Address replyTo,
      long id,
      long handle,
      long version,
      long length,
      long leaseMillis,
      List<Address> replicas,
      long chunkSize)
      implements ReplicaOrder {}

  /** The primary orders no mutation any more; the answer comes when none is under way. */
  @InternalApi
  record RevokeLease(Address replyTo, long id, long handle, long version) implements ReplicaOrder {}

  /**
   * The primary cannot reach one of its secondaries, or it cannot apply: a new version is needed.
   */
  @InternalApi
  record ReplicaLost(Address primary, long handle, long version, String server)
      implements ToMaster {}

  // ---- Replicas are copied and checked (§4.3, §5.2) ----

  /**
   * Copies a replica from another chunkserver, and takes the version when all bytes up to the
   * length are durable here, not before (§4.3).
   *
   * @param from whose replica
   * @param fromVersion what to ask there with {@link Read}
   * @param bytesPerSecond how fast at most, so that clients are not in its way; 0 for no bound
   * @param fromHandle the chunk that is read there: another one for a copy on write (§3.4), where
   *     {@code from} may be this chunkserver
   * @param incarnation of the chunkserver that is meant; 0 for any. After a loss, a late duplicate
   *     would make a replica of the current version that lacks what was appended since
   */
  @InternalApi
  @Growing
  record CopyReplica(
      Address replyTo,
      long id,
      long handle,
      long version,
      long length,
      Address from,
      long fromVersion,
      long bytesPerSecond,
      long fromHandle,
      long incarnation)
      implements ReplicaOrder {}

  /**
   * Checks all of a replica against its checksums (§5.2); refused as {@code DAMAGED} if it fails.
   */
  @InternalApi
  record VerifyReplica(Address replyTo, long id, long handle, long version)
      implements ReplicaOrder {}

  /** Asks for the length of a replica of just this version, and changes nothing. */
  @InternalApi
  record MeasureReplica(Address replyTo, long id, long handle, long version)
      implements ReplicaOrder {}

  // ---- A chunkserver registers, and sends heartbeats (§2.6.2) ----

  /**
   * A chunkserver makes itself known, and tells what it has: at its start, and when the master
   * asks. Answer: {@link Registered}.
   *
   * @param server where it is reached
   * @param incarnation drawn at each start of the chunkserver
   * @param part 0 with all of a few replicas. A negative one only offers them: it is answered by
   *     {@link ReportWanted}, and counts this incarnation's registrations from -1 down
   * @param last whether it has all replicas
   */
  @InternalApi
  record Register(
      Address server,
      long incarnation,
      String rack,
      int part,
      boolean last,
      List<ReplicaReport> replicas)
      implements ToMaster {}

  /**
   * The master wants the next part of a registration that was offered. Answer: {@link Report}.
   *
   * @param round which of this incarnation's registrations, counted from 1
   * @param after the handle behind which the part begins
   * @param most replicas in it; 0 if the chunkserver is only to wait
   */
  @InternalApi
  record ReportWanted(Address master, long incarnation, int round, long after, int most)
      implements ToChunkServer {}

  /**
   * All replicas whose handles are above {@code after}, and at most {@code upTo}. Answer: {@link
   * Registered} if that is {@code Long.MAX_VALUE}.
   */
  @InternalApi
  record Report(
      String server,
      long incarnation,
      int round,
      long after,
      long upTo,
      List<ReplicaReport> replicas)
      implements ToMaster {}

  /** The master knows this incarnation of the chunkserver, which may serve now. */
  @InternalApi
  record Registered(Address master, long incarnation) implements ToChunkServer {}

  /** The master does not know this incarnation: {@link Register} again. */
  @InternalApi
  record Unknown(Address master, long incarnation) implements ToChunkServer {}

  /**
   * Goes before each {@link Heartbeat} of a chunkserver whose heap or inodes are nearly used up.
   *
   * @param free how many more replicas it takes
   * @param limit names the cause, for people
   */
  @InternalApi
  @Growing
  record ReplicaSpace(String server, long incarnation, int free, String limit)
      implements ToMaster {}

  /**
   * Comes regularly.
   *
   * @param sentNanos the chunkserver's monotonic time; it comes back in the answer, and leases are
   *     counted from it
   * @param freeBytes what new chunks may take
   * @param leases chunks whose lease it holds and still needs, by handle
   * @param damaged replicas that fail their checksums, by handle
   * @param draining whether it is about to go, and wants no new chunks
   * @param held a few of its replicas, others each time, by handle (§4.4)
   */
  @InternalApi
  record Heartbeat(
      Address server,
      long incarnation,
      long sentNanos,
      long freeBytes,
      long usedBytes,
      List<Long> leases,
      List<Long> damaged,
      boolean draining,
      List<Long> held)
      implements ToMaster {}

  /**
   * The answer.
   *
   * @param extended the leases that go on for their full time from {@code sentNanos} on, by handle
   * @param garbage replicas that no file needs, to be deleted, by handle (§4.4)
   * @param serveMillis for how long from {@code sentNanos} on the chunkserver may answer reads; for
   *     as long the master does not take one of its replicas for lost, so nobody reads a stale one
   */
  @InternalApi
  record HeartbeatSeen(
      Address master,
      long incarnation,
      long sentNanos,
      List<Long> extended,
      List<ReplicaReport> garbage,
      long serveMillis)
      implements ToChunkServer {}

  // ---- The namespace, and its snapshots (§4.1, §3.4) ----

  /**
   * Makes a folder, and those above it that are missing. Answer: {@link Done}.
   *
   * @param chargedTo null, or a path towards whose quotas the folder is to count
   */
  @InternalApi
  @Growing
  record MakeFolder(Address replyTo, long id, String path, String chargedTo)
      implements MasterRequest {

    /** One that counts only where it is. */
    public MakeFolder(Address replyTo, long id, String path) {
      this(replyTo, id, path, null);
    }
  }

  /**
   * Answer: {@link Status}.
   *
   * @param wantsPlaces whether a plain file may be answered by {@link Places} with its first
   *     chunks, which saves a reader a trip
   * @param wantsMetadata whether the master is to answer by {@code ObjectFound}
   * @param wantsPacking whether a master that packs small files is to answer by {@code Packing}
   * @param wantsWrite whether the master is to refuse a user who may not write at the path
   */
  @InternalApi
  @Growing
  record Stat(
      Address replyTo,
      long id,
      String path,
      boolean wantsPlaces,
      boolean wantsMetadata,
      boolean wantsPacking,
      boolean wantsWrite)
      implements MasterRequest {

    /** For a reader. */
    public Stat(
        Address replyTo, long id, String path, boolean places, boolean metadata, boolean packing) {
      this(replyTo, id, path, places, metadata, packing, false);
    }

    /** For the status alone. */
    public Stat(Address replyTo, long id, String path) {
      this(replyTo, id, path, false, false, false);
    }
  }

  /**
   * What is in a folder, sorted by name; of a file itself. Answer: {@link Rows}, or for a file
   * {@link Listing}.
   *
   * @param after the name behind which to begin; empty for the first page
   * @param most how many at most
   * @param takesRows always true
   */
  @InternalApi
  @Growing
  record ListFolder(
      Address replyTo, long id, String path, String after, int most, boolean takesRows)
      implements MasterRequest {}

  /** One page of a folder; {@code more} if there is another one. */
  @InternalApi
  record Listing(long id, List<FileStatus> files, boolean more) implements Answer {}

  /** A {@link Listing} whose files are in the form of {@code PackedListing}. */
  @InternalApi
  record Rows(long id, byte[] files, boolean more) implements Answer {}

  /**
   * Gives a file or folder another path. Answer: {@link Done}.
   *
   * @param overwrite whether a file of the new path is replaced; a folder never is
   */
  @InternalApi
  record Rename(Address replyTo, long id, String from, String to, boolean overwrite)
      implements MasterRequest {}

  /** Answer: {@link Done}; or {@link Refusal#NOT_EMPTY} if the target is not as expected. */
  @InternalApi
  record Merge(Address replyTo, long id, FolderMerge merge) implements MasterRequest {}

  /** Copies a file or tree without its bytes (§3.4). Answer: {@link Done}. */
  @InternalApi
  record Snapshot(Address replyTo, long id, String from, String to) implements MasterRequest {}

  // ---- A deleted file is hidden, and then collected (§4.4) ----

  /**
   * Answer: {@link Done}. Without {@code recursive} a folder must be empty.
   *
   * @param forGood whether it cannot be undeleted
   */
  @InternalApi
  @Growing
  record Delete(Address replyTo, long id, String path, boolean recursive, boolean forGood)
      implements MasterRequest {
    /** One that can be undeleted. */
    public Delete(Address replyTo, long id, String path, boolean recursive) {
      this(replyTo, id, path, recursive, false);
    }
  }

  /**
   * What was deleted at a path or below it, by path and then by age. Answer: {@link
   * DeletedListing}.
   *
   * @param afterPath with {@code afterId} the one behind which to begin; empty for the first page
   */
  @InternalApi
  record ListDeleted(Address replyTo, long id, String path, String afterPath, long afterId)
      implements MasterRequest {}

  /** One page; {@code more} if there is another one. */
  @InternalApi
  record DeletedListing(long id, List<DeletedFile> files, boolean more) implements Answer {}

  /**
   * Brings back what had a path, and makes the folders above it. Answer: {@link Done}.
   *
   * @param deletion a {@link DeletedFile#id()}; 0 for the last one that took the path
   */
  @InternalApi
  record Undelete(Address replyTo, long id, String path, long deletion, String to)
      implements MasterRequest {}

  /** Frees the space of some of what {@link ListDeleted} lists. Answer: {@link Purged}. */
  @InternalApi
  record Purge(Address replyTo, long id, String path) implements MasterRequest {}

  /** So many deletions are final; {@code more} if others are left. */
  @InternalApi
  record Purged(long id, int count, boolean more) implements Answer {}

  // ---- Who is where in the cluster ----

  /** Any node that plays in GFS knows where the master is. Answer: {@link MasterAt}. */
  @InternalApi
  record FindMaster(Address replyTo) implements ToChunkServer {}

  /** The master is there now; told by whoever knows the cluster. */
  record MasterAt(Address master) implements ToChunkServer, ToClient {}

  /** A node seems to have failed, or is back; a hint of the cluster's failure detector. */
  @InternalApi
  record NodeReachable(String node, boolean reachable) implements ToMaster {}
}
