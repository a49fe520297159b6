/**
 * The parts of {@link dev.troupe.gfs.client.GfsClient}. Read {@code Dispatcher}, then {@code
 * ReadPieces}, {@code WriteSession} and {@code RecordAppender}.
 */
package dev.troupe.gfs.client;
