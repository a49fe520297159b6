package dev.troupe.app.calls;

import dev.troupe.mapreduce.task.child.Frames;
import dev.troupe.mapreduce.task.type.Codecs;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.Done;
import org.apache.pekko.util.ByteString;

/**
 * One connection to a {@link NodeSocket}. The node sends a heartbeat, and then answers one call
 * after the other, with further heartbeats before each answer. Each argument has a frame of its
 * own, which spares escaping its bytes.
 */
final class Link implements AutoCloseable {

  private enum Signal {
    HEARTBEAT,
    RESULT,
    REFUSAL
  }

  private final SocketChannel channel;

  Link(SocketChannel channel) {
    this.channel = channel;
  }

  /** Empty unless a heartbeat comes in time. So a node that is frozen by now is sent nothing. */
  static Optional<Link> to(Path socket, Duration limit) {
    try {
      Link link = new Link(SocketChannel.open(StandardProtocolFamily.UNIX));
      return link.within(
          limit,
          () -> {
            link.channel.connect(UnixDomainSocketAddress.of(socket));
            link.read(Signal.class);
            return link;
          });
    } catch (IOException | UnsupportedOperationException noSockets) {
      return Optional.empty();
    }
  }

  /** Returns a completed stage. Empty if no answer comes in time; the link is closed then. */
  Optional<CompletionStage<?>> call(Call call, Duration limit) {
    return within(
        limit,
        () -> {
          write(String.class, call.method().toString());

          Type[] types = call.method().getGenericParameterTypes();
          for (int i = 0; i < types.length; i++) {
            write(types[i], call.arguments().get(i));
          }
          return awaitAnswer(call);
        });
  }

  private CompletionStage<?> awaitAnswer(Call call) throws IOException {
    Signal signal = Signal.HEARTBEAT;
    while (signal == Signal.HEARTBEAT) {
      signal = (Signal) read(Signal.class);
    }
    return signal == Signal.RESULT
        ? CompletableFuture.completedFuture(read(call.resultType()))
        : CompletableFuture.failedFuture(((FinalRefusal) read(FinalRefusal.class)).exception());
  }

  private interface Exchange<T> {
    T run() throws IOException;
  }

  private <T> Optional<T> within(Duration limit, Exchange<T> exchange) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    var unused =
        done.orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS)
            .exceptionally(
                late -> {
                  close();
                  return null;
                });
    try {
      return Optional.of(exchange.run());
    } catch (IOException | RuntimeException e) {
      close();
      return Optional.empty();
    } finally {
      done.complete(null);
    }
  }

  /** Fails at once if the command has closed its end: a Unix socket has no delay, unlike TCP. */
  void heartbeat() throws IOException {
    write(Signal.class, Signal.HEARTBEAT);
  }

  Call nextCall(Map<String, Method> methods) throws IOException {
    String name = (String) read(String.class);
    Method method = methods.get(name);
    if (method == null) {
      throw new IOException("the socket does not take " + name);
    }

    List<Object> arguments = new ArrayList<>();
    for (Type type : method.getGenericParameterTypes()) {
      arguments.add(read(type));
    }
    return new Call(method, arguments);
  }

  void answer(Call call, Object result) throws IOException {
    write(Signal.class, Signal.RESULT);
    write(call.resultType(), result);
  }

  void refuse(FinalRefusal refusal) throws IOException {
    write(Signal.class, Signal.REFUSAL);
    write(FinalRefusal.class, refusal);
  }

  private void write(Type type, Object value) throws IOException {
    if (type.equals(ByteString.class)) {
      write(byte[].class, ((ByteString) value).toArrayUnsafe());
    } else if (!type.equals(Done.class)) {
      new Frames.Writer<>(channel, Codecs.of(type)).write(value);
    }
  }

  private Object read(Type type) throws IOException {
    if (type.equals(ByteString.class)) {
      return ByteString.fromArrayUnsafe((byte[]) read(byte[].class));
    }
    return type.equals(Done.class)
        ? Done.getInstance()
        : new Frames.Reader<>(channel, Codecs.of(type)).read();
  }

  @Override
  public void close() {
    try {
      channel.close();
    } catch (IOException e) {
      // Nothing more is sent.
    }
  }
}
