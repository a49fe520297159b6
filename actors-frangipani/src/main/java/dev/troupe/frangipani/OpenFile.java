package dev.troupe.frangipani;

import dev.troupe.frangipani.FrangipaniException.Reason;
import dev.troupe.frangipani.layout.Inode;
import dev.troupe.frangipani.workstation.Handles;
import java.util.Set;
import org.apache.pekko.annotation.InternalApi;

/** A file that is open at one workstation. It outlives the file's last name. */
public final class OpenFile {
  /** An earlier one than the workstation's if the file has not outlived a lost lease. */
  @InternalApi public Handles mount;

  @InternalApi public final long number;
  @InternalApi public final String path;
  @InternalApi public final long inode;
  @InternalApi public final long generation;
  @InternalApi public final boolean reads;
  @InternalApi public final boolean writes;
  @InternalApi public boolean closed;
  @InternalApi public boolean hasLocked;

  /** It fails if any change of the workstation is lost. */
  @InternalApi public boolean isWitness;

  /** Where a sequential reader has begun, where it goes on, and how far its reads are prepared. */
  @InternalApi public long sequentialFrom;

  @InternalApi public long nextRead;
  @InternalApi public long readAhead;

  @InternalApi
  public OpenFile(Handles mount, long number, String path, Inode inode, Set<OpenFlag> flags) {
    this.mount = mount;
    this.number = number;
    this.path = path;
    this.inode = inode.number();
    this.generation = inode.generation;
    this.reads = flags.contains(OpenFlag.READ);
    this.writes = flags.contains(OpenFlag.WRITE);
  }

  public long inode() {
    return inode;
  }

  @InternalApi
  public void requireOpenAt(Handles current) {
    if (closed || !mount.equals(current)) {
      throw (closed ? Reason.CLOSED : Reason.LEASE_LOST).at(path);
    }
  }

  @Override
  public String toString() {
    return path;
  }
}
