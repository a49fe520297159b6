package dev.troupe.gfs;

import dev.troupe.gfs.GfsMessage.Answer;
import dev.troupe.gfs.GfsMessage.MasterRequest;
import dev.troupe.gfs.client.Dispatcher;
import dev.troupe.net.Address;
import java.util.function.BiFunction;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.annotation.InternalApi;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.util.ByteString;

/**
 * The client's side of the protocol (§2.4, §3): asks the master where things are, and the
 * chunkservers for the things themselves. {@link Gfs} is how applications use it. Every command is
 * answered within {@code troupe.gfs.client.time-limit}, a failure with a {@link GfsException}.
 */
public final class GfsClient extends AbstractBehavior<GfsClient.Command> {

  /** What it is told. */
  public sealed interface Command {}

  /**
   * Asks the master.
   *
   * @param path what it is about, for the message of a failure
   * @param request made with the client's address and a number
   */
  public record Ask(
      String path,
      BiFunction<Address, Long, ? extends MasterRequest> request,
      ActorRef<StatusReply<Answer>> replyTo)
      implements Command {}

  /**
   * Reads a piece of a chunk.
   *
   * @param most bytes at most; 0 to learn the chunk's length alone
   * @param whole whether all these bytes must be there: a replica that ends sooner is damaged
   */
  public record ReadPiece(
      String path,
      long fileId,
      int chunk,
      long offset,
      int most,
      boolean whole,
      ActorRef<StatusReply<GfsMessage.Bytes>> replyTo)
      implements Command {}

  /**
   * Begins a plain file.
   *
   * @param session names it in what follows; any number that no other write has
   */
  public record BeginWrite(long session, String path, WriteOptions options) implements Command {}

  /**
   * The next bytes, at most {@link GfsLimits#PIECE}; answered when all replicas have them, or at
   * once while the file may still go into a pack.
   */
  public record WritePiece(long session, byte[] bytes, ActorRef<StatusReply<Done>> replyTo)
      implements Command {}

  /** The file is complete: it gets its path. */
  public record EndWrite(long session, ActorRef<StatusReply<FileStatus>> replyTo)
      implements Command {}

  /** The file is not wanted any more, or was published. */
  public record ForgetWrite(long session) implements Command {}

  /** Appends a record; see {@link Gfs#append}. */
  public record Append(String path, ByteString record, ActorRef<StatusReply<Done>> replyTo)
      implements Command {}

  /** Ends the client. */
  public enum Stop implements Command {
    /** The only one. */
    INSTANCE
  }

  /** The commands that only the client's own parts send. */
  @InternalApi
  public non-sealed interface Internal extends Command {}

  private final Dispatcher dispatcher;

  private GfsClient(ActorContext<Command> context, Dispatcher dispatcher) {
    super(context);
    this.dispatcher = dispatcher;
  }

  /** A client; any number of them may be on one node. */
  public static Behavior<Command> create(GfsClientWorld world) {
    return create(world, () -> {});
  }

  /**
   * Creates a client that reports its end.
   *
   * @param onEnd runs when the client has stopped, for whatever reason
   */
  @InternalApi
  public static Behavior<Command> create(GfsClientWorld world, Runnable onEnd) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> {
                  try {
                    return new GfsClient(context, new Dispatcher(world, context, timers, onEnd));
                  } catch (RuntimeException e) {
                    onEnd.run(); // No PostStop comes.
                    throw e;
                  }
                }));
  }

  @Override
  public Receive<Command> createReceive() {
    return dispatcher.receive();
  }
}
