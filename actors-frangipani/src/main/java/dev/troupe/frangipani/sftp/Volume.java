package dev.troupe.frangipani.sftp;

import dev.troupe.frangipani.FileStatus;
import dev.troupe.frangipani.FrangipaniClient;
import dev.troupe.frangipani.FrangipaniException;
import dev.troupe.frangipani.FrangipaniException.Reason;
import dev.troupe.frangipani.OpenFile;
import java.nio.file.Path;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The file system as one channel uses it: calls that wait, and changes that last. */
final class Volume {
  /** Clients ask for 0777 and count on the server's mask. */
  static final int UMASK = 0022;

  private static final Logger LOG = LoggerFactory.getLogger(Volume.class);

  private final FrangipaniClient client;
  private final Path home;
  private final boolean syncs;
  private boolean unsynced;

  Volume(FrangipaniClient client, Path home, boolean syncs) {
    this.home = home;
    this.client = client;
    this.syncs = syncs;
  }

  String absolute(String path) {
    return absolute(home, path);
  }

  /** Keeps a slash at the end, which a {@link Path} would drop. */
  static String absolute(Path home, String path) {
    return path.startsWith("/") ? path : (home.getParent() == null ? "/" : home + "/") + path;
  }

  <T> T call(Function<FrangipaniClient, CompletionStage<T>> call) {
    return client.await(call);
  }

  FileStatus stat(String path, boolean followLink) {
    return call(files -> files.stat(absolute(path), followLink));
  }

  /** Does not wait, so that several can overlap. */
  <T> CompletionStage<T> begin(Function<FrangipaniClient, CompletionStage<T>> call) {
    return call.apply(client);
  }

  void change(Function<FrangipaniClient, CompletionStage<Void>> change) {
    if (syncs) {
      OpenFile witness = witness();
      try {
        call(change);
        syncSince(witness);
      } finally {
        close(witness, false);
      }
    } else {
      unsynced = true;
      call(change);
    }
  }

  /** An open file that fails once the workstation has lost a change. */
  OpenFile witness() {
    return call(FrangipaniClient::openWitness);
  }

  /**
   * A workstation tells only one sync of lost changes, and all channels share the workstation. So
   * the witness decides whether the loss concerns this channel.
   */
  void syncSince(OpenFile witness) {
    pastOldLoss(FrangipaniClient::sync);
    call(files -> files.stat(witness));
  }

  void close(OpenFile file, boolean changed) {
    unsynced |= changed && !syncs;
    try {
      if (changed && syncs) {
        pastOldLoss(files -> files.sync(file));
      }
    } finally {
      call(files -> files.close(file));
    }
  }

  /** At the channel's end, when no client listens any more. */
  void leave() {
    try {
      if (unsynced) {
        pastOldLoss(FrangipaniClient::sync);
      }
    } catch (FrangipaniException e) {
      LOG.warn("The changes of an SFTP session are not synced: {}", e.explanation());
    }
  }

  /**
   * The first sync after a loss only tells of that. An open file that has lost changes fails the
   * second, too.
   */
  private void pastOldLoss(Function<FrangipaniClient, CompletionStage<Void>> sync) {
    try {
      call(sync);
    } catch (FrangipaniException e) {
      if (e.reason() != Reason.LEASE_LOST) {
        throw e;
      }
      LOG.warn("SFTP: {}", e.explanation());
      call(sync);
    }
  }
}
