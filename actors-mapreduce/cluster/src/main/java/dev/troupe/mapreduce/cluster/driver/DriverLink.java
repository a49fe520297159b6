package dev.troupe.mapreduce.cluster.driver;

import dev.troupe.mapreduce.JobRefusedException;
import dev.troupe.mapreduce.chain.ChainJob;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.storage.JobFilesException;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.child.Frames;
import dev.troupe.mapreduce.task.type.Codecs;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Proxy;
import java.lang.reflect.Type;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.apache.pekko.Done;

/**
 * Carries a driver's calls to its node, one at a time. Only a result or a final refusal comes back.
 * Any other failure ends the driver, so a chain never decides by something that its replay would
 * not meet.
 */
final class DriverLink {

  private enum Answer {
    RESULT,
    REFUSED_BY_FILES,
    REFUSED_BY_REGISTRY,
    /** The call goes on. */
    WAIT
  }

  /**
   * A call that the node has begun.
   *
   * @param fetched takes the place of a path, since the node opens none that a driver names
   */
  record Call(Method method, CompletableFuture<?> result, Path fetched) {}

  private static final int PIECE_BYTES = 256 << 10;

  private final SocketChannel channel;

  DriverLink(SocketChannel channel) {
    this.channel = channel;
  }

  /**
   * The driver's end. Its methods block, and return completed stages.
   *
   * @param alive is run now and then while a call waits
   */
  <T> T proxy(Class<T> api, Runnable alive) {
    return api.cast(
        Proxy.newProxyInstance(
            api.getClassLoader(),
            new Class<?>[] {api},
            (proxy, method, arguments) -> call(method, arguments, alive)));
  }

  private synchronized CompletionStage<?> call(Method method, Object[] arguments, Runnable alive) {
    try {
      write(String.class, method.toString());
      Type[] types = method.getGenericParameterTypes();
      for (int i = 0; i < types.length; i++) {
        write(types[i], arguments[i]);
      }
      Answer answer = Answer.WAIT;
      while (answer == Answer.WAIT) {
        answer = (Answer) read(Answer.class);
        alive.run();
      }
      if (answer == Answer.RESULT) {
        int path = List.of(types).indexOf(Path.class);
        if (path >= 0) {
          receive((Path) arguments[path]);
        }
        return CompletableFuture.completedFuture(read(resultType(method)));
      }
      String why = (String) read(String.class);
      return CompletableFuture.failedFuture(
          answer == Answer.REFUSED_BY_FILES
              ? new JobFilesException(true, why, null)
              : new JobRefusedException(false, why));
    } catch (IOException e) {
      throw new UncheckedIOException("the chain's node has ended its driver", e);
    }
  }

  private void receive(Path to) throws IOException {
    try (OutputStream out = Files.newOutputStream(to)) {
      for (byte[] piece = (byte[]) read(byte[].class);
          piece.length > 0;
          piece = (byte[]) read(byte[].class)) {
        out.write(piece);
      }
    }
  }

  private void send(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] piece;
      do {
        piece = in.readNBytes(PIECE_BYTES);
        write(byte[].class, piece);
      } while (piece.length > 0);
    }
    Files.delete(file);
  }

  /** The node's end: waits for the next call, and begins it. */
  Call next(DriverNode node, JobFiles files, Path fetched)
      throws IOException, ReflectiveOperationException {
    String name = (String) read(String.class);
    Method method =
        Stream.of(DriverNode.class, JobFiles.class)
            .flatMap(api -> Stream.of(api.getMethods()))
            .filter(one -> one.toString().equals(name) && !one.getName().equals("save"))
            .findFirst()
            .orElseThrow(() -> new NoSuchMethodException(name));
    Type[] types = method.getGenericParameterTypes();
    Object[] arguments = new Object[types.length];
    for (int i = 0; i < types.length; i++) {
      arguments[i] = types[i] == Path.class ? fetched : read(types[i]);
    }
    limitAnswer(method, arguments);
    Object target = method.getDeclaringClass() == DriverNode.class ? node : files;
    return new Call(
        method,
        ((CompletionStage<?>) method.invoke(target, arguments)).toCompletableFuture(),
        fetched);
  }

  /** These answers are made in the node's heap, and a longer one would not fit into a message. */
  private static void limitAnswer(Method method, Object[] arguments) {
    if (method.getName().equals("head") && arguments[1] instanceof Integer bytes) {
      arguments[1] = Math.min(bytes, Frames.MAX + 1);
    } else if (method.getName().equals("read") && ((Split) arguments[0]).length() > Frames.MAX) {
      throw new IllegalArgumentException("the chain reads more than 64 MiB at once");
    }
  }

  /** Fails at once if the driver has gone. */
  void sayWait() throws IOException {
    write(Answer.class, Answer.WAIT);
  }

  /** Answers a call that has completed, or throws the failure that ends the driver. */
  void answer(Call call) throws IOException {
    try {
      Object result = call.result().join();
      write(Answer.class, Answer.RESULT);
      if (List.of(call.method().getParameterTypes()).contains(Path.class)) {
        send(call.fetched());
      }
      write(resultType(call.method()), result);
    } catch (CompletionException e) {
      boolean refused =
          e.getCause() instanceof JobRefusedException no
              && !no.mayAskAgain()
              && !no.getMessage().equals(ChainJob.STALE);
      if (!refused && !JobFilesException.isLasting(e)) {
        throw e;
      }
      write(Answer.class, refused ? Answer.REFUSED_BY_REGISTRY : Answer.REFUSED_BY_FILES);
      write(String.class, JobFilesException.text(e));
    }
  }

  private static Type resultType(Method method) {
    return ((ParameterizedType) method.getGenericReturnType()).getActualTypeArguments()[0];
  }

  private void write(Type type, Object value) throws IOException {
    if (type != Done.class && type != LongConsumer.class && type != Path.class) {
      new Frames.Writer<>(channel, Codecs.of(type)).write(value);
    }
  }

  private Object read(Type type) throws IOException {
    if (type == LongConsumer.class) {
      return (LongConsumer) progress -> {};
    }
    return type == Done.class
        ? Done.getInstance()
        : new Frames.Reader<>(channel, Codecs.of(type)).read();
  }
}
