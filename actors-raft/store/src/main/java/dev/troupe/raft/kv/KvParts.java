package dev.troupe.raft.kv;

import dev.troupe.raft.kv.command.Invocation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.pekko.annotation.InternalApi;

/**
 * A command taken apart into the single commands that it consists of: those of a transaction, or
 * else itself.
 *
 * @param watched the keys of a transaction's conditions
 */
@InternalApi
public record KvParts(byte[] whole, List<byte[]> watched, List<byte[]> commands) {
  public static KvParts of(byte[] command) {
    KvReader all = new KvReader();
    if (!isTransaction(all, command)) {
      return new KvParts(command, List.of(), List.of(command));
    }
    int conditions = (int) all.second();
    return new KvParts(
        command,
        IntStream.range(0, conditions).mapToObj(i -> all.copy(2 * i)).toList(),
        all.arguments().subList(2 * conditions, all.count()));
  }

  private static boolean isTransaction(KvReader all, byte[] command) {
    return all.read(command)
        && (all.op() == KvOp.EXEC || all.op() == KvOp.EXEC_QUERIES)
        && all.second() >= 0
        && all.second() <= all.count() / 2;
  }

  /** The whole again, with as many other commands in the places of its own. */
  public byte[] with(List<byte[]> others) {
    KvReader all = new KvReader();
    if (!isTransaction(all, whole)) {
      return others.get(0);
    }
    List<byte[]> arguments = new ArrayList<>(all.arguments().subList(0, 2 * watched.size()));
    arguments.addAll(others);
    return KvCommand.encode(
        all.op(), whole[1], all.wholeNumber(), all.second(), arguments.toArray(byte[][]::new));
  }

  /** Empty if a single command is none on collections. */
  public static Optional<Invocation> invocation(byte[] command) {
    KvReader ask = new KvReader();
    return ask.read(command) && ask.op().isOfCollections()
        ? Optional.ofNullable(Invocation.decode(ask))
        : Optional.empty();
  }
}
