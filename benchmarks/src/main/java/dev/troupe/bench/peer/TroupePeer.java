package dev.troupe.bench.peer;

import dev.troupe.bench.result.Transport;
import dev.troupe.raft.GroupSpec;
import java.util.Optional;

/** Ours: actors-raft on the journal of the project, as an application embeds it. */
record TroupePeer(Transport transport) implements Peer {

  @Override
  public String name() {
    return "troupe" + transport.suffix();
  }

  @Override
  public String version() {
    return Optional.ofNullable(TroupePeer.class.getPackage().getImplementationVersion())
        .orElse("(not from a jar)");
  }

  @Override
  public String setup() {
    return "actors-raft over " + transport.label() + ", own journal, other settings as delivered";
  }

  @Override
  public Optional<Peer> withTls() {
    return Optional.of(new TroupePeer(new Transport(transport.carrier(), true)));
  }

  @Override
  public boolean ours() {
    return true;
  }

  @Override
  public Replica start(ReplicaPlace place) {
    GroupSpec spec = TroupeReplica.spec(place, TallyMachine::new).withQuickMachine();
    return new TroupeReplica(TroupeSystem.start(place, transport, ""), spec, notice -> {});
  }
}
