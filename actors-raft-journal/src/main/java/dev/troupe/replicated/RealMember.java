package dev.troupe.replicated;

import dev.troupe.raft.Call;
import dev.troupe.raft.GroupClient;
import dev.troupe.raft.Raft;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** The client of a member that {@link Raft} runs, and which therefore tells of commits. */
record RealMember(GroupClient client, Raft raft) implements GroupClient {

  @Override
  public String group() {
    return client.group();
  }

  @Override
  public void submit(List<? extends Call> calls) {
    client.submit(calls);
  }

  CompletionStage<Void> nextCommit() {
    return raft.nextCommit(group());
  }
}
