package dev.troupe.zookeeper.machine;

import static dev.troupe.zookeeper.backup.ZnodeFormat.readBytes;
import static dev.troupe.zookeeper.backup.ZnodeFormat.readText;
import static dev.troupe.zookeeper.backup.ZnodeFormat.writeBytes;
import static dev.troupe.zookeeper.backup.ZnodeFormat.writeText;

import dev.troupe.zookeeper.backup.Restoring;
import dev.troupe.zookeeper.backup.ZnodeFormat;
import dev.troupe.zookeeper.protocol.Paths;
import dev.troupe.zookeeper.protocol.ZooKeeperEvent.Origin;
import dev.troupe.zookeeper.tree.DataTree;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import org.pcollections.TreePVector;

/** The whole state of a {@link ZooKeeperMachine}. Unlike the paper's (§4.3) it is not fuzzy. */
record Snapshot(
    long time,
    SessionClock clock,
    long lastSession,
    List<Session> sessions,
    Restoring restoring,
    DataTree tree) {
  /** The shorter form, for a state in which no session has pieces of a long write. */
  private static final int WITHOUT_PIECES = 2;

  private static final int FORMAT = 3;

  /** Its sessions count in log time, and it names only the next tick. */
  private static final int WITHOUT_CLOCK = 1;

  void writeTo(OutputStream stream) throws IOException {
    DataOutputStream out = new DataOutputStream(new BufferedOutputStream(stream, 1 << 16));
    boolean pieces = sessions.stream().anyMatch(session -> !session.pieces().isEmpty());
    out.writeInt(pieces ? FORMAT : WITHOUT_PIECES);
    out.writeLong(time);
    out.writeLong(clock.served());
    out.writeLong(clock.lastTick());
    out.writeLong(clock.pausedUntil());
    out.writeLong(lastSession);
    out.writeInt(sessions.size());
    for (Session session : sessions) {
      write(out, session);
      if (pieces) {
        write(out, session.pieces());
      }
    }
    out.writeLong(restoring.id());
    out.writeLong(restoring.deadline());
    write(out, restoring.pieces());
    out.writeLong(tree.zxid());
    tree.walk((path, node) -> ZnodeFormat.write(out, path, node));
    ZnodeFormat.writeEnd(out);
    out.flush();
  }

  private static void write(DataOutputStream out, Session session) throws IOException {
    out.writeLong(session.id());
    writeBytes(out, session.password());
    out.writeInt(session.timeoutMillis());
    out.writeLong(session.origin().server());
    out.writeLong(session.origin().connection());
    writeText(out, session.member());
    writeText(out, session.client());
    out.writeLong(session.written());
    out.writeLong(session.heard());
  }

  private static void write(DataOutputStream out, List<byte[]> pieces) throws IOException {
    out.writeInt(pieces.size());
    for (byte[] piece : pieces) {
      writeBytes(out, piece);
    }
  }

  static Snapshot read(InputStream stream) throws IOException {
    DataInputStream in = new DataInputStream(stream);
    int format = in.readInt();
    if (format < 1 || format > FORMAT) {
      throw new IOException("ZooKeeper's state has the format " + format + ", not 1 to " + FORMAT);
    }
    long time = in.readLong();
    return new Snapshot(
        time,
        clock(in, format, time),
        in.readLong(),
        sessions(in, format),
        restoring(in),
        tree(in));
  }

  private static SessionClock clock(DataInputStream in, int format, long time) throws IOException {
    if (format == WITHOUT_CLOCK) {
      in.skipNBytes(Long.BYTES);
      return SessionClock.startedAt(time);
    }
    return new SessionClock(in.readLong(), in.readLong(), in.readLong());
  }

  private static List<Session> sessions(DataInputStream in, int format) throws IOException {
    List<Session> sessions = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      sessions.add(
          new Session(
              in.readLong(),
              readBytes(in),
              in.readInt(),
              new Origin(in.readLong(), in.readLong()),
              readText(in),
              readText(in),
              in.readLong(),
              in.readLong(),
              format > WITHOUT_PIECES ? pieces(in) : List.of()));
    }
    return sessions;
  }

  private static Restoring restoring(DataInputStream in) throws IOException {
    return new Restoring(in.readLong(), in.readLong(), TreePVector.from(pieces(in)));
  }

  private static List<byte[]> pieces(DataInputStream in) throws IOException {
    List<byte[]> pieces = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      pieces.add(readBytes(in));
    }
    return pieces;
  }

  private static DataTree tree(DataInputStream in) throws IOException {
    long zxid = in.readLong();
    DataTree[] tree = {DataTree.INITIAL};
    ZnodeFormat.readAll(
        in,
        (path, leaf) ->
            tree[0] = Paths.isRoot(path) ? DataTree.of(zxid, leaf) : tree[0].attach(path, leaf));
    return tree[0];
  }
}
