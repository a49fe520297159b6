package dev.troupe.gfs.client;

import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.GfsActors;
import dev.troupe.gfs.GfsClientWorld;
import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.GfsLimits;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsMessage.Answer;
import dev.troupe.gfs.GfsMessage.MasterRequest;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.common.RefusalTexts;
import dev.troupe.gfs.protocol.OnBehalf;
import dev.troupe.gfs.protocol.PackMessage;
import dev.troupe.net.Address;
import dev.troupe.net.ResendBackoff;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/** Finds the master, and repeats a client's requests until it has answered. */
final class MasterCalls {

  /** Gives a packed file a chunk of its own, and calls one of the two. */
  interface Unpacker {
    void unpack(FileStatus file, Runnable onDone, Consumer<GfsException> onFailure);
  }

  private final GfsClientWorld world;
  private final Calls calls;
  private final ActorRef<GfsClient.Command> client;
  private final Unpacker unpacker;
  private final Map<Long, Question> open = new LinkedHashMap<>();
  private final List<MasterRequest> waiting = new ArrayList<>();

  /** Null as long as nobody has said where the master is. */
  private Address address;

  private int nextNode;

  MasterCalls(
      GfsClientWorld world, Calls calls, ActorRef<GfsClient.Command> client, Unpacker unpacker) {
    this.client = client;
    this.unpacker = unpacker;
    this.world = world;
    this.calls = calls;
    this.address = among(world);
    this.nextNode = world.random().nextInt(world.nodes().size());
  }

  private static Address among(GfsClientWorld world) {
    return world.nodes().stream()
        .filter(node -> node.actor().equals(GfsActors.MASTER))
        .findFirst()
        .orElse(null);
  }

  /**
   * Asks the master, also again when it refuses for the moment only, until the time limit is over.
   *
   * @param path what it is about, for the message of a failure
   * @param request made with the client's address and a number
   * @param onAnswer gets the answer, which is no refusal
   */
  void ask(
      String path,
      BiFunction<Address, Long, ? extends MasterRequest> request,
      Consumer<Answer> onAnswer,
      Consumer<GfsException> onFailure) {
    ask(path, world.clock().monotonicNanos(), request, onAnswer, onFailure);
  }

  /** The same for a call whose time has begun earlier. */
  void ask(
      String path,
      long beganNanos,
      BiFunction<Address, Long, ? extends MasterRequest> request,
      Consumer<Answer> onAnswer,
      Consumer<GfsException> onFailure) {
    long id = calls.nextId();
    Question question =
        new Question(id, path, beganNanos, request.apply(calls.self(), id), onAnswer, onFailure);
    open.put(id, question);
    if (address == null) {
      question.send();
      return;
    }
    if (waiting.isEmpty()) {
      client.tell(GfsClient.Own.SEND);
    }
    waiting.add(question.request);
    question.await();
    if (waiting.size() == GfsLimits.MAX_BUNDLE) {
      sendWaiting();
    }
  }

  /** A request that is repeated goes alone, so one that cannot be sent holds up no other twice. */
  void sendWaiting() {
    if (!waiting.isEmpty()) {
      world.network().send(address, OnBehalf.bundled(waiting));
      waiting.clear();
    }
  }

  /** Somebody has said where the master is: it is asked at once what nobody has answered. */
  void found(Address master) {
    if (!master.equals(address)) {
      address = master;
      new ArrayList<>(open.values()).forEach(Question::send);
    }
  }

  private void find() {
    Address node = world.nodes().get(nextNode);
    nextNode = (nextNode + 1) % world.nodes().size();
    world.network().send(node.of(GfsActors.CHUNK_SERVER), new GfsMessage.FindMaster(calls.self()));
  }

  private final class Question implements Calls.Call {
    private final long id;
    private final String path;
    private final MasterRequest request;
    private final Consumer<Answer> onAnswer;
    private final Consumer<GfsException> onFailure;
    private final ResendBackoff backoff = new ResendBackoff();
    private long beganNanos;
    private Refused refusal;
    private boolean heard;

    Question(
        long id,
        String path,
        long beganNanos,
        MasterRequest request,
        Consumer<Answer> onAnswer,
        Consumer<GfsException> onFailure) {
      this.id = id;
      this.path = path;
      this.beganNanos = beganNanos;
      this.request = request;
      this.onAnswer = onAnswer;
      this.onFailure = onFailure;
    }

    void send() {
      if (address == null) {
        find();
      } else {
        world.network().send(address, OnBehalf.bundled(List.of(request)));
      }
      await();
    }

    /** A client that waits for another writer keeps its pace, or newcomers would go first. */
    private boolean isOverload(Answer answer) {
      return answer instanceof Refused refused
          && refused.why() == Refusal.BUSY
          && !refused.text().equals(RefusalTexts.ANOTHER_WRITER);
    }

    void await() {
      calls.await(id, world.settings().masterWait(), this);
    }

    @Override
    public void onAnswer(Answer answer) {
      if (!isOverload(answer)) {
        backoff.reset();
      }
      if (answer instanceof GfsMessage.Working) {
        beganNanos = world.clock().monotonicNanos();
        heard = true;
        calls.await(id, world.settings().pause(), this);
      } else if (answer instanceof PackMessage.StillPacked packed) {
        open.remove(id);
        unpacker.unpack(packed.file(), this::resume, this::notUnpacked);
      } else if (!(answer instanceof Refused refused)) {
        open.remove(id);
        onAnswer.accept(answer);
      } else if (!Rules.isFinal(refused)) {
        refusal = refused;
        heard = true;
        calls.await(id, world.settings().pause(), this);
      } else {
        open.remove(id);
        onFailure.accept(new GfsException(refused.why(), path, refused.text()));
      }
    }

    /** A join may have many packed parts, so each that is unpacked counts as progress. */
    private void resume() {
      beganNanos = world.clock().monotonicNanos();
      open.put(id, this);
      send();
    }

    /** If the file is gone, the master says what that means for the request. */
    private void notUnpacked(GfsException why) {
      if (why.why() != Refusal.NOT_FOUND) {
        onFailure.accept(why);
        return;
      }
      heard = true;
      open.put(id, this);
      calls.await(id, world.settings().pause(), this);
    }

    @Override
    public void onWaitOver() {
      Duration limit = world.settings().timeLimit();
      if (world.clock().monotonicNanos() - beganNanos >= limit.toNanos()) {
        open.remove(id);
        onFailure.accept(Rules.timeIsOver(path, refusal, limit));
        return;
      }
      if (!backoff.tick(address)) {
        holdBack();
        return;
      }
      if (address != null && !heard) {
        // It may be on another node now.

        find();
      }
      heard = false;
      send();
    }

    /** The oldest question goes on looking for the master, so a new one is found as soon. */
    private void holdBack() {
      if (heard) {
        calls.await(id, world.settings().pause(), this);
        return;
      }
      if (open.keySet().iterator().next() == id) {
        find();
      }
      await();
    }
  }
}
