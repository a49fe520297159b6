/**
 * The Google File System (Ghemawat, Gobioff, Leung, SOSP 2003), played by typed actors. Section
 * numbers in comments are the paper's.
 *
 * <p>Reading order: {@link dev.troupe.gfs.GfsMessage} is what the participants say to each other.
 *
 * <ul>
 *   <li>The master: {@code MasterQueue} gathers a batch, {@code Master} logs it, and {@code
 *       MasterDesk} hands each message to a {@code ...Rules} or {@code Master...} class. {@code
 *       GfsEvent} and {@code MasterState} survive a crash, with {@code Namespace} and {@code
 *       ChunkTable}. {@code NewVersion} explains why no acknowledged byte is lost.
 *   <li>A chunkserver: {@code ChunkServer}, {@code ChunkServerServing} and {@code Replica}; {@code
 *       Primary} and {@code Secondary} for a mutation; {@code ReplicaOrders} for the master's
 *       orders; and the package {@code disk}.
 *   <li>A client: {@code Gfs}, {@code GfsClientStreams} and the actor {@code GfsClient}; then
 *       {@code ReadPieces}, {@code WriteSession} and {@code RecordAppender}. The package {@code
 *       objects} adds what S3 needs.
 * </ul>
 *
 * <p>Where it differs from the paper:
 *
 * <ul>
 *   <li>Chunks only grow. A plain file has one writer at a time, whose bytes appear all at once; a
 *       file of records is appended to by anybody.
 *   <li>A chunk that a snapshot has shared is copied on write even for the last file that has it.
 *   <li>A mutation is acknowledged when all replicas of the chunk's version have it. Where one of
 *       them cannot follow, the master raises the version without it, and the others begin that
 *       version with the same bytes: replicas do not diverge.
 *   <li>Readers of records stop at the length that all replicas have, so no append that they see
 *       vanishes later.
 *   <li>The operation log names each chunk's holders, so that a chunkserver can retire safely, and
 *       a lost chunk can be traced, whoever is the master.
 * </ul>
 */
package dev.troupe.gfs;
