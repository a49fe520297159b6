package dev.troupe.raft.typed;

import dev.troupe.raft.Call;
import dev.troupe.raft.GroupClient;
import java.util.function.Supplier;
import org.apache.pekko.actor.NoSerializationVerificationNeeded;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.pattern.StatusReply;

/**
 * Passes the requests of {@link RaftRef#actor} to the group in their order, and sends the replies.
 */
final class RequestActor extends AbstractBehavior<Object> {
  private record Ended(boolean wasCommand, Runnable reply)
      implements NoSerializationVerificationNeeded {}

  private final Requests requests;
  private final GroupClient client;
  private int commandsUnderWay;

  private RequestActor(ActorContext<Object> context, Requests requests, GroupClient client) {
    super(context);
    this.requests = requests;
    this.client = client;
  }

  static Behavior<Object> create(Requests requests, GroupClient client) {
    return Behaviors.setup(context -> new RequestActor(context, requests, client));
  }

  @Override
  public Receive<Object> createReceive() {
    return newReceiveBuilder()
        .onMessage(RaftRef.Ask.class, ask -> onAsk((RaftRef.Ask<?>) ask))
        .onMessage(Ended.class, this::onEnded)
        .build();
  }

  private <R> Behavior<Object> onAsk(RaftRef.Ask<R> ask) {
    try {
      submit(requests.encode(ask.request()), ask.replyTo());
    } catch (RaftRequestException e) {
      ask.replyTo().tell(StatusReply.error(e));
    }
    return this;
  }

  private <R> void submit(byte[] request, ActorRef<StatusReply<R>> replyTo) {
    ActorRef<Object> self = getContext().getSelf();
    boolean isCommand = Tagged.is(Tagged.COMMAND, request);
    commandsUnderWay += isCommand ? 1 : 0;
    // A plain read would overtake those commands, so it follows them through the log.
    Call.Kind kind = commandsUnderWay > 0 ? Call.Kind.WRITE : Call.Kind.READ;
    client.submit(
        new TypedCall<R>(requests, kind, request) {
          @Override
          public Object source() {
            return RequestActor.this;
          }

          @Override
          void ended(Supplier<StatusReply<R>> result) {
            self.tell(new Ended(isCommand, () -> replyTo.tell(result.get())));
          }
        });
  }

  private Behavior<Object> onEnded(Ended ended) {
    commandsUnderWay -= ended.wasCommand() ? 1 : 0;
    ended.reply().run();
    return this;
  }
}
