/**
 * The Google File System (Ghemawat, Gobioff, Leung, SOSP 2003), played by typed actors. Section
 * numbers in comments are the paper's.
 *
 * <p>Applications begin at {@link dev.troupe.gfs.Gfs}. {@link dev.troupe.gfs.GfsMessage} is what
 * the participants say to each other, and {@code protocol.GfsEvent} what survives a crash of the
 * master. Each role has a package: {@code master}, {@code chunkserver} and {@code client}. The
 * package {@code objects} adds what S3 needs.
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
