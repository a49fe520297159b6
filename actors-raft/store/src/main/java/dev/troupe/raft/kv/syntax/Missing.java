package dev.troupe.raft.kv.syntax;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Words;
import dev.troupe.raft.kv.migration.Revision;
import java.util.Locale;
import java.util.Set;

/**
 * Refuses what Redis has and the store lacks. The errors have codes of their own, because phpredis
 * turns {@code ERR} into a plain false, which Laravel takes for a miss or ignores.
 *
 * <p>Scripts see these errors, so a change needs a new {@link Revision}.
 */
public final class Missing {

  /**
   * Only scripts without collections lack many of them. Only commands on data: clients try the
   * others, and fall back on "ERR unknown command".
   */
  private static final Set<String> COMMANDS =
      Set.of(
          """
          hdel hexists hget hgetall hincrby hincrbyfloat hkeys hlen hmget hmset hrandfield hscan
          hset hsetnx hstrlen hvals hexpire hexpireat hexpiretime hgetdel hgetex hpersist hpexpire
          hpexpireat hpexpiretime hpttl hsetex httl
          blmove blmpop blpop brpop brpoplpush lindex linsert llen lmove lmpop lpop lpos lpush
          lpushx lrange lrem lset ltrim rpop rpoplpush rpush rpushx
          sadd scard sdiff sdiffstore sinter sintercard sinterstore sismember smembers smismember
          smove spop srandmember srem sscan sunion sunionstore
          bzmpop bzpopmax bzpopmin zadd zcard zcount zdiff zdiffstore zincrby zinter zintercard
          zinterstore zlexcount zmpop zmscore zpopmax zpopmin zrandmember zrange zrangebylex
          zrangebyscore zrangestore zrank zrem zremrangebylex zremrangebyrank zremrangebyscore
          zrevrange zrevrangebylex zrevrangebyscore zrevrank zscan zscore zunion zunionstore
          xack xadd xautoclaim xclaim xdel xgroup xinfo xlen xpending xrange xread xreadgroup
          xrevrange xsetid xtrim
          geoadd geodist geohash geopos georadius georadius_ro georadiusbymember
          georadiusbymember_ro geosearch geosearchstore
          bitcount bitfield bitfield_ro bitop bitpos pfadd pfcount pfmerge
          fcall fcall_ro migrate publish sort sort_ro spublish swapdb"""
              .split("\\s+"));

  /** The missing commands that Redis 6.0 lacks, too. */
  private static final Set<String> RECENT =
      Set.of(
          """
          hexpire hexpireat hexpiretime hgetdel hgetex hpersist hpexpire hpexpireat hpexpiretime
          hpttl hsetex httl geosearch geosearchstore fcall fcall_ro sort_ro spublish"""
              .split("\\s+"));

  /** The further commands that a script may call in Redis 7.0, and cannot here. */
  private static final Set<String> IN_SCRIPTS =
      Set.of(
          """
          asking cluster command geosearch geosearchstore info lastsave lolwut pfdebug pfselftest
          pubsub readonly readwrite restore-asking slowlog sort_ro spublish"""
              .split("\\s+"));

  private Missing() {}

  /** Throws if argument 0 names one of {@link #IN_SCRIPTS}. */
  public static void refuseInScript(Words c) throws CommandException {
    if (IN_SCRIPTS.contains(c.excerpt(0).toLowerCase(Locale.ROOT))) {
      throw CommandException.refusal("UNSUPPORTED a script cannot call '" + c.excerpt(0) + "'");
    }
  }

  /**
   * True for a command that libraries try, and do without if they get the error of an old Redis.
   */
  public static boolean isProbedFor(Words c) {
    return RECENT.contains(c.excerpt(0).toLowerCase(Locale.ROOT));
  }

  /** Throws if argument 0 names a command on data that only Redis has. */
  public static void refuseCommand(Words c) throws CommandException {
    if (COMMANDS.contains(c.excerpt(0).toLowerCase(Locale.ROOT))) {
      throw CommandException.refusal(
          "UNSUPPORTED unknown command '"
              + c.excerpt(0)
              + (c.has(Revision.COLLECTIONS)
                  ? "': the store lacks this command of Redis"
                  : "': the store has only strings in one database, and no messages"));
    }
  }

  /** For a command on keys behind a refused SELECT. */
  public static CommandException database(Words c) {
    if (c.has(Revision.COLLECTIONS)) {
      return CommandException.refusal(
          "NODB a SELECT was refused: the store has the databases 0 to 15, and for clients of Redis Cluster only 0");
    }
    return CommandException.refusal(
        "NODB a SELECT was refused, since the store has only database 0. Use that one, with a"
            + " prefix for your keys; FLUSHDB there deletes the keys of all clients");
  }
}
