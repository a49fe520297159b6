package dev.troupe.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.raft.ClientWorld.Asked;
import dev.troupe.raft.client.WriteStream;
import dev.troupe.raft.protocol.ClientMessage.Answer;
import dev.troupe.raft.protocol.ClientMessage.FrameRefused;
import dev.troupe.raft.protocol.ClientMessage.Outcome;
import dev.troupe.raft.protocol.ClientMessage.Propose;
import dev.troupe.raft.protocol.ClientMessage.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A client's stream of commands, and the group that it talks to, played by the test. */
public abstract class WriteStreamCase {

  public static final long INCARNATION = 77;
  public static final long SESSION = 1000;

  public final ClientWorld world =
      new ClientWorld(
          """
          troupe.raft.client {
            request-timeout = 5 s
            retry-interval = 1 s
            max-inflight = 100
          }
          """);
  public final WriteStream stream = new WriteStream(world.setup, INCARNATION);

  public Asked write(String text) {
    return add(world.asked(Call.Kind.WRITE, text));
  }

  public Asked write(String text, Object source) {
    return add(world.asked(Call.Kind.WRITE, text, source));
  }

  public Asked add(Asked call) {
    stream.add(call);
    return call;
  }

  /** What goes out now, to n1. */
  public List<Propose> send() {
    stream.send("n1", 1);
    List<Propose> frames = new ArrayList<>();
    for (ClientWorld.Sent sent : world.take()) {
      assertThat(sent.to()).isEqualTo("n1");
      frames.add((Propose) sent.message());
    }
    return frames;
  }

  public static List<String> texts(List<Propose> frames) {
    return frames.stream()
        .flatMap(frame -> frame.commands().stream())
        .map(command -> AppendMachine.text(command.payload()))
        .toList();
  }

  public void answer(long id, Outcome outcome, String reply) {
    stream.onAnswer(new Answer(id, outcome, AppendMachine.bytes(reply)));
  }

  public void opened(long session) {
    stream.onAnswer(new Answer(0, Outcome.REPLY, new SessionOpened(session, false, 0).toBytes()));
  }

  /** A stream whose session is open. */
  public void open() {
    write("first");
    send();
    opened(SESSION);
    send();
    answer(1, Outcome.REPLY, "");
  }

  public void after(long millis) {
    world.millis += millis;
    stream.onTick();
  }

  public void refused(long epoch, long frame, Refusal reason) {
    if (stream.onRefused(
        new FrameRefused(INCARNATION, epoch, frame, reason, Optional.empty(), 0))) {
      if (reason == Refusal.GAP) {
        stream.startOver();
      } else {
        stream.pause();
      }
    }
  }
}
