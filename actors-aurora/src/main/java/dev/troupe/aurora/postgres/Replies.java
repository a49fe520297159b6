package dev.troupe.aurora.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.aurora.SqlColumn;
import dev.troupe.aurora.postgres.values.ColumnType;
import dev.troupe.aurora.postgres.wire.Formats;
import dev.troupe.aurora.postgres.wire.PgError;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import java.util.List;

/** Writes the server's messages, and gathers them until the client needs them. */
final class Replies {
  private static final int WRITE_BYTES = 32 << 10;

  private final Channel channel;
  private ByteBuf out;
  private int lengthAt;
  private boolean awaited;
  private long copiesIn;

  /** Null unless a result is being sent as the data of COPY. */
  private CopyOut copyOut;

  Replies(Channel channel) {
    this.channel = channel;
  }

  /** A message without a body, such as ParseComplete. */
  void empty(char type) {
    begin(type);
    end();
  }

  /** The answer to a request for encryption, which is no message. */
  void oneByte(char answer) {
    buffer().writeByte(answer);
    flush();
  }

  void authentication(int kind, String data) {
    begin('R').writeInt(kind).writeCharSequence(data, UTF_8);
    end();
    flush();
  }

  void negotiateVersion(List<String> unknownOptions) {
    begin('v').writeInt(Startup.VERSION_3).writeInt(unknownOptions.size());
    unknownOptions.forEach(this::string);
    end();
  }

  void parameterStatus(String name, String value) {
    begin('S');
    string(name);
    string(value);
    end();
  }

  void backendKey(long key) {
    begin('K').writeLong(key);
    end();
  }

  void ready(char status) {
    begin('Z').writeByte(status);
    end();
    flush();
  }

  void complete(String tag) {
    if (copyOut != null) {
      empty('c');
    }
    begin('C');
    string(copyOut == null ? tag : tag.replace("SELECT", "COPY"));
    copyOut = null;
    end();
  }

  void parameterDescription(int[] types) {
    begin('t').writeShort(types.length);
    for (int type : types) {
      out.writeInt(type);
    }
    end();
  }

  void rowDescription(List<SqlColumn> columns, ColumnType[] types, Formats formats) {
    if (copyOut != null) {
      beginCopyOut(columns);
      return;
    }
    begin('T').writeShort(types.length);
    for (int i = 0; i < types.length; i++) {
      string(columns.get(i).name());
      out.writeInt(0).writeShort(0).writeInt(types[i].oid).writeShort(types[i].size).writeInt(-1);
      out.writeShort(formats.isBinary(i) ? 1 : 0);
    }
    end();
  }

  void row(List<Object> values, ColumnType[] types, Formats formats) {
    if (copyOut != null) {
      copyLine(copyOut.row(values, types));
      return;
    }
    begin('D').writeShort(types.length);
    for (int i = 0; i < types.length; i++) {
      int at = out.writerIndex();
      out.writeInt(-1);
      if (values.get(i) != null) {
        types[i].write(out, values.get(i), formats.isBinary(i));
        out.setInt(at, out.writerIndex() - at - Integer.BYTES);
      }
    }
    end();
  }

  /** Sends the next result as the data of COPY. */
  void copyOut(CopyOut lines) {
    copyOut = lines;
  }

  private void beginCopyOut(List<SqlColumn> columns) {
    begin('H').writeByte(0).writeShort(columns.size()).writeZero(Short.BYTES * columns.size());
    end();
    copyOut.begin(columns).ifPresent(this::copyLine);
  }

  private void copyLine(String line) {
    begin('d').writeCharSequence(line, UTF_8);
    end();
  }

  /** How often the client has been asked for the rows of a COPY. */
  long copiesIn() {
    return copiesIn;
  }

  void copyIn(int columns) {
    copiesIn++;
    begin('G').writeByte(0).writeShort(columns).writeZero(Short.BYTES * columns);
    end();
    flush();
  }

  void warning(String state, String message) {
    fields('N', "WARNING", state, message);
    out.writeByte(0);
    end();
  }

  void error(PgError error) {
    copyOut = null;
    fields('E', error.fatal ? "FATAL" : "ERROR", error.state, error.getMessage());

    if (!error.routine.isEmpty()) {
      string("R" + error.routine);
    }
    out.writeByte(0);
    end();
    flush();
  }

  private void fields(char type, String severity, String state, String message) {
    begin(type);
    List.of("S" + severity, "V" + severity, "C" + state, "M" + message).forEach(this::string);
  }

  /** The client waits for what has been written. */
  void flush() {
    awaited = true;
  }

  boolean isFull() {
    return out != null && out.readableBytes() >= WRITE_BYTES;
  }

  boolean isDue() {
    return isFull() || (out != null && awaited);
  }

  /** Hands all to the socket. */
  ChannelFuture send() {
    ByteBuf all = buffer();
    out = null;
    awaited = false;
    return channel.writeAndFlush(all);
  }

  void release() {
    if (out != null) {
      out.release();
      out = null;
    }
  }

  private ByteBuf buffer() {
    if (out == null) {
      out = channel.alloc().buffer();
    }
    return out;
  }

  private ByteBuf begin(char type) {
    lengthAt = buffer().writeByte(type).writerIndex();
    return out.writeInt(0);
  }

  private void end() {
    out.setInt(lengthAt, out.writerIndex() - lengthAt);
  }

  /** A zero within would end it early, and a user's text would become further fields. */
  private void string(String text) {
    out.writeCharSequence(text.replace('\0', ' '), UTF_8);
    out.writeByte(0);
  }
}
