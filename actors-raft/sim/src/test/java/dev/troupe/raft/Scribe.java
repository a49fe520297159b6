package dev.troupe.raft;

import dev.troupe.raft.log.Durability;
import dev.troupe.raft.log.RaftEvent;
import dev.troupe.raft.log.RaftState;
import dev.troupe.raft.member.RaftStorage;
import dev.troupe.raft.protocol.MemberProtocol;
import dev.troupe.raft.setup.Parent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Writes a member's events to its node's disk, as a former life of it would have left them. */
final class Scribe {

  private static final org.apache.pekko.actor.ActorRef NOBODY =
      org.apache.pekko.actor.ActorRef.noSender();

  private Scribe() {}

  /**
   * @param done called once all is on disk
   */
  static Behavior<MemberProtocol.Command> create(
      String persistenceId, List<RaftEvent> events, Runnable done) {
    return create(persistenceId, recovered -> events, done);
  }

  /**
   * @param events to be written, at least one, by the state that was there before
   * @param done called once all is on disk
   */
  static Behavior<MemberProtocol.Command> create(
      String persistenceId, Function<RaftState, List<RaftEvent>> events, Runnable done) {
    return Behaviors.setup(
        context -> {
          RaftSettings settings = RaftSettings.of(context.getSystem().settings().config());
          org.apache.pekko.actor.ActorRef storage =
              Adapter.actorOf(
                  context,
                  RaftStorage.props(
                      Parent.of(context.getSelf()), persistenceId, settings.storage()),
                  "storage");
          return Behaviors.receive(MemberProtocol.Command.class)
              .onMessage(
                  Parent.OfLife.class,
                  told -> {
                    if (told.message() instanceof RaftStorage.Recovered recovered) {
                      RaftState state = recovered.state();
                      storage.tell(persist(events.apply(state), state), NOBODY);
                    } else {
                      done.run();
                    }
                    return Behaviors.same();
                  })
              .build();
        });
  }

  private static RaftStorage.Persist persist(List<RaftEvent> events, RaftState state) {
    List<Optional<RaftState.Saved>> cuts = new ArrayList<>();
    for (RaftEvent event : events) {
      state.apply(event);
      if (RaftStorage.cutsLog(event)) {
        cuts.add(Optional.of(state.saved()));
      }
    }
    return new RaftStorage.Persist(new Durability.Write(0, events), cuts);
  }
}
