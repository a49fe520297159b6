package dev.troupe.app.mapreduce;

import dev.troupe.app.mapreduce.JobCall.Answer;
import dev.troupe.mapreduce.task.child.Frames;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * One connection to a {@link JobSocket}. The node sends a heartbeat, and then answers one call
 * after the other, with further heartbeats before each answer. A message's bytes follow it in a
 * frame of their own, which spares escaping them.
 */
final class JobLink implements AutoCloseable {

  /** How long a command waits for the first heartbeat, and for each answer. */
  record Limits(Duration greeting, Duration answer) {}

  private final SocketChannel channel;
  private final Frames.Writer<JobCall> callsOut;
  private final Frames.Reader<JobCall> callsIn;
  private final Frames.Writer<Answer> answersOut;
  private final Frames.Reader<Answer> answersIn;
  private final Frames.Writer<Boolean> answerFollowsOut;
  private final Frames.Reader<Boolean> answerFollowsIn;
  private final Frames.Writer<byte[]> bytesOut;
  private final Frames.Reader<byte[]> bytesIn;
  private Duration answerLimit;

  JobLink(SocketChannel channel) {
    this.channel = channel;
    callsOut = new Frames.Writer<>(channel, JobCall.class);
    callsIn = new Frames.Reader<>(channel, JobCall.class);
    answersOut = new Frames.Writer<>(channel, Answer.class);
    answersIn = new Frames.Reader<>(channel, Answer.class);
    answerFollowsOut = new Frames.Writer<>(channel, Boolean.class);
    answerFollowsIn = new Frames.Reader<>(channel, Boolean.class);
    bytesOut = new Frames.Writer<>(channel, byte[].class);
    bytesIn = new Frames.Reader<>(channel, byte[].class);
  }

  /** Empty unless a heartbeat comes in time. So a node that is frozen by now is sent nothing. */
  static Optional<JobLink> to(Path socket, Limits limits) throws IOException {
    JobLink link = new JobLink(SocketChannel.open(StandardProtocolFamily.UNIX));
    link.answerLimit = limits.answer();
    return link.within(
        limits.greeting(),
        () -> {
          link.channel.connect(UnixDomainSocketAddress.of(socket));
          link.answerFollowsIn.read();
          return link;
        });
  }

  /** Empty if no answer comes in time; the link is closed then. */
  synchronized Optional<Answer> call(JobCall call) {
    return within(
        answerLimit,
        () -> {
          callsOut.write(call.with(JobCall.NO_BYTES));
          bytesOut.write(call.bytes());
          while (!answerFollowsIn.read()) {}
          return answersIn.read().with(bytesIn.read());
        });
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
    answerFollowsOut.write(false);
  }

  JobCall nextCall() throws IOException {
    return callsIn.read().with(bytesIn.read());
  }

  void answer(Answer answer) throws IOException {
    answerFollowsOut.write(true);
    answersOut.write(answer.with(JobCall.NO_BYTES));
    bytesOut.write(answer.bytes());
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
