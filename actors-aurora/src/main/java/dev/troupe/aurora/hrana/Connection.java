package dev.troupe.aurora.hrana;

import static io.netty.handler.codec.http.HttpResponseStatus.CONTINUE;
import static io.netty.handler.codec.http.HttpResponseStatus.METHOD_NOT_ALLOWED;
import static io.netty.handler.codec.http.HttpResponseStatus.NOT_FOUND;
import static io.netty.handler.codec.http.HttpResponseStatus.OK;
import static io.netty.handler.codec.http.HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE;
import static io.netty.handler.codec.http.HttpResponseStatus.SERVICE_UNAVAILABLE;
import static io.netty.handler.codec.http.HttpVersion.HTTP_1_1;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.aurora.AuroraNode;
import dev.troupe.aurora.hrana.Streams.Stream;
import dev.troupe.aurora.port.PortSettings;
import dev.troupe.aurora.session.WriteGuard;
import dev.troupe.net.Failures;
import dev.troupe.net.port.BufferBudget;
import dev.troupe.net.port.ClientLogin;
import dev.troupe.net.port.ClientPort;
import dev.troupe.net.restore.RestoreGate;
import dev.troupe.net.users.Users;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufInputStream;
import io.netty.buffer.ByteBufOutputStream;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One HTTP connection. A request begins when the answer before it has been sent. */
final class Connection extends ChannelInboundHandlerAdapter {
  private static final Pattern PATH =
      Pattern.compile("(/replica)?/(?:v[23]|(v[23]/pipeline)|(v3/cursor))(?:\\?.*)?");

  /** A parsed body takes about so many times its length. */
  private static final int TREE_FACTOR = 2;

  private final Deque<HttpObject> unread = new ArrayDeque<>();
  private final Channel channel;
  private final ClientLogin login;
  private final PortSettings settings;
  private final Streams streams;
  private final BufferBudget.Share share;
  private final boolean admitted;
  private final RestoreGate gate;
  private Future<?> deadline;
  private Matcher path;
  private boolean keepAlive;
  private ByteBuf body;

  /** From a request's end until its answer is sent. */
  private boolean answering;

  private boolean ended;

  /** While a request runs on it. */
  private Stream stream;

  Connection(
      Channel channel,
      Users users,
      PortSettings settings,
      Streams streams,
      BufferBudget budget,
      boolean admitted) {
    this.channel = channel;
    this.settings = settings;
    this.streams = streams;
    this.admitted = admitted;
    gate = users.gate();
    login = new ClientLogin(users, AuroraNode.ROLE, settings.password(), channel);
    share = budget.open(channel.remoteAddress(), this::abort);
    closeUnlessInTime();
  }

  private void closeUnlessInTime() {
    if (deadline != null) {
      deadline.cancel(false);
    }
    long millis = settings.clientTimeout().toMillis();
    deadline = channel.eventLoop().schedule(this::abort, millis, TimeUnit.MILLISECONDS);
  }

  private void abort() {
    var unused = channel.close();
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object part) {
    unread.add((HttpObject) part);
    advance();
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
    ClientPort.broken(channel, failure);
  }

  /** Its client will never get the next baton, so a running stream ends too. */
  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    ended = true;
    deadline.cancel(false);
    share.close();
    dropBody();
    advance();
    if (stream != null) {
      stream.close();
    }
  }

  private void advance() {
    while ((ended || !answering) && !unread.isEmpty()) {
      HttpObject part = unread.poll();
      try {
        if (!ended) {
          read(part);
        }
      } catch (Refusal e) {
        refuse(e);
      } finally {
        ReferenceCountUtil.release(part);
      }
    }
    channel.config().setAutoRead(unread.isEmpty());
  }

  private void read(HttpObject part) {
    if (part.decoderResult().isFailure()) {
      throw Refusal.malformed("the request is no HTTP, or its headers are too long");
    }
    if (part instanceof HttpRequest request) {
      begin(request);
    }
    if (part instanceof HttpContent piece) {
      checkLength((long) body.readableBytes() + piece.content().readableBytes());
      share.hold(body.writeBytes(piece.content()).capacity());
    }
    if (part instanceof LastHttpContent) {
      answering = true;
      deadline.cancel(false);
      if (path.group(2) == null && path.group(3) == null) {
        answer(OK, lines -> {});
      } else {
        run(Json.parse(new ByteBufInputStream(body)), (long) TREE_FACTOR * body.writerIndex());
      }
      dropBody();
    }
  }

  private void begin(HttpRequest request) {
    if (gate.isClosed(AuroraNode.ROLE)) {
      throw new Refusal(SERVICE_UNAVAILABLE, "RESTORING", RestoreGate.WHY);
    }
    if (!admitted) {
      throw new Refusal(
          SERVICE_UNAVAILABLE,
          "TOO_MANY_CONNECTIONS",
          "too many clients already: see " + PortSettings.SECTION + ".max-connections");
    }
    Access.check(request.headers(), login);
    path = PATH.matcher(request.uri());
    if (!path.matches()) {
      throw new Refusal(
          NOT_FOUND, "NOT_FOUND", "this port speaks Hrana over HTTP with JSON: POST /v3/pipeline");
    }
    HttpMethod due =
        path.group(2) == null && path.group(3) == null ? HttpMethod.GET : HttpMethod.POST;
    if (!request.method().equals(due)) {
      throw new Refusal(METHOD_NOT_ALLOWED, "PROTOCOL_ERROR", "this path takes " + due);
    }
    checkLength(HttpUtil.getContentLength(request, 0L));
    keepAlive = HttpUtil.isKeepAlive(request) && request.protocolVersion().equals(HTTP_1_1);
    body = channel.alloc().heapBuffer();
    if (HttpUtil.is100ContinueExpected(request)) {
      var unused = channel.writeAndFlush(new DefaultFullHttpResponse(HTTP_1_1, CONTINUE));
    }
  }

  private void checkLength(long length) {
    if (length > settings.maxRequestBytes()) {
      throw new Refusal(
          REQUEST_ENTITY_TOO_LARGE,
          "REQUEST_TOO_LARGE",
          "the body is longer than %s.max-request-bytes, %s"
              .formatted(PortSettings.SECTION, settings.maxRequestBytes()));
    }
  }

  private void run(JsonNode request, long requestBytes) {
    String baton = request.hasNonNull("baton") ? Json.text(request, "baton") : null;
    stream = streams.take(baton, path.group(1) != null, login.user());
    WriteGuard.restrict(stream.session, login.user(), login::mayWrite); // a baton carries no rights
    share.hold(requestBytes);
    Pipeline pipeline =
        new Pipeline(
            stream,
            channel.eventLoop(),
            settings.maxBufferBytes() / 4,
            bytes -> share.hold(requestBytes + bytes));
    CompletionStage<Void> answered =
        path.group(2) != null
            ? pipeline
                .results(Json.array(request, "requests"))
                .thenAccept(all -> answer(OK, lines -> lines.accept(head().set("results", all))))
            : pipeline
                .entries(request.path("batch"))
                .thenAccept(entries -> answer(OK, headLine().andThen(entries)));
    var unused = answered.exceptionally(this::failed);
  }

  private Consumer<Consumer<JsonNode>> headLine() {
    return lines -> lines.accept(head());
  }

  /** Lets the stream rest, and tells its baton. */
  private ObjectNode head() {
    String baton = stream.rest(channel.eventLoop());
    stream = null;
    return Json.object().put("baton", baton).putNull("base_url");
  }

  private Void failed(Throwable failure) {
    Throwable cause = Failures.cause(failure);
    if (cause instanceof Refusal refusal) {
      refuse(refusal);
    } else {
      ClientPort.broken(channel, cause);
    }
    return null;
  }

  /** The rest of the request is of no use, so the connection ends; and so does its stream. */
  private void refuse(Refusal refusal) {
    if (stream != null) {
      stream.close();
    }
    dropBody();
    keepAlive = false;
    answer(refusal.status, lines -> lines.accept(Json.error(refusal)));
  }

  private void answer(HttpResponseStatus status, Consumer<Consumer<JsonNode>> lines) {
    if (ended) {
      return;
    }
    ByteBuf content = channel.alloc().buffer();
    FullHttpResponse response = new DefaultFullHttpResponse(HTTP_1_1, status, content);
    lines.accept(line -> write(line, content));
    response.headers().set(HttpHeaderNames.CONTENT_TYPE, HttpHeaderValues.APPLICATION_JSON);
    HttpUtil.setContentLength(response, content.readableBytes());
    HttpUtil.setKeepAlive(response, keepAlive);
    ended = !keepAlive;
    share.hold(content.capacity());
    closeUnlessInTime();
    var unused = channel.writeAndFlush(response).addListener(done -> sent());
  }

  private static void write(JsonNode line, ByteBuf content) {
    try {
      Json.MAPPER.writeValue((OutputStream) new ByteBufOutputStream(content), line);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    content.writeByte('\n');
  }

  /** A socket that closed with unread bytes would take the answer with it, so the client closes. */
  private void sent() {
    share.hold(0);
    if (ended && channel instanceof DuplexChannel socket) {
      var unused = socket.shutdownOutput();
    } else if (ended) {
      abort();
    }
    channel
        .eventLoop()
        .execute(
            () -> {
              answering = false;
              advance();
            });
  }

  private void dropBody() {
    if (body != null) {
      body.release();
      body = null;
    }
  }
}
