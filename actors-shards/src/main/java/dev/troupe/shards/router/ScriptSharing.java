package dev.troupe.shards.router;

import dev.troupe.raft.kv.KvCommand;
import dev.troupe.raft.kv.KvOp;
import dev.troupe.raft.kv.Resp;
import dev.troupe.shards.protocol.Operation;
import dev.troupe.shards.protocol.ShardMessage;
import dev.troupe.shards.protocol.ShardMessage.Done;
import dev.troupe.shards.protocol.ShardMessage.Executed;
import dev.troupe.shards.protocol.ShardMessage.GetScript;
import dev.troupe.shards.protocol.ShardMessage.Script;
import dev.troupe.shards.protocol.ShardMessage.Work;
import dev.troupe.shards.protocol.ShardMessage.Write;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Each group has its own cache of scripts. A script that one lacks is fetched from the others. */
record ScriptSharing(GroupCalls calls, Job job, Consumer<ShardMessage> then) {

  /** Answers {@link Done} when all groups have each of the job's scripts that any had. */
  void seek() {
    Set<byte[]> digests = new TreeSet<>(Arrays::compare);
    digests.addAll(job.footprint.digests);
    calls.withGroups(job.deadline(), groups -> seekNext(groups, digests.iterator()), then);
  }

  /** For a job that changes what each group has its own copy of. */
  void runEverywhere() {
    calls.withGroups(
        job.deadline(),
        groups -> toAll(groups, job.work(), () -> then.accept(Job.reply(Resp.OK))),
        then);
  }

  private void seekNext(Set<String> groups, Iterator<byte[]> digests) {
    if (!digests.hasNext()) {
      job.scriptsSought = true;
      job.alone = true;
      then.accept(new Done());
      return;
    }
    GetScript get = new GetScript(digests.next());
    Runnable goOn = () -> seekNext(groups, digests);
    calls.askAll(
        groups, group -> get, job.deadline(), Script.class, answers -> share(answers, goOn), then);
  }

  private void share(Map<String, Script> answers, Runnable goOn) {
    answers.values().stream()
        .map(Script::source)
        .filter(Objects::nonNull)
        .findFirst()
        .map(source -> new Operation(KvCommand.encode(KvOp.SCRIPT_LOAD, source), null))
        .ifPresentOrElse(
            load -> toAll(answers.keySet(), new Work(List.of(load), true), goOn), goOn);
  }

  private void toAll(Set<String> groups, Work work, Runnable goOn) {
    calls.askAll(
        groups, group -> new Write(work), job.deadline(), Executed.class, all -> goOn.run(), then);
  }
}
