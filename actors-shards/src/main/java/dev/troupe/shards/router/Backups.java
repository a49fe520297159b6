package dev.troupe.shards.router;

import dev.troupe.raft.kv.KvCommand;
import dev.troupe.raft.kv.KvOp;
import dev.troupe.raft.kv.ReplyWalk;
import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.kv.migration.Revision;
import dev.troupe.shards.protocol.ShardMessage;
import dev.troupe.shards.protocol.ShardMessage.Executed;
import dev.troupe.shards.protocol.ShardMessage.Scope;
import dev.troupe.shards.protocol.ShardMessage.Survey;
import dev.troupe.shards.protocol.ShardMessage.Surveyed;
import java.io.ByteArrayOutputStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * {@link KvOp#BACKUP} over several groups. Each holds its state fast while all shards are locked. A
 * page is made of one page of each group, and its cursor is its number.
 */
final class Backups {
  private static final int MAX = 2;
  private static final byte[] GONE =
      Resp.error("NOBACKUP this node does not have that page of the backup");

  private final GroupCalls calls;
  private final Map<Long, Backup> open = new LinkedHashMap<>();

  Backups(GroupCalls calls) {
    this.calls = calls;
  }

  boolean begins(Job job) {
    return job.first.command().second() == 0 && !open.containsKey(job.first.command().number());
  }

  /** {@code confirm} asks whether the locks have held, and is answered {@link Executed} if so. */
  void open(
      Job job,
      Map<String, Scope> locked,
      Consumer<Consumer<ShardMessage>> confirm,
      Consumer<ShardMessage> then) {
    Backup backup = new Backup(locked);
    Consumer<ShardMessage> failed = then.andThen(why -> backup.close());
    Consumer<ShardMessage> onConfirmation =
        answer -> {
          if (answer instanceof Executed) {
            keep(job.first.command().number(), backup);
            then.accept(Job.reply(backup.last));
          } else {
            failed.accept(answer);
          }
        };
    backup.read(job, () -> confirm.accept(onConfirmation), failed);
  }

  private void keep(long id, Backup backup) {
    if (open.size() == MAX) {
      open.remove(open.keySet().iterator().next()).close();
    }
    open.put(id, backup);
  }

  void page(Job job, Consumer<ShardMessage> then) {
    long id = job.first.command().number();
    long page = job.first.command().second();
    Backup backup = open.get(id);
    if (page < 0) {
      Optional.ofNullable(open.remove(id)).ifPresent(Backup::close);
      then.accept(Job.reply(Resp.OK));
    } else if (backup != null && page == backup.pages) {
      backup.read(job, () -> page(job, then), then);
    } else {
      then.accept(Job.reply(backup != null && page == backup.pages - 1 ? backup.last : GONE));
    }
  }

  private final class Backup {
    private final long view = calls.groups().setup.random().nextLong();
    private final Map<String, Scope> groups;
    private final Map<String, Long> cursors = new TreeMap<>();
    private long time;
    private long keys;
    private long pages;
    private byte[] last;

    Backup(Map<String, Scope> groups) {
      this.groups = groups;
      groups.keySet().forEach(group -> cursors.put(group, 0L));
    }

    private Survey request(String group, long cursor) {
      return new Survey(
          KvCommand.encode(KvOp.BACKUP, Revision.HIDES_DUE_KEYS.flag(), view, cursor),
          groups.get(group).wholeShards());
    }

    void read(Job job, Runnable then, Consumer<ShardMessage> otherwise) {
      long page = pages;
      calls.askAll(
          cursors.keySet(),
          group -> request(group, cursors.get(group)),
          job.deadline(),
          Surveyed.class,
          answers -> {
            Optional<byte[]> error =
                answers.values().stream()
                    .map(Surveyed::reply)
                    .filter(reply -> reply[0] == '-')
                    .findFirst();
            if (error.isEmpty() && page == pages) {
              join(answers);
            }
            error.map(Job::reply).ifPresentOrElse(otherwise, then);
          },
          otherwise);
    }

    private void join(Map<String, Surveyed> answers) {
      ByteArrayOutputStream records = new ByteArrayOutputStream();
      long count = 0;
      for (Map.Entry<String, Surveyed> answer : answers.entrySet()) {
        byte[] reply = answer.getValue().reply();
        ReplyWalk walk = new ReplyWalk(reply);
        walk.step();
        long itsTime = walk.step();
        long itsKeys = walk.step();
        if (pages == 0) {
          time = Math.max(time, itsTime);
          keys += itsKeys;
        }
        cursors.put(answer.getKey(), walk.step());
        count += walk.step();
        int length = (int) walk.step();
        records.write(reply, walk.position() - "\r\n".length() - length, length);
      }
      cursors.values().removeIf(cursor -> cursor == 0);
      pages++;
      long next = cursors.isEmpty() ? 0 : pages;
      last =
          Resp.array(
              List.of(
                  Resp.integer(time),
                  Resp.integer(keys),
                  Resp.integer(next),
                  Resp.integer(count),
                  Resp.bulk(records.toByteArray())));
    }

    void close() {
      groups.keySet().forEach(group -> calls.tell(group, request(group, -1)));
    }
  }
}
