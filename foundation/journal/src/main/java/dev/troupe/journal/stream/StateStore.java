package dev.troupe.journal.stream;

import java.util.concurrent.CompletionStage;

/**
 * Where a {@code StateStoreProvider} keeps durable states: each in a {@linkplain Streams#state
 * stream} whose numbers are the revisions, and of which only the latest entry is kept. No bytes
 * stand for no state. Any thread may call.
 */
public interface StateStore {

  /** The most that a state may take, in bytes. */
  long largestWrite();

  /** The setting that decides {@link #largestWrite}, for error messages. */
  String largestWriteSetting();

  /** The latest revision; 0 if there never was one. */
  CompletionStage<StoredEvent> latest(byte[] stream);

  /** Writes in the name of the actor that is running on this thread, also later. */
  Writer writer();

  /** Replaces states. */
  interface Writer {
    /** False if the stream's revision is not the one before {@code revision}. */
    CompletionStage<Boolean> replace(byte[] stream, long revision, byte[] state);
  }
}
