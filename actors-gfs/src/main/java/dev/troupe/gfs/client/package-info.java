/**
 * The parts of {@link dev.troupe.gfs.GfsClient}. Read {@code ConnectedGfs} and {@code Dispatcher},
 * then {@code ReadPieces}, {@code WriteSession} and {@code RecordAppender}.
 */
package dev.troupe.gfs.client;
