package dev.troupe.gfs;

import dev.troupe.gfs.common.PackRange;
import dev.troupe.gfs.merge.FolderMerge;
import dev.troupe.gfs.objects.Condition;
import dev.troupe.gfs.objects.FileVersion;
import dev.troupe.gfs.objects.ListQuery;
import dev.troupe.gfs.objects.ObjectKey;
import dev.troupe.gfs.objects.ObjectProblem;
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
 */
public sealed interface GfsMessage extends KryoMessage {

  /** To the master. */
  sealed interface ToMaster extends GfsMessage {}

  /** To a chunkserver. */
  sealed interface ToChunkServer extends GfsMessage {}

  /** To a client. */
  sealed interface ToClient extends GfsMessage {}

  /** What a client gets for a request that it has counted. */
  sealed interface Answer extends ToClient {
    /** That of the request. */
    long id();
  }

  // ---- Clients and the master: the namespace (§2.6.1, §4.1) ----

  /** A request of a client. Its {@code replyTo} and {@code id} together name it for ever. */
  sealed interface MasterRequest extends ToMaster {
    /** Who is answered. */
    Address replyTo();

    /** Counted by the client; the answer has the same. */
    long id();
  }

  /** One that the master refuses while nodes of fd3f04f6 are left. */
  @InternalApi
  sealed interface NewRequest extends MasterRequest {}

  /** Several requests of one client, each of which is done and answered by itself. */
  @InternalApi
  record Requests(List<MasterRequest> all) implements ToMaster {
    /** Refuses nulls, so that such a message is dropped when it is read. */
    public Requests {
      all = List.copyOf(all);
    }
  }

  /** Several answers of the master to one client. */
  @InternalApi
  record Answers(List<Answer> all) implements ToClient {}

  /**
   * Makes a folder, and those above it that are missing. Answer: {@link Done}.
   *
   * @param chargedTo null, or a path towards whose quotas the folder is to count
   */
  @Growing
  record MakeFolder(Address replyTo, long id, String path, String chargedTo)
      implements MasterRequest {

    /** One that counts only where it is. */
    public MakeFolder(Address replyTo, long id, String path) {
      this(replyTo, id, path, null);
    }
  }

  /**
   * Makes a file of records, and the folders above it that are missing. Answer: {@link Status}. One
   * that is there already is answered as if it had just been made.
   *
   * @param chunkSize 0 for the master's default
   * @param replication 0 for the master's default
   */
  record CreateRecords(Address replyTo, long id, String path, long chunkSize, int replication)
      implements MasterRequest {}

  /**
   * Begins a plain file that has no path yet. Answer: {@link Status}. It is there when it is {@link
   * Publish published}; a draft of which its writer says nothing for long is collected.
   */
  record OpenDraft(Address replyTo, long id, long chunkSize, int replication)
      implements MasterRequest {}

  /** Its writer still works on the draft. Answer: {@link Done}. */
  record RenewDraft(Address replyTo, long id, long fileId) implements MasterRequest {}

  /**
   * Gives a draft its path, at once and whole, and makes the folders above it that are missing.
   * Answer: {@link Status}.
   *
   * @param length of the whole file; all its chunks but the last are full
   * @param overwrite whether a file of that path is replaced; a folder never is
   */
  record Publish(Address replyTo, long id, long fileId, String path, long length, boolean overwrite)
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
      implements NewRequest {}

  /** Gives up a draft, so that the next writer of its file need not wait. Answer: {@link Done}. */
  @InternalApi
  record DropDraft(Address replyTo, long id, long fileId) implements NewRequest {}

  /** Copies a file or tree without its bytes (§3.4). Answer: {@link Done}. */
  @InternalApi
  record Snapshot(Address replyTo, long id, String from, String to) implements NewRequest {}

  /**
   * Answer: {@link Done}; or {@link Refusal#NOT_EMPTY} if the target is not as expected. No master
   * of 60466c04 can read it.
   */
  @InternalApi
  record Merge(Address replyTo, long id, FolderMerge merge) implements NewRequest {}

  /** The master is at work on a long request: the client asks again, and its time begins anew. */
  @InternalApi
  record Working(long id) implements Answer {}

  /**
   * Answer: {@link Status}.
   *
   * @param wantsPlaces whether a plain file may be answered by {@link Places} with its first
   *     chunks, which saves a reader a trip
   * @param wantsMetadata whether a master that knows objects is to answer by {@link ObjectFound}
   * @param wantsPacking whether a master that packs small files is to answer by {@link Packing}
   */
  @Growing
  record Stat(
      Address replyTo,
      long id,
      String path,
      boolean wantsPlaces,
      boolean wantsMetadata,
      boolean wantsPacking)
      implements MasterRequest {

    /** Without the question about packs. */
    public Stat(Address replyTo, long id, String path, boolean wantsPlaces, boolean wantsMetadata) {
      this(replyTo, id, path, wantsPlaces, wantsMetadata, false);
    }

    /** Without an object's metadata. */
    public Stat(Address replyTo, long id, String path, boolean wantsPlaces) {
      this(replyTo, id, path, wantsPlaces, false);
    }

    /** For the status alone. */
    public Stat(Address replyTo, long id, String path) {
      this(replyTo, id, path, false);
    }
  }

  /**
   * What is in a folder, sorted by name; of a file itself. Answer: {@link Listing}.
   *
   * @param after the name behind which to begin; empty for the first page
   * @param most how many at most
   * @param takesRows whether the answer may be {@link Rows}
   */
  @Growing
  record ListFolder(
      Address replyTo, long id, String path, String after, int most, boolean takesRows)
      implements MasterRequest {

    /** One that is answered by a {@link Listing}. */
    public ListFolder(Address replyTo, long id, String path, String after, int most) {
      this(replyTo, id, path, after, most, false);
    }
  }

  /**
   * Answer: {@link Done}. Without {@code recursive} a folder must be empty.
   *
   * @param forGood whether it cannot be undeleted, as with any master of fd3f04f6
   */
  @Growing
  record Delete(Address replyTo, long id, String path, boolean recursive, boolean forGood)
      implements MasterRequest {
    /** One that can be undeleted. */
    public Delete(Address replyTo, long id, String path, boolean recursive) {
      this(replyTo, id, path, recursive, false);
    }
  }

  /**
   * Gives a file or folder another path. Answer: {@link Done}.
   *
   * @param overwrite whether a file of the new path is replaced; a folder never is
   */
  record Rename(Address replyTo, long id, String from, String to, boolean overwrite)
      implements MasterRequest {}

  /**
   * Where chunks of a file are, several in one trip (§2.4). Answer: {@link Places}.
   *
   * @param knowsOrigins whether the client knows {@link FileStatus#originId()}
   * @param wantsLength whether the answer is to be {@link Committed}, of the first chunk, if the
   *     master can find that out
   */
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

    /** From a client of this release. */
    public Locate(Address replyTo, long id, long fileId, int firstChunk, int most) {
      this(replyTo, id, fileId, firstChunk, most, true, false);
    }
  }

  /**
   * Who orders the mutations of a chunk; the next chunk of the file is made if need be (§3.1).
   * Answer: {@link Leased}.
   *
   * @param chunk counted from 0; at most the number of chunks that there are
   * @param failedVersion the version with which the client got nowhere, so that the master looks
   *     after it and grants another; 0 if there was none
   * @param path which the file must still have, so that nothing is appended to one that was renamed
   *     or replaced; null for a file without a path
   * @param knowsOrigins whether the client knows {@link FileStatus#originId()}
   * @param target the path that a draft is to get, for the sake of its quotas; or null
   */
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
        Address replyTo,
        long id,
        long fileId,
        int chunk,
        long failedVersion,
        String path,
        boolean knowsOrigins) {
      this(replyTo, id, fileId, chunk, failedVersion, path, knowsOrigins, null);
    }

    /** From a client of this release. */
    public AskLease(
        Address replyTo, long id, long fileId, int chunk, long failedVersion, String path) {
      this(replyTo, id, fileId, chunk, failedVersion, path, true);
    }

    /** For a file that has no path yet. */
    public AskLease(Address replyTo, long id, long fileId, int chunk, long failedVersion) {
      this(replyTo, id, fileId, chunk, failedVersion, null);
    }
  }

  /** Done, and durable. */
  record Done(long id) implements Answer {}

  /** The file or folder as it stands now. */
  record Status(long id, FileStatus file) implements Answer {}

  /** One page of a folder; {@code more} if there is another one. */
  record Listing(long id, List<FileStatus> files, boolean more) implements Answer {}

  /** A {@link Listing} whose files are in the form of {@code PackedListing}. */
  @InternalApi
  record Rows(long id, byte[] files, boolean more) implements Answer {}

  /** The chunks that were asked for, as far as the file goes. */
  record Places(long id, FileStatus file, List<ChunkPlace> chunks) implements Answer {}

  /** All replicas have so many bytes of the chunk: all that is acknowledged, and they will stay. */
  @InternalApi
  record Committed(long id, long length) implements Answer {}

  /** The lease of the chunk. */
  record Leased(long id, Lease lease) implements Answer {}

  /** Not done, by whoever was asked. */
  record Refused(long id, Refusal why, String text) implements Answer, ToChunkServer {}

  // ---- Clients and the master: hidden names (§4.4), and what describes a file ----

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
      implements NewRequest {}

  /** Frees the room of some of what {@link ListDeleted} lists. Answer: {@link Purged}. */
  @InternalApi
  record Purge(Address replyTo, long id, String path) implements NewRequest {}

  /** So many deletions are final; {@code more} if others are left. */
  @InternalApi
  record Purged(long id, int count, boolean more) implements Answer {}

  /**
   * Answer: {@link Summary}.
   *
   * @param wantsQuotas whether a master that knows quotas is to answer by {@link QuotaListing}
   * @param belowAfter null for the quotas that hold for the path; for those below it, the path
   *     behind which to begin, or empty for the first page
   */
  @Growing
  @InternalApi
  record Summarize(Address replyTo, long id, String path, boolean wantsQuotas, String belowAfter)
      implements MasterRequest {

    /** Without the question about quotas. */
    public Summarize(Address replyTo, long id, String path) {
      this(replyTo, id, path, false, null);
    }
  }

  /** As {@link Gfs#setQuota}. Answer: {@link QuotaListing}. No master of c132f717 can read it. */
  @InternalApi
  record SetQuota(Address replyTo, long id, String path, long bytes, long files)
      implements NewRequest {}

  /** One page, sorted by path; {@code more} if there may be another one. */
  @InternalApi
  record QuotaListing(long id, List<Quota> quotas, boolean more) implements Answer {}

  /** Of a path and all below it. */
  @InternalApi
  record Summary(long id, ContentSummary content) implements Answer {}

  /** Of one file. Answer: {@link Done}, before any replica is made or deleted. */
  @InternalApi
  record SetReplication(Address replyTo, long id, String path, int replication)
      implements NewRequest {}

  /** Null, or -1 for a time, leaves that part as it is. Answer: {@link Done}. */
  @InternalApi
  record SetAttributes(
      Address replyTo,
      long id,
      String path,
      String owner,
      String group,
      Integer permission,
      long modifiedMillis,
      long accessedMillis)
      implements NewRequest {}

  // ---- Clients and the master: objects ----

  /** One that may be answered by {@link Declined}, and that no master of 08f2418d can read. */
  @InternalApi
  sealed interface ObjectRequest extends MasterRequest {}

  /** One that the master declines while a voter may run 08f2418d. */
  @InternalApi
  sealed interface ObjectChange extends ObjectRequest, NewRequest {}

  /**
   * Makes an object, or with the empty key a bucket. Answer: {@link Status}.
   *
   * @param draftId which has the bytes; 0 if the object is to share the chunks of the sources
   * @param sources must all be unchanged
   * @param upload a folder that is deleted in the same step; empty for none
   * @param packed where the bytes are instead of in a draft; else null
   */
  @Growing
  @InternalApi
  record PutObject(
      Address replyTo,
      long id,
      ObjectKey key,
      Condition condition,
      byte[] metadata,
      long draftId,
      long length,
      List<FileVersion> sources,
      String upload,
      PackRange packed)
      implements ObjectChange {

    /** Of bytes that are in no pack. */
    public PutObject(
        Address replyTo,
        long id,
        ObjectKey key,
        Condition condition,
        byte[] metadata,
        long draftId,
        long length,
        List<FileVersion> sources,
        String upload) {
      this(replyTo, id, key, condition, metadata, draftId, length, sources, upload, null);
    }
  }

  /** Answer: {@link Done}. */
  @InternalApi
  record DeleteObject(Address replyTo, long id, ObjectKey key, Condition condition)
      implements ObjectChange {}

  /** For a restore; null removes them. Answer: {@link Done}. */
  @InternalApi
  record SetMetadata(Address replyTo, long id, String path, byte[] metadata)
      implements ObjectChange {}

  /** Answer: {@link ObjectFound}. */
  @InternalApi
  record FindObject(Address replyTo, long id, ObjectKey key) implements ObjectRequest {}

  /** Answer: {@link ObjectsListed}. */
  @InternalApi
  record ListObjects(Address replyTo, long id, ListQuery query) implements ObjectRequest {}

  /** Somebody still reads this file, so its chunks are to stay. Answer: {@link Done}. */
  @InternalApi
  record KeepFile(Address replyTo, long id, long fileId) implements MasterRequest {}

  /** An object with its metadata or null, and perhaps the places of its first chunks. */
  @InternalApi
  record ObjectFound(long id, FileStatus file, byte[] metadata, List<ChunkPlace> chunks)
      implements Answer {}

  /** One page; {@code next} is its last key or prefix if more follow, else null. */
  @InternalApi
  record ObjectsListed(long id, List<ObjectFound> objects, List<String> prefixes, String next)
      implements Answer {}

  /** Not done, for a reason that S3 knows. */
  @InternalApi
  record Declined(long id, ObjectProblem problem, String text) implements Answer {}

  // ---- Clients and the master: packs, in which small files share a chunk ----

  /**
   * The master takes packs, and no node is left that cannot read them.
   *
   * @param mostBytes of a file in a pack
   * @param replication of the packs that writers get
   * @param idleMillis after so long without a file a writer leaves its pack, which then closes
   */
  @Growing
  @InternalApi
  record Packing(long id, int mostBytes, int replication, long idleMillis) implements Answer {}

  /** One that no master of 60466c04 can read. */
  @InternalApi
  sealed interface PackRequest extends MasterRequest {}

  /**
   * Begins a pack, which its client writes and renews like a draft of one chunk. Answer: {@link
   * Status}.
   *
   * @param replication of the packs that a compaction empties; 0 from any other writer
   */
  @InternalApi
  record OpenPack(Address replyTo, long id, int replication) implements PackRequest {}

  /**
   * As {@link Publish}, for bytes that all replicas of an open pack have.
   *
   * @param chunkSize of the file, should it grow; 0 for the master's default
   */
  @InternalApi
  record PublishPacked(
      Address replyTo, long id, PackRange range, long chunkSize, String path, boolean overwrite)
      implements PackRequest {}

  /** Not done, until the client has given this file a chunk of its own by {@link Unpack}. */
  @InternalApi
  record StillPacked(long id, FileStatus file) implements Answer {}

  /** A packed file takes the chunk of a draft with the same bytes. Answer: {@link Done}. */
  @InternalApi
  record Unpack(Address replyTo, long id, long fileId, long draftId) implements PackRequest {}

  /**
   * Files of one pack have copies in another, open one. Answer: {@link Done}.
   *
   * @param offsets of the copies, one for each file
   */
  @InternalApi
  record MovePacked(
      Address replyTo, long id, long from, long to, List<Long> fileIds, List<Integer> offsets)
      implements PackRequest {}

  // ---- Operators and the master: replicas and disks ----

  /** A request that leaves nothing in the operation log, and is answered anew each time. */
  @InternalApi
  sealed interface OperatorRequest extends MasterRequest {}

  /**
   * Checks the next files at or below a path. Answer: {@link Checked}.
   *
   * @param after the path of the last file that is checked; empty for the first step
   * @param begun what the last step has found of a file that it has not finished; else null
   */
  @InternalApi
  record Check(Address replyTo, long id, String path, String after, FileHealth begun)
      implements OperatorRequest {}

  /** One step; if there are {@code more}, the next request has this {@code after} and file. */
  @InternalApi
  record Checked(long id, CheckedFiles step, boolean more, String after, FileHealth begun)
      implements Answer {}

  /**
   * How full the chunkservers are, by name. Answer: {@link Usage}.
   *
   * @param after the name behind which to begin; empty for the first page
   */
  @InternalApi
  record AskUsage(Address replyTo, long id, String after) implements OperatorRequest {}

  /** One page; {@code more} if there may be another one. */
  @InternalApi
  record Usage(long id, List<ChunkServerUsage> servers, boolean more) implements Answer {}

  /** The master is to balance at full speed for the next seconds. Answer: {@link Balanced}. */
  @InternalApi
  record Balance(Address replyTo, long id, int percent) implements OperatorRequest {}

  /** How far it is. */
  @InternalApi
  record Balanced(long id, Balancing progress) implements Answer {}

  // ---- Operators and the master: chunkservers that leave for good ----

  /**
   * The chunkserver of this node is to hand over its chunks, and get no more. Answer: {@link Done}.
   */
  @InternalApi
  record Retire(Address replyTo, long id, String node) implements MasterRequest {}

  /** How far that is. Answer: {@link Retiring}. */
  @InternalApi
  record AskRetirement(Address replyTo, long id, String node) implements MasterRequest {}

  /** A chunkserver of this name is one like the others again. Answer: {@link Done}. */
  @InternalApi
  record EndRetirement(Address replyTo, long id, String node) implements MasterRequest {}

  /** The retirement as it stands now. */
  @InternalApi
  record Retiring(long id, Retirement progress) implements Answer {}

  // ---- Clients and chunkservers: data (§3.2, §3.3) ----

  /**
   * Data for a later {@link Write}, passed on along the chain while it is kept here (§3.2). Answer:
   * {@link Pushed}, from each chunkserver of the chain; or {@link Refused}, with the number of the
   * data as its id, from one that has no room for it now.
   *
   * @param replyTo null if nobody is to be answered, as when a primary repeats it to a secondary
   * @param bytes at most {@link GfsLimits#PIECE}
   * @param sums CRC-32C of each block of {@link GfsLimits#BLOCK} of the bytes, counted from their
   *     first one; computed by the client, and by nobody else on the way
   * @param chain the chunkservers behind this one, the next first
   */
  record Push(Address replyTo, DataId data, byte[] bytes, int[] sums, List<Address> chain)
      implements ToChunkServer, Bulk {}

  /** A chunkserver has the data, in memory. */
  record Pushed(DataId data, String server) implements ToClient {}

  /**
   * Asks the primary to write what was pushed. Answer: {@link Written} when all replicas have it,
   * on disk if {@code troupe.gfs.sync} says so.
   *
   * @param offset in the chunk, which is its length; one below means that the client repeats
   *     itself. {@link GfsLimits#APPEND}: the primary chooses (§3.3)
   * @param early whether it may have overtaken its data, for which the primary then waits a moment
   */
  @Growing
  record Write(
      Address replyTo, long id, long handle, long version, DataId data, long offset, boolean early)
      implements ToChunkServer {

    /** One that comes behind its data. */
    public Write(Address replyTo, long id, long handle, long version, DataId data, long offset) {
      this(replyTo, id, handle, version, data, offset, false);
    }
  }

  /** All replicas of the version have it from this offset of the chunk on. */
  record Written(long id, long offset) implements Answer {}

  /**
   * Reads of one chunk. Answer: {@link Bytes}, {@link BytesToVerify} or {@link ReplicaFile}.
   *
   * @param version that the master has named; a replica of a lower one refuses
   * @param most bytes at most; no more than {@link GfsLimits#PIECE}. 0 to learn the length alone
   * @param verifies whether the reader takes {@link BytesToVerify}, which fd3f04f6 does not know
   * @param opensFiles whether it is on the chunkserver's machine, and takes {@link ReplicaFile}
   */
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

    /** One that is answered with bytes. */
    public Read(
        Address replyTo,
        long id,
        long handle,
        long version,
        long offset,
        int most,
        boolean verifies) {
      this(replyTo, id, handle, version, offset, most, verifies, false);
    }

    /** One that the chunkserver verifies. */
    public Read(Address replyTo, long id, long handle, long version, long offset, int most) {
      this(replyTo, id, handle, version, offset, most, false);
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

  /**
   * What stands there, its checksums verified.
   *
   * @param bytes fewer than asked for only at the end of the replica
   * @param length of the replica
   * @param torn whether the replica has data without checksums behind that length, which may have
   *     been acknowledged
   */
  record Bytes(long id, byte[] bytes, long length, boolean torn)
      implements Answer, ToChunkServer, Bulk {
    @Override
    public boolean carriesData() {
      return bytes.length > 0;
    }
  }

  // ---- The primary and its secondaries (§3.1) ----

  /**
   * One mutation, in the order that the primary gives. Answer: {@link Applied}.
   *
   * @param serial counted from 1 for each version; a secondary applies them without a gap
   * @param offset where the replica ends before it
   * @param data what is appended; null for zeros
   * @param zeros how many of them: the padding behind the last record of a full chunk
   * @param life of the primary: one that has begun anew is another one, and counts anew
   */
  record Apply(
      Address replyTo,
      long handle,
      long version,
      long serial,
      long offset,
      DataId data,
      long zeros,
      long life)
      implements ToChunkServer {}

  /**
   * How it went at a secondary.
   *
   * @param refusal null if all mutations up to this serial are applied; else why this one is not
   * @param life of the primary that has ordered it
   */
  record Applied(String server, long handle, long version, long serial, Refusal refusal, long life)
      implements ToChunkServer {}

  // ---- Chunkservers and the master (§4.2 to §4.5) ----

  /**
   * A chunkserver makes itself known, and tells what it has: at its start, and when the master
   * asks. Answer: {@link Registered} to the last part.
   *
   * @param server where it is reached
   * @param life drawn at each start of the chunkserver
   * @param part counted from 0. A negative one has no replicas, and offers them: it is answered by
   *     {@link ReportWanted}, and counts this life's registrations from -1 down
   * @param last whether it was the last part
   */
  record Register(
      Address server, long life, String rack, int part, boolean last, List<ReplicaReport> replicas)
      implements ToMaster {}

  /**
   * The master wants the next part of a registration that was offered. Answer: {@link Report}.
   *
   * @param round which of this life's registrations, counted from 1
   * @param after the handle behind which the part begins
   * @param most replicas in it; 0 if the chunkserver is only to wait
   */
  @InternalApi
  record ReportWanted(Address master, long life, int round, long after, int most)
      implements ToChunkServer {}

  /**
   * All replicas whose handles are above {@code after}, and at most {@code upTo}. Answer: {@link
   * Registered} if that is {@code Long.MAX_VALUE}.
   */
  @InternalApi
  record Report(
      String server, long life, int round, long after, long upTo, List<ReplicaReport> replicas)
      implements ToMaster {}

  /** The master knows this life of the chunkserver, which may serve now. */
  record Registered(Address master, long life) implements ToChunkServer {}

  /** The master does not know this life: {@link Register} again. */
  record Unknown(Address master, long life) implements ToChunkServer {}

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
  record Heartbeat(
      Address server,
      long life,
      long sentNanos,
      long freeBytes,
      long usedBytes,
      List<Long> leases,
      List<Long> damaged,
      boolean draining,
      List<Long> held)
      implements ToMaster {}

  /**
   * Goes before each {@link Heartbeat} of a chunkserver whose heap or inodes are nearly used up.
   *
   * @param free how many more replicas it takes
   * @param limit names the cause, for people
   */
  @Growing
  @InternalApi
  record ReplicaRoom(String server, long life, int free, String limit) implements ToMaster {}

  /**
   * The answer.
   *
   * @param extended the leases that go on for their full time from {@code sentNanos} on, by handle
   * @param garbage replicas that no file needs, to be deleted, by handle (§4.4)
   * @param serveMillis for how long from {@code sentNanos} on the chunkserver may answer reads; for
   *     as long the master does not take one of its replicas for lost, so nobody reads a stale one
   */
  record HeartbeatSeen(
      Address master,
      long life,
      long sentNanos,
      List<Long> extended,
      List<ReplicaReport> garbage,
      long serveMillis)
      implements ToChunkServer {}

  /** What the master asks of a chunkserver about one replica. Answer: {@link ReplicaDone}. */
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
   * Makes an empty replica, once: after a loss, a late duplicate would make an empty one of the
   * current version.
   *
   * @param life of the chunkserver that is meant; 0 for any
   * @param mayOverdraw whether a full disk takes it too, since it will free more than it needs
   */
  @Growing
  record CreateReplica(
      Address replyTo, long id, long handle, long version, long life, boolean mayOverdraw)
      implements ReplicaOrder {
    public CreateReplica(Address replyTo, long id, long handle, long version, long life) {
      this(replyTo, id, handle, version, life, false);
    }

    public CreateReplica(Address replyTo, long id, long handle, long version) {
      this(replyTo, id, handle, version, 0);
    }
  }

  /**
   * Takes a higher version, durably, and from then on refuses all mutations of a lower one: an old
   * primary can finish nothing. {@link ReplicaDone} tells the replica's length.
   */
  record TakeVersion(Address replyTo, long id, long handle, long version) implements ReplicaOrder {}

  /**
   * Cuts off what lies beyond a length. All replicas of a version begin it with the same length,
   * the shortest that one of them had: what was acknowledged is on all of them.
   */
  record CutReplica(Address replyTo, long id, long handle, long version, long length)
      implements ReplicaOrder {}

  /** Asks for the length of a replica of just this version, and changes nothing. */
  @InternalApi
  record MeasureReplica(Address replyTo, long id, long handle, long version)
      implements ReplicaOrder {}

  /**
   * Checks all of a replica against its checksums (§5.2); refused as {@code DAMAGED} if it fails.
   */
  record VerifyReplica(Address replyTo, long id, long handle, long version)
      implements ReplicaOrder {}

  /**
   * Copies a replica from another chunkserver, and takes the version when all bytes up to the
   * length are durable here, not before (§4.3).
   *
   * @param from whose replica
   * @param fromVersion what to ask there with {@link Read}
   * @param bytesPerSecond how fast at most, so that clients are not in its way; 0 for no bound
   * @param fromHandle the chunk that is read there: another one for a copy on write (§3.4), where
   *     {@code from} may be this chunkserver; 0 stands for {@code handle}
   * @param life of the chunkserver that is meant; 0 for any. After a loss, a late duplicate would
   *     make a replica of the current version that lacks what was appended since
   */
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
      long life)
      implements ReplicaOrder {

    /** An older master names no {@code fromHandle}. */
    public CopyReplica {
      fromHandle = fromHandle == 0 ? handle : fromHandle;
    }

    /** For any life of the chunkserver. */
    public CopyReplica(
        Address replyTo,
        long id,
        long handle,
        long version,
        long length,
        Address from,
        long fromVersion,
        long bytesPerSecond,
        long fromHandle) {
      this(replyTo, id, handle, version, length, from, fromVersion, bytesPerSecond, fromHandle, 0);
    }

    /** Of a replica of the same chunk. */
    public CopyReplica(
        Address replyTo,
        long id,
        long handle,
        long version,
        long length,
        Address from,
        long fromVersion,
        long bytesPerSecond) {
      this(replyTo, id, handle, version, length, from, fromVersion, bytesPerSecond, handle);
    }
  }

  /**
   * Makes the chunkserver the primary of a version (§3.1).
   *
   * @param length with which all replicas begin the version
   * @param replicas all of the version, the primary among them
   * @param chunkSize of the file: where the chunk ends
   */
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
  record RevokeLease(Address replyTo, long id, long handle, long version) implements ReplicaOrder {}

  /**
   * How an order went.
   *
   * @param length of the replica
   * @param torn whether the replica has data without checksums behind that length, which may have
   *     been acknowledged
   * @param refusal null if it is done; else why not
   */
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
   * The primary cannot reach one of its secondaries, or it cannot apply: a new version is needed.
   */
  record ReplicaLost(Address primary, long handle, long version, String server)
      implements ToMaster {}

  // ---- What a node hears of its cluster, and who looks for the master ----

  /** The master is there now; told by whoever knows the cluster. */
  record MasterAt(Address master) implements ToChunkServer, ToClient {}

  /** A node seems to have failed, or is back; a hint of the cluster's failure detector. */
  record NodeReachable(String node, boolean reachable) implements ToMaster {}

  /** Any node that plays in GFS knows where the master is. Answer: {@link MasterAt}. */
  record FindMaster(Address replyTo) implements ToChunkServer {}
}
