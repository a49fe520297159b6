package dev.troupe.tx;

import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * One attempt of a transaction. It reads its own writes, which stay here until it commits. Once it
 * has ended, each call throws an {@link IllegalStateException}.
 */
public interface Transaction extends Reads {

  TxId id();

  /** Locks the key for a write at once, which spares two readers their deadlock at the upgrade. */
  CompletionStage<Optional<byte[]>> getForUpdate(Site participant, String key);

  /** Throws a {@link TxException} beyond {@code troupe.tx.max-bytes}; nothing is committed then. */
  void put(Site participant, String key, byte[] value);

  void delete(Site participant, String key);

  /** Makes a {@link Resource} take part. Give it work under {@link #id} once this has completed. */
  CompletionStage<Void> enlist(Site resource);
}
