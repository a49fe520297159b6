package dev.troupe.app.backup.services;

import static dev.troupe.app.gfs.GfsConnection.await;
import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.troupe.app.backup.Entry;
import dev.troupe.app.gfs.GfsConnection;
import dev.troupe.gfs.Quota;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The quotas of GFS in a backup. Each is an extended attribute of its folder, with the limits on
 * bytes and files as two decimal numbers.
 */
final class QuotaBackup {
  private static final String NAME = "troupe.quota";

  private final GfsConnection connection;
  private final Map<String, Quota> byPath = new ConcurrentHashMap<>();

  QuotaBackup(GfsConnection connection) {
    this.connection = connection;
  }

  /** A snapshot has no quotas, so they come from the live folders. */
  void read() {
    await(
        connection
            .gfs()
            .quotasBelow("/")
            .runForeach(quota -> byPath.put(quota.path(), quota), connection.system()));
  }

  Entry saved(Entry folder) {
    Quota quota = byPath.get(folder.path());
    if (quota == null) {
      return folder;
    }
    byte[] limits = (quota.bytes() + " " + quota.files()).getBytes(US_ASCII);
    return folder.with(new Entry.Xattr(NAME, Base64.getEncoder().encodeToString(limits)));
  }

  /** Comes after the folder's files, which may be above the limits. A present quota stays. */
  void restore(Entry folder) {
    for (Entry.Xattr saved : Objects.requireNonNullElse(folder.xattrs(), List.<Entry.Xattr>of())) {
      if (saved.name().equals(NAME) && !hasQuota(folder.path())) {
        String[] limits =
            new String(Base64.getDecoder().decode(saved.value()), US_ASCII).split(" ", 2);
        await(
            connection
                .gfs()
                .setQuota(folder.path(), Long.parseLong(limits[0]), Long.parseLong(limits[1])));
      }
    }
  }

  private boolean hasQuota(String path) {
    return await(connection.gfs().quotas(path)).stream().anyMatch(one -> one.path().equals(path));
  }
}
