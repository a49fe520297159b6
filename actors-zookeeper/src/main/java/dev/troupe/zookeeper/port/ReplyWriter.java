package dev.troupe.zookeeper.port;

import dev.troupe.zookeeper.protocol.Acl;
import dev.troupe.zookeeper.protocol.Id;
import dev.troupe.zookeeper.protocol.Reply;
import dev.troupe.zookeeper.protocol.Response;
import dev.troupe.zookeeper.protocol.Stat;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import org.apache.zookeeper.ZooDefs.OpCode;

/**
 * Writes one connection's replies as frames of jute records. A long reply stops where the buffer is
 * full, and goes on in the next one.
 */
final class ReplyWriter {
  /** A buffer is full at this length. */
  static final int BUFFER_BYTES = 64 << 10;

  private static final int SYNC_CONNECTED = 3;

  /** What is missing of the last reply, in its order. */
  private final List<Runnable> rest = new ArrayList<>(0);

  private boolean readOnlyFlag = true;
  private ByteBuf out;

  /** A client that has not sent the flag takes it for the next frame's start (ZOOKEEPER-4814). */
  void omitReadOnlyFlag() {
    readOnlyFlag = false;
  }

  /** Whether the last reply needs {@link #resume}. */
  boolean isWithinReply() {
    return !rest.isEmpty();
  }

  void begin(Reply reply, ByteBuf buffer) {
    out = buffer;
    int start = out.writerIndex();
    out.writeInt(0);
    if (reply.response() instanceof Response.Connected connected) {
      out.writeInt(0).writeInt(connected.timeoutMillis()).writeLong(connected.session());
      shortBuffer(connected.password());
      if (readOnlyFlag) {
        out.writeBoolean(false); // never read-only
      }
    } else {
      out.writeInt(reply.xid()).writeLong(reply.zxid()).writeInt(errorOf(reply.response()));
      body(reply.response());
    }
    out.setInt(
        start,
        isWithinReply()
            ? Math.toIntExact(Reply.HEADER_BYTES + reply.response().bytes())
            : out.writerIndex() - start - Integer.BYTES);
  }

  void resume(ByteBuf buffer) {
    out = buffer;
    List<Runnable> steps = List.copyOf(rest);
    rest.clear();
    steps.forEach(this::then);
  }

  /** Takes a step behind all that was asked for before: at once, or in a later buffer. */
  private void then(Runnable step) {
    if (isWithinReply()) {
      rest.add(step);
    } else {
      step.run();
    }
  }

  private <T> void each(Iterator<T> all, Consumer<T> write) {
    while (all.hasNext() && !isWithinReply() && out.readableBytes() < BUFFER_BYTES) {
      write.accept(all.next());
    }
    if (all.hasNext()) {
      rest.add(() -> each(all, write));
    }
  }

  private void bytesFrom(byte[] bytes, int from) {
    int here = Math.min(bytes.length - from, Math.max(0, BUFFER_BYTES - out.readableBytes()));
    out.writeBytes(bytes, from, here);
    if (from + here < bytes.length) {
      rest.add(() -> bytesFrom(bytes, from + here));
    }
  }

  private static int errorOf(Response response) {
    if (response instanceof Response.Sasl sasl) {
      return sasl.code().code();
    }
    return response instanceof Response.Failed failed ? failed.code().code() : 0;
  }

  /** {@code Done} and {@code Failed} have no body. */
  private void body(Response response) {
    if (response instanceof Response.Data data) {
      buffer(data.data());
      then(() -> stat(data.stat()));
    } else if (response instanceof Response.Status status) {
      stat(status.stat());
    } else if (response instanceof Response.Name name) {
      text(name.path());
    } else if (response instanceof Response.Created created) {
      text(created.path());
      stat(created.stat());
    } else if (response instanceof Response.Event event) {
      out.writeInt(event.type().code()).writeInt(SYNC_CONNECTED);
      text(event.path());
    } else if (response instanceof Response.Names names) {
      out.writeInt(names.names().size());
      each(names.names().iterator(), this::text);
      then(() -> stat(names.stat()));
    } else if (response instanceof Response.Results results) {
      each(results.results().iterator(), this::result);
      then(() -> out.writeInt(-1).writeBoolean(true).writeInt(-1));
    } else if (response instanceof Response.Acls acls) {
      out.writeInt(acls.acl().size());
      each(acls.acl().iterator(), this::acl);
      then(() -> stat(acls.stat()));
    } else if (response instanceof Response.Count count) {
      out.writeInt(count.count());
    } else if (response instanceof Response.Identities identities) {
      out.writeInt(identities.ids().size());
      identities.ids().forEach(this::id);
    } else if (response instanceof Response.Sasl sasl) {
      shortBuffer(sasl.token());
    }
  }

  private void result(Response result) {
    out.writeInt(opCodeOf(result)).writeBoolean(false).writeInt(errorOf(result));
    if (result instanceof Response.Failed) {
      out.writeInt(errorOf(result));
    }
    body(result);
  }

  private static int opCodeOf(Response result) {
    if (result instanceof Response.Done done) {
      return done == Response.Done.DELETED ? OpCode.delete : OpCode.check;
    } else if (result instanceof Response.Name) {
      return OpCode.create;
    } else if (result instanceof Response.Created) {
      return OpCode.create2;
    } else if (result instanceof Response.Status) {
      return OpCode.setData;
    } else if (result instanceof Response.Data) {
      return OpCode.getData;
    }
    return result instanceof Response.Names ? OpCode.getChildren : OpCode.error;
  }

  private void acl(Acl entry) {
    out.writeInt(entry.perms());
    id(entry.id());
  }

  private void id(Id id) {
    text(id.scheme());
    text(id.id());
  }

  private void stat(Stat stat) {
    if (stat != null) {
      out.writeLong(stat.czxid()).writeLong(stat.mzxid());
      out.writeLong(stat.ctime()).writeLong(stat.mtime());
      out.writeInt(stat.version()).writeInt(stat.cversion()).writeInt(stat.aversion());
      out.writeLong(stat.ephemeralOwner());
      out.writeInt(stat.dataLength()).writeInt(stat.numChildren());
      out.writeLong(stat.pzxid());
    }
  }

  private void text(String text) {
    int start = out.writerIndex();
    out.writeInt(0);
    out.setInt(start, ByteBufUtil.writeUtf8(out, text));
  }

  private void buffer(byte[] bytes) {
    out.writeInt(bytes == null ? -1 : bytes.length);
    if (bytes != null) {
      bytesFrom(bytes, 0);
    }
  }

  private void shortBuffer(byte[] bytes) {
    out.writeInt(bytes == null ? -1 : bytes.length);
    if (bytes != null) {
      out.writeBytes(bytes);
    }
  }
}
