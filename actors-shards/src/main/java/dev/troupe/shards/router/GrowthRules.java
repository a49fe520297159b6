package dev.troupe.shards.router;

import dev.troupe.raft.Call;
import dev.troupe.raft.kv.KvCommand;
import dev.troupe.raft.kv.KvOp;
import dev.troupe.raft.kv.command.Invocation;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.Set;

/**
 * Picks the calls that a store without disk space refuses, also where no Redis port has seen them.
 */
public final class GrowthRules {
  private static final Set<KvOp> GROWING =
      EnumSet.of(
          KvOp.SET,
          KvOp.APPEND,
          KvOp.SETRANGE,
          KvOp.INCRBY,
          KvOp.MSET,
          KvOp.MSETNX,
          KvOp.CAS,
          KvOp.COPY,
          KvOp.INCRBYFLOAT,
          KvOp.SETBIT,
          KvOp.RESTORE);

  private GrowthRules() {}

  /** A numbered call may be the repeat of one that has run, and must get that one's reply. */
  public static boolean isRefused(Call call) {
    return call.kind() == Call.Kind.WRITE
        && call.session() == Call.NO_SESSION
        && call.payload().length > 1
        && grows(call.payload());
  }

  private static boolean grows(byte[] command) {
    KvOp op = KvCommand.op(command);
    return op == KvOp.COLLECTION_WRITE
        ? (command[1] & Invocation.GROWS) != 0
        : GROWING.contains(op);
  }

  public static byte[] reply(String why) {
    return ("-OOM command not allowed: " + why.replaceAll("\\R", " ") + "; not executed\r\n")
        .getBytes(StandardCharsets.UTF_8);
  }
}
