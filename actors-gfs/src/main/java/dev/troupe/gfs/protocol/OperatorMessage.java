package dev.troupe.gfs.protocol;

import dev.troupe.gfs.Balancing;
import dev.troupe.gfs.CheckedFiles;
import dev.troupe.gfs.ChunkServerUsage;
import dev.troupe.gfs.FileHealth;
import dev.troupe.gfs.GfsMessage.Done;
import dev.troupe.gfs.GfsMessage.FurtherAnswer;
import dev.troupe.gfs.GfsMessage.FurtherRequest;
import dev.troupe.gfs.Retirement;
import dev.troupe.net.Address;
import java.util.List;

/** Operators' requests about replicas, disks and retirements, and the master's answers. */
public interface OperatorMessage {

  /** A request that leaves nothing in the operation log, and is answered anew each time. */
  sealed interface OperatorRequest extends FurtherRequest {}

  /**
   * Checks the next files at or below a path. Answer: {@link Checked}.
   *
   * @param after the path of the last file that is checked; empty for the first step
   * @param begun what the last step has found of a file that it has not finished; else null
   */
  record Check(Address replyTo, long id, String path, String after, FileHealth begun)
      implements OperatorRequest {}

  /** One step; if there are {@code more}, the next request has this {@code after} and file. */
  record Checked(long id, CheckedFiles step, boolean more, String after, FileHealth begun)
      implements FurtherAnswer {}

  /**
   * How full the chunkservers are, by name. Answer: {@link Usage}.
   *
   * @param after the name behind which to begin; empty for the first page
   */
  record AskUsage(Address replyTo, long id, String after) implements OperatorRequest {}

  /** One page; {@code more} if there may be another one. */
  record Usage(long id, List<ChunkServerUsage> servers, boolean more) implements FurtherAnswer {}

  /** The master is to balance at full speed for the next seconds. Answer: {@link Balanced}. */
  record Balance(Address replyTo, long id, int percent) implements OperatorRequest {}

  /** How far it is. */
  record Balanced(long id, Balancing progress) implements FurtherAnswer {}

  /**
   * The chunkserver of this node is to hand over its chunks, and get no more. Answer: {@link Done}.
   */
  record Retire(Address replyTo, long id, String node) implements FurtherRequest {}

  /** How far that is. Answer: {@link Retiring}. */
  record AskRetirement(Address replyTo, long id, String node) implements FurtherRequest {}

  /** The retirement as it stands now. */
  record Retiring(long id, Retirement progress) implements FurtherAnswer {}

  /** A chunkserver of this name is one like the others again. Answer: {@link Done}. */
  record EndRetirement(Address replyTo, long id, String node) implements FurtherRequest {}
}
