package dev.troupe.zookeeper;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.proto.ConnectRequest;

/** A socket that says exactly what a test wants, and has no thread of its own. */
public final class RawClient implements AutoCloseable {
  /** A reply's header, and the bytes behind it. */
  public record Answer(int xid, long zxid, int error, ByteBuffer body) {}

  /** What a handshake has brought; the session is 0 if it has expired. */
  public record Granted(int timeoutMillis, long session, byte[] password) {}

  private final Socket socket;
  private final DataInputStream in;

  public RawClient(int port) throws IOException {
    this(port, InetAddress.getLoopbackAddress());
  }

  /** One that comes from this address of the loopback network. */
  public RawClient(int port, InetAddress from) throws IOException {
    socket = new Socket(InetAddress.getLoopbackAddress(), port, from, 0);
    socket.setTcpNoDelay(true);
    socket.setSoTimeout((int) TestEnsemble.LIMIT.toMillis());
    in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
  }

  /** One with a new session. */
  public static RawClient connected(int port) throws IOException {
    RawClient client = new RawClient(port);
    client.hello(0, 40_000, 0, new byte[16]).granted();
    return client;
  }

  /** ZooKeeper's own encoding of a record. */
  public static byte[] jute(Record record) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try {
      record.serialize(BinaryOutputArchive.getArchive(bytes), "");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  public static byte[] frame(byte[] bytes) {
    return ByteBuffer.allocate(4 + bytes.length).putInt(bytes.length).put(bytes).array();
  }

  public static byte[] request(int xid, int type, byte[] body) {
    return frame(ByteBuffer.allocate(8 + body.length).putInt(xid).putInt(type).put(body).array());
  }

  public RawClient hello(long zxid, int timeoutMillis, long session, byte[] password)
      throws IOException {
    return send(frame(jute(new ConnectRequest(0, zxid, timeoutMillis, session, password, false))));
  }

  public Granted granted() throws IOException {
    ByteBuffer reply = nextFrame().position(4);
    Granted granted = new Granted(reply.getInt(), reply.getLong(), new byte[reply.getInt()]);
    reply.get(granted.password());
    return granted;
  }

  public RawClient send(byte[] bytes) throws IOException {
    socket.getOutputStream().write(bytes);
    return this;
  }

  public Answer ask(int type, Record body) throws IOException {
    return send(request(1, type, jute(body))).next();
  }

  public RawClient ping() throws IOException {
    return send(request(-2, 11, new byte[0]));
  }

  public Answer next() throws IOException {
    ByteBuffer reply = nextFrame();
    return new Answer(reply.getInt(), reply.getLong(), reply.getInt(), reply);
  }

  public ByteBuffer nextFrame() throws IOException {
    byte[] bytes = new byte[in.readInt()];
    in.readFully(bytes);
    return ByteBuffer.wrap(bytes);
  }

  /** Waits for the connection's end, and returns how many frames came before it. */
  public int framesUntilClosed() throws IOException {
    for (int frames = 0; ; frames++) {
      try {
        nextFrame();
      } catch (EOFException | SocketException closed) {
        return frames;
      }
    }
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
