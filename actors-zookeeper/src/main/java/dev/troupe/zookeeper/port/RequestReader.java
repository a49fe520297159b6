package dev.troupe.zookeeper.port;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.zookeeper.protocol.Acl;
import dev.troupe.zookeeper.protocol.ErrorCode;
import dev.troupe.zookeeper.protocol.Handshake;
import dev.troupe.zookeeper.protocol.Id;
import dev.troupe.zookeeper.protocol.Packet;
import dev.troupe.zookeeper.protocol.Request;
import dev.troupe.zookeeper.protocol.Request.CreateMode;
import dev.troupe.zookeeper.protocol.WatchKind;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.apache.zookeeper.ZooDefs.OpCode;

/** Reads the jute records of one frame. It checks each length before it allocates. */
final class RequestReader {
  static final int HEADER_BYTES = 8;

  /** The frame is no request. Its length was right, so the connection can go on. */
  private static final class Malformed extends RuntimeException {
    final ErrorCode code;

    Malformed(ErrorCode code) {
      super(null, null, false, false);
      this.code = code;
    }
  }

  private static final List<CreateMode> MODES = List.of(CreateMode.values());

  /** By the protocol's watcher type, from 1. */
  private static final List<List<WatchKind>> WATCHER_TYPES =
      List.of(
          List.of(WatchKind.CHILDREN),
          List.of(WatchKind.DATA),
          List.of(WatchKind.values()),
          List.of(WatchKind.PERSISTENT),
          List.of(WatchKind.RECURSIVE));

  /**
   * A request has no more parts than fit into so many bytes, whatever its limit is. As objects they
   * take many times their length, on each member.
   */
  private static final int MAX_PARTS_BYTES = 1 << 20;

  private static final int MIN_OPERATION_BYTES = 14;
  private static final int MIN_ACL_ENTRY_BYTES = 12;

  private final ByteBuf in;
  private int partsBytes;

  private RequestReader(ByteBuf frame) {
    this.in = frame;
  }

  /** Reads a connection's first frame, up to the flag "read-only", which old clients lack. */
  static Optional<Handshake> handshake(ByteBuf frame) {
    RequestReader reader = new RequestReader(frame);
    try {
      reader.integer(); // the protocol's version, which has always been 0
      long zxid = reader.number();
      int timeout = reader.integer();
      long session = reader.number();
      byte[] password = reader.buffer();
      return Optional.of(
          new Handshake(zxid, timeout, session, password == null ? new byte[0] : password));
    } catch (Malformed e) {
      return Optional.empty();
    }
  }

  /** Reads a frame that has at least a header. */
  static Packet packet(ByteBuf frame, SaslExchange sasl) {
    int xid = frame.readInt();
    try {
      return new Packet(xid, new RequestReader(frame).request(frame.readInt(), sasl));
    } catch (Malformed e) {
      return new Packet(xid, new Request.Invalid(e.code));
    }
  }

  private Request request(int type, SaslExchange sasl) {
    return switch (type) {
      case OpCode.create,
          OpCode.create2,
          OpCode.createContainer,
          OpCode.createTTL,
          OpCode.delete,
          OpCode.setData ->
          write(type);
      case OpCode.getData, OpCode.getChildren -> read(type);
      case OpCode.exists -> new Request.Exists(text(), flag());
      case OpCode.getChildren2 -> new Request.GetChildren(text(), flag(), true);
      case OpCode.getACL -> new Request.GetAcl(text());
      case OpCode.setACL -> new Request.SetAcl(text(), acl(), integer());
      case OpCode.sync -> new Request.Sync(text());
      case OpCode.ping -> new Request.Ping();
      case OpCode.closeSession -> new Request.CloseSession();
      case OpCode.multi -> new Request.Multi(operations(this::write));
      case OpCode.multiRead -> new Request.MultiRead(operations(this::read));
      case OpCode.checkWatches, OpCode.removeWatches ->
          new Request.CheckWatches(
              text(), oneOf(WATCHER_TYPES, integer() - 1), type == OpCode.removeWatches);
      case OpCode.setWatches ->
          new Request.SetWatches(number(), texts(), texts(), texts(), List.of(), List.of());
      case OpCode.setWatches2 ->
          new Request.SetWatches(number(), texts(), texts(), texts(), texts(), texts());
      case OpCode.addWatch -> new Request.AddWatch(text(), oneOf(List.of(false, true), integer()));
      case OpCode.auth -> auth();
      case OpCode.getEphemerals -> new Request.GetEphemerals(text());
      case OpCode.getAllChildrenNumber -> new Request.GetAllChildrenNumber(text());
      case OpCode.whoAmI -> new Request.WhoAmI();
      case OpCode.reconfig -> new Request.Invalid(ErrorCode.RECONFIG_DISABLED);
      case OpCode.sasl -> sasl.take(buffer());
      default -> new Request.Invalid(ErrorCode.UNIMPLEMENTED);
    };
  }

  private Request.Write write(int type) {
    return switch (type) {
      case OpCode.create, OpCode.create2, OpCode.createContainer, OpCode.createTTL ->
          new Request.Create(
              text(),
              buffer(),
              acl(),
              oneOf(MODES, integer()),
              type == OpCode.createTTL ? number() : -1,
              type != OpCode.create);
      case OpCode.delete -> new Request.Delete(text(), integer());
      case OpCode.setData -> new Request.SetData(text(), buffer(), integer());
      case OpCode.check -> new Request.Check(text(), integer());
      default -> throw new Malformed(ErrorCode.MARSHALLING_ERROR);
    };
  }

  private Request.Read read(int type) {
    return switch (type) {
      case OpCode.getData -> new Request.GetData(text(), flag());
      case OpCode.getChildren -> new Request.GetChildren(text(), flag(), false);
      default -> throw new Malformed(ErrorCode.MARSHALLING_ERROR);
    };
  }

  private Request auth() {
    integer(); // a type without a meaning
    return new Request.Auth(text(), buffer());
  }

  /** Each operation of a multi has a header, and a header that says "done" ends them. */
  private <T> List<T> operations(IntFunction<T> operation) {
    List<T> all = new ArrayList<>();
    while (true) {
      int type = integer();
      boolean done = flag();
      integer(); // an error code, which only replies use
      if (done) {
        return List.copyOf(all);
      }
      countPart(MIN_OPERATION_BYTES);
      all.add(operation.apply(type));
    }
  }

  private List<Acl> acl() {
    return list(MIN_ACL_ENTRY_BYTES, () -> new Acl(integer(), new Id(text(), text())));
  }

  private List<String> texts() {
    return list(Integer.BYTES, this::text);
  }

  private <T> List<T> list(int minBytes, Supplier<T> element) {
    List<T> all = new ArrayList<>();
    for (int left = length(); left > 0; left--) {
      countPart(minBytes);
      all.add(element.get());
    }
    return List.copyOf(all);
  }

  private void countPart(int minBytes) {
    partsBytes += minBytes;
    if (partsBytes > MAX_PARTS_BYTES) {
      throw new Malformed(ErrorCode.MARSHALLING_ERROR);
    }
  }

  private static <T> T oneOf(List<T> choices, int index) {
    if (index < 0 || index >= choices.size()) {
      throw new Malformed(ErrorCode.BAD_ARGUMENTS);
    }
    return choices.get(index);
  }

  /** A null string is read as an empty one, which is no valid path either. */
  private String text() {
    int length = length();
    if (length > 0 && !ByteBufUtil.isText(in, in.readerIndex(), length, UTF_8)) {
      throw new Malformed(ErrorCode.BAD_ARGUMENTS);
    }
    return length <= 0 ? "" : in.readCharSequence(length, UTF_8).toString();
  }

  private byte[] buffer() {
    int length = length();
    if (length < 0) {
      return null;
    }
    byte[] bytes = new byte[length];
    in.readBytes(bytes);
    return bytes;
  }

  /** A length that the rest of the frame can hold, or -1 for null. */
  private int length() {
    int length = integer();
    if (length < -1) {
      throw new Malformed(ErrorCode.MARSHALLING_ERROR);
    }
    need(length);
    return length;
  }

  private int integer() {
    need(Integer.BYTES);
    return in.readInt();
  }

  private long number() {
    need(Long.BYTES);
    return in.readLong();
  }

  private boolean flag() {
    need(1);
    return in.readBoolean();
  }

  private void need(int bytes) {
    if (in.readableBytes() < bytes) {
      throw new Malformed(ErrorCode.MARSHALLING_ERROR);
    }
  }
}
