package dev.troupe.raft.redis;

import dev.troupe.raft.GroupClient;
import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.kv.Resp2;
import dev.troupe.raft.kv.syntax.Refusals;
import dev.troupe.raft.redis.resp.ProtocolException;
import dev.troupe.raft.redis.resp.ReplyWriter;
import dev.troupe.raft.redis.resp.RespCommand;
import dev.troupe.raft.redis.resp.RespDecoder;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client's socket. Bytes become commands, commands go to the {@link Pipeline}, and replies are
 * written in the order of the commands, as many in one flush as there are. It reads no more while
 * the pipeline has no room or the client does not take its replies.
 */
final class RedisConnection extends ChannelInboundHandlerAdapter implements Runnable {

  private static final Logger LOG = LoggerFactory.getLogger(RedisConnection.class);

  /** The port that a client has come to. */
  enum Port {
    REDIS,
    SLOTS,
    SENTINEL
  }

  private static final int SILENCE_SECONDS = 5;

  private final Front front;
  private final Port port;
  private final AtomicBoolean scheduled = new AtomicBoolean();
  private ChannelHandlerContext context;
  private ClientState client;
  private Transaction transaction;
  private HubCommands hubCommands;
  private ClientSubscriber subscriber;
  private RespDecoder decoder;
  private LoopWaker waker;
  private Pipeline pipeline;
  private ReplyWriter writer;
  private OutputWatch watch;
  private LineWatch lines;
  private Stats.OfCommand executing;
  private int accountedInput;
  private boolean ending; // no more commands are taken; closed after the replies
  private boolean inputClosed; // the client sends no more, but may still read
  private boolean closing;
  private boolean inTurn;
  private boolean waiting; // for what others have asked for

  RedisConnection(Front front, Port port) {
    this.front = front;
    this.port = port;
  }

  @Override
  public void channelActive(ChannelHandlerContext ctx) {
    context = ctx;
    client =
        new ClientState(
            front.lastClientId.incrementAndGet(),
            Addresses.text(ctx.channel().remoteAddress()),
            Addresses.text(ctx.channel().localAddress()),
            System.nanoTime(),
            front.login(ctx.channel()));
    client.atSlotsPort = port == Port.SLOTS;
    client.atSentinelPort = port == Port.SENTINEL;
    front.connected.put(client.id, client);
    transaction = new Transaction(front, client.login);
    hubCommands = new HubCommands(this, ctx.executor());
    subscriber = new ClientSubscriber(this, new EventLoopOfHub(ctx.executor()));
    decoder = new RespDecoder(front.limits, front.settings.maxInlineBytes(), ctx.alloc());
    int largest = front.limits.maxValueBytes();
    waker = front.waker(ctx.executor());
    GroupClient group = front.client(ctx.executor());
    pipeline =
        new Pipeline(group, front.settings, front.budget, front.gate, largest, this::note, waker);
    writer = new ReplyWriter(ctx);
    watch = new OutputWatch(ctx, front.budget, front.settings.stallTimeout(), this::closeStalled);
    lines = new LineWatch(ctx, front.settings.inlineTimeout(), this::refuseUnfinished);
  }

  ClientState client() {
    return client;
  }

  Transaction transaction() {
    return transaction;
  }

  HubCommands hubCommands() {
    return hubCommands;
  }

  ClientSubscriber subscriber() {
    return subscriber;
  }

  Port port() {
    return port;
  }

  Front front() {
    return front;
  }

  /** Adds a reply in the place of the command that is being executed. */
  void reply(byte[] answer) {
    byte[] resp3 = transaction.wasSpoiledBefore() ? Refusals.coded(answer) : noted(answer);
    if (client.wantsReply()) {
      pipeline.add(client.isResp2() ? Resp2.of(resp3) : resp3);
    }
  }

  private byte[] noted(byte[] reply) {
    return front.refusals.note(Refusals.coded(reply), client.address);
  }

  /** Its refusals have their codes already, and its own errors may have any text. */
  private byte[] notedOfScript(byte[] reply) {
    return front.refusals.note(reply, client.address);
  }

  /**
   * phpredis 5 overlooks an error of EXEC and waits for the commands' replies, perhaps for ever. It
   * raises an exception when the connection ends, which costs an idle client only a new one.
   */
  private byte[] notedOfExec(byte[] reply) {
    if (Refusals.isRefusal(reply) && client.isResp2() && client.libraryName.isEmpty()) {
      long active = client.activeNanos;
      Runnable closeIfSilent =
          () -> {
            if (client.activeNanos == active
                && client.lastCommand.equals("exec")
                && pipeline.outstanding() == 0) {
              close("it is silent after a refused EXEC, and may wait for more replies", false);
            }
          };
      var unused = context.executor().schedule(closeIfSilent, SILENCE_SECONDS, TimeUnit.SECONDS);
    }
    return noted(reply);
  }

  /** Adds a message for a subscriber, which CLIENT REPLY does not silence. */
  void push(byte[] message) {
    pipeline.add(message);
    limitMessages(pipeline.bytes());
    wake();
  }

  void limitMessages(long unreadBytes) {
    if (unreadBytes > front.settings.maxOutputBytes()) {
      close("its unread messages are more than troupe.redis.max-output-bytes", true);
    }
  }

  /** Sends the command that is being executed to the group. */
  void request(Request request) {
    if (client.isResp2()) {
      request.answerInResp2();
    }
    if (!client.wantsReply()) {
      request.silence();
    }
    if (request.payload.length > front.maxEntryBytes) {
      request.travelsInParts();
    }
    request.countIn(
        executing,
        client.lastCommand.equals("exec")
            ? this::notedOfExec
            : request.isScript() ? this::notedOfScript : this::noted);
    pipeline.add(request);
  }

  /** Counts the command that is about to be executed. */
  void begin(CommandSpec spec) {
    client.lastCommand = spec.name();
    client.behindNodes = client.askedForNodes;
    client.askedForNodes = false;
    executing = front.stats.of(spec);
    executing.calls.increment();
    front.pendingSubscriptions.order(spec, pipeline);
  }

  void requireWriter(String command) throws CommandException {
    if (!client.login.mayWrite()) {
      throw CommandException.refusal(
          "NOPERM this user may only read, and not run '" + command + "'");
    }
  }

  /** Takes no further command, and closes when all replies have left. */
  void end() {
    ending = true;
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    if (ending) {
      ((ByteBuf) message).release();
      return;
    }
    client.activeNanos = System.nanoTime();
    front.stats.bytesIn.add(((ByteBuf) message).readableBytes());
    decoder.feed((ByteBuf) message);
    decode();
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext ctx) {
    turn();
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
    if (event instanceof ChannelInputShutdownEvent) {
      inputClosed = true;
      turn();
    }
    ctx.fireUserEventTriggered(event);
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext ctx) {
    if (ctx.channel().isWritable()) {
      wake();
    }
  }

  /** May be called by any thread; many calls make one turn. */
  private void note() {
    if (scheduled.compareAndSet(false, true)) {
      waker.note(this);
    }
  }

  void wake() {
    note();
    waker.run();
  }

  @Override
  public void run() {
    scheduled.set(false);
    try {
      if (context.channel().isActive()) {
        turn();
      }
    } catch (RuntimeException e) {
      exceptionCaught(context, e);
    }
  }

  /** Sends off what was decoded, writes what was answered, and decodes on if that made room. */
  private void turn() {
    if (inTurn || closing) {
      return;
    }
    inTurn = true;
    try {
      boolean decoded;
      do {
        pipeline.dispatch();
        writeReplies();
        decoded =
            (pipeline.outstanding() == 0 && !closing && hubCommands.begin(pipeline.hasFailed()))
                || decode();
      } while (decoded && !closing);
      writer.flush();
    } finally {
      inTurn = false;
    }
    afterTurn();
  }

  private void writeReplies() {
    byte[] reply = null;
    while (isWritable() && (reply = pipeline.poll()) != null) {
      if (reply.length > 0) {
        front.stats.written(reply);
        writer.write(reply);
      }
    }
    writer.end();
    if (pipeline.isBroken()) {
      close("the outcome of a write is not known", false);
    } else if (pipeline.isOverflowing()) {
      close("its unread replies are more than troupe.redis.max-output-bytes", true);
    } else if (!context.channel().isWritable() && pipeline.isHoarding(watch.unsent())) {
      close("it does not read while troupe.redis.max-bytes-in-flight is used up", true);
    }
  }

  private void afterTurn() {
    if (closing) {
      return;
    }
    ending |= inputClosed && hubCommands.abandonIfBlocked();
    if (ending) {
      hubCommands.stopWaiting();
    }
    if (ending && pipeline.outstanding() == 0 && !hubCommands.isBusy()) {
      closing = true;
      closeWhenTaken();
      return;
    }
    watch.afterFlush();
    if (pipeline.isWaiting() && !waiting) {
      waiting = true;
      context.executor().schedule(this::waited, pipeline.pauseMillis(), TimeUnit.MILLISECONDS);
    }
    // Only a read shows that a blocked client is gone.
    boolean listens =
        hubCommands.isBusy() && decoder.heldBytes() < front.settings.maxOutstandingBytes();
    boolean read = (takesCommands() || listens) && !inputClosed;
    if (context.channel().config().isAutoRead() != read) {
      context.channel().config().setAutoRead(read);
    }
    accountInput();
    client.queued = transaction.queued();
    client.inputBytes = accountedInput;
    client.outstanding = pipeline.outstanding();
    client.outputBytes = watch.unsent();
  }

  private boolean takesCommands() {
    return !ending
        && !hubCommands.isBusy()
        && pipeline.hasRoom()
        && isWritable()
        && !client.login.isPaused();
  }

  /** Many clients send a whole transaction before they read its first QUEUED. */
  private boolean isWritable() {
    return context.channel().isWritable()
        || (transaction.isOpen()
            && context.channel().bytesBeforeWritable() < front.settings.maxOutputBytes() / 4);
  }

  private void waited() {
    waiting = false;
    wake();
  }

  /** Bytes of incomplete commands count, too. */
  private void accountInput() {
    decoder.compact();
    int held = decoder.heldBytes();
    front.budget.add(held - accountedInput);
    boolean grown = held > accountedInput && held > ReplyWriter.CHUNK_BYTES;
    accountedInput = held;
    if (grown && front.budget.isExceeded()) {
      close("it sends a large command while troupe.redis.max-bytes-in-flight is used up", true);
    }
  }

  /** True if there was a command. */
  private boolean decode() {
    boolean any = false;
    boolean inputEnds = false;
    try {
      while (takesCommands()) {
        RespCommand command = decoder.next(client.login.mayRead());
        if (command == null) {
          inputEnds = !any;
          ending = inputClosed;
          lines.looked(any, decoder.isLineUnfinished());
          break;
        }
        any = true;
        front.stats.commands.increment();
        CommandTable.execute(this, command);
      }
    } catch (ProtocolException e) {
      any = true;
      refuseProtocol(e);
    }
    if (inputEnds && inTurn) {
      pipeline.inputEnds();
    }
    return any;
  }

  private void refuseUnfinished() {
    if (!ending && !closing) {
      refuseProtocol(
          new ProtocolException("a line is unfinished after " + front.settings.inlineTimeout()));
      turn();
    }
  }

  private void refuseProtocol(ProtocolException e) {
    LOG.warn("Closing Redis client {}: protocol error: {}", client.address, e.getMessage());
    reply(Resp.error("ERR Protocol error: " + e.getMessage()));
    end();
  }

  private void closeStalled() {
    if (closing) {
      context.close();
      return;
    }
    close("it has taken none of its replies for " + front.settings.stallTimeout(), true);
  }

  /** Closes now; what was written already still leaves if {@code abrupt} is false. */
  void close(String why, boolean abrupt) {
    if (closing) {
      return;
    }
    closing = true;
    LOG.warn("Closing Redis client {}: {}", client.address, why);
    if (abrupt) {
      context.close();
    } else {
      closeWhenTaken();
    }
  }

  private void closeWhenTaken() {
    writer.closeAfterFlush();
    watch.afterFlush(); // a client that does not read must not keep it open
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    closing = true;
    ending = true;
    front.connected.remove(client.id);
    watch.close();
    lines.close();
    pipeline.discard();
    transaction.clear();
    hubCommands.close();
    subscriber.close();
    decoder.close();
    front.budget.add(-accountedInput);
    accountedInput = 0;
  }

  /** From any thread: takes no more commands and closes when all are answered. */
  void shutDown() {
    context
        .executor()
        .execute(
            () -> {
              end();
              turn();
            });
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    if (cause instanceof java.io.IOException) {
      LOG.debug("Redis client {} is gone: {}", client.address, cause.toString());
    } else {
      LOG.error("Closing Redis client {}", client.address, cause);
    }
    closing = true;
    ctx.close();
  }
}
