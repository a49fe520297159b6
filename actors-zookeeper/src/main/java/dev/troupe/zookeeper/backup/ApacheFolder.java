package dev.troupe.zookeeper.backup;

import dev.troupe.zookeeper.tree.Lifetime;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.apache.jute.BinaryInputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.StatPersisted;
import org.apache.zookeeper.server.persistence.FileHeader;
import org.apache.zookeeper.server.persistence.FileTxnLog;
import org.apache.zookeeper.server.persistence.TxnLog;
import org.apache.zookeeper.server.persistence.Util;
import org.apache.zookeeper.txn.CreateContainerTxn;
import org.apache.zookeeper.txn.CreateTTLTxn;
import org.apache.zookeeper.txn.CreateTxn;
import org.apache.zookeeper.txn.DeleteTxn;
import org.apache.zookeeper.txn.MultiTxn;
import org.apache.zookeeper.txn.Txn;
import org.apache.zookeeper.txn.TxnHeader;

/**
 * The kinds of the znodes in the files of Apache ZooKeeper. Its protocol shows containers and TTL
 * znodes as persistent ones; only the stored owner tells them apart.
 */
public final class ApacheFolder {
  private static final long CONTAINER = Long.MIN_VALUE;
  private static final long TTL = 0xffL << 56;

  /** The default of {@code containers.empty-for}. */
  private static final long GRACE_MILLIS = 10_000;

  private record Born(long zxid, long time, long owner) {}

  private final Map<String, Born> znodes = new HashMap<>();

  private ApacheFolder() {}

  /** Reads the newest whole snapshot and the log behind it, from dataDir and any dataLogDir. */
  public static ApacheFolder read(List<Path> folders) throws IOException {
    List<Path> files = List.of();
    for (Path folder : folders) {
      try (Stream<Path> inside = Files.list(folder.resolve("version-2"))) {
        files = Stream.concat(files.stream(), inside).toList();
      }
    }
    ApacheFolder all = new ApacheFolder();
    long from = all.readSnapshot(named(files, "snapshot"));
    for (Path folder : named(files, "log").stream().map(Path::getParent).distinct().toList()) {
      try (TxnLog.TxnIterator log = new FileTxnLog(folder.toFile()).read(from + 1)) {
        for (boolean more = log.getHeader() != null; more; more = log.next()) {
          all.apply(log.getHeader(), log.getTxn());
        }
      }
    }
    return all;
  }

  /** The newest first. */
  private static List<Path> named(List<Path> files, String kind) {
    return files.stream()
        .filter(file -> zxid(file, kind) >= 0)
        .sorted(Comparator.comparingLong(file -> -zxid(file, kind)))
        .toList();
  }

  private static long zxid(Path file, String kind) {
    return Util.getZxidFromName(file.getFileName().toString(), kind);
  }

  /** The server may be writing the newest one. */
  private long readSnapshot(List<Path> snapshots) throws IOException {
    IOException failure = new IOException("it has no snapshot");
    for (Path file : snapshots) {
      if (file.toString().endsWith(".snappy")) {
        throw new IOException(file + " is compressed by Snappy; only gzip can be read");
      }
      try (InputStream raw = new BufferedInputStream(Files.newInputStream(file))) {
        readTree(
            BinaryInputArchive.getArchive(
                file.toString().endsWith(".gz") ? new GZIPInputStream(raw) : raw));
        return zxid(file, "snapshot");
      } catch (IOException e) {
        znodes.clear();
        failure = new IOException(file + ": " + e, e);
      }
    }
    throw failure;
  }

  private void readTree(BinaryInputArchive in) throws IOException {
    in.readRecord(new FileHeader(), "header");
    for (int sessions = in.readInt("sessions"); sessions > 0; sessions--) {
      in.readLong("id");
      in.readInt("timeout");
    }
    for (int lists = in.readInt("acls"); lists > 0; lists--) {
      in.readLong("id");
      for (int entries = in.readInt("acl"); entries > 0; entries--) {
        in.readRecord(new ACL(), "entry");
      }
    }
    for (String path = in.readString("path"); !"/".equals(path); path = in.readString("path")) {
      in.readBuffer("data");
      in.readLong("acl");
      StatPersisted stat = new StatPersisted();
      in.readRecord(stat, "stat");
      znodes.put(path, new Born(stat.getCzxid(), stat.getCtime(), stat.getEphemeralOwner()));
    }
  }

  private void apply(TxnHeader header, Record change) throws IOException {
    if (change instanceof CreateTxn create) {
      znodes.put(create.getPath(), new Born(header.getZxid(), header.getTime(), 0));
    } else if (change instanceof CreateContainerTxn create) {
      znodes.put(create.getPath(), new Born(header.getZxid(), header.getTime(), CONTAINER));
    } else if (change instanceof CreateTTLTxn create) {
      znodes.put(
          create.getPath(), new Born(header.getZxid(), header.getTime(), TTL | create.getTtl()));
    } else if (change instanceof DeleteTxn delete) {
      znodes.remove(delete.getPath());
    } else if (change instanceof MultiTxn multi) {
      for (Txn part : multi.getTxns()) {
        Record inner =
            switch (part.getType()) {
              case OpCode.create, OpCode.create2 -> new CreateTxn();
              case OpCode.createContainer -> new CreateContainerTxn();
              case OpCode.createTTL -> new CreateTTLTxn();
              default -> null;
            };
        if (inner != null) {
          BinaryInputArchive.getArchive(new ByteArrayInputStream(part.getData()))
              .readRecord(inner, "txn");
          apply(header, inner);
        }
      }
    }
  }

  /** Empty unless the files have this very znode, and not only one of the same path. */
  public OptionalLong owner(String path, long czxid, long ctime) {
    Born born = znodes.get(path);
    return born != null && born.zxid() == czxid && born.time() == ctime
        ? OptionalLong.of(born.owner())
        : OptionalLong.empty();
  }

  /** For the stored owner of a znode that is not ephemeral. */
  static Lifetime lifetime(long owner) {
    if (owner == 0) {
      return Lifetime.Persistent.INSTANCE;
    }
    return owner == CONTAINER
        ? new Lifetime.Container(GRACE_MILLIS, 0)
        : new Lifetime.Ttl(owner & Lifetime.Ttl.MAX);
  }
}
