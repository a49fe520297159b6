package dev.troupe.bench.peer;

import dev.troupe.bench.result.Transport;
import dev.troupe.raft.GroupSpec;
import dev.troupe.raft.typed.RaftRef;
import dev.troupe.raft.typed.RaftRequest;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.typed.ActorSystem;

/** Raft's typed API. It counts as a peer, so that reports compare the byte API with it. */
final class TypedPeer implements Peer {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  @Override
  public String name() {
    return "troupe-typed";
  }

  @Override
  public String version() {
    return Peers.ours().version();
  }

  @Override
  public String setup() {
    return "a RaftBehavior with Kryo, one ask for each request; " + Peers.ours().setup();
  }

  @Override
  public Transport transport() {
    return Transport.DEFAULT;
  }

  @Override
  public Replica start(ReplicaPlace place) {
    ActorSystem<Void> system = TroupeSystem.start(place, transport(), TypedTally.SETTINGS);
    GroupSpec spec = TroupeReplica.spec(place, TypedTally.BEHAVIOR.stateMachine(system));
    TroupeReplica member = new TroupeReplica(system, spec, notice -> {});
    return new TypedReplica(member, TypedTally.BEHAVIOR.connect(system, member.group()));
  }

  @SuppressWarnings("try") // Client declares close so
  private record TypedReplica(TroupeReplica member, RaftRef tally) implements Replica {
    @Override
    public boolean leads() {
      return member.leads();
    }

    @Override
    public void submit(List<? extends Request> requests) {
      requests.forEach(this::ask);
    }

    private void ask(Request request) {
      RaftRequest<byte[]> typed =
          request.write() ? new TypedTally.Add(request.payload()) : new TypedTally.Get();
      tally
          .ask(typed, TIMEOUT)
          .whenComplete(
              (answer, failure) -> {
                if (failure == null) {
                  request.reply(answer);
                } else {
                  request.fail(failure.getMessage());
                }
              });
    }

    @Override
    public void close() throws Exception {
      member.close();
    }
  }
}
