package dev.troupe.frangipani;

import dev.troupe.frangipani.FrangipaniException.Reason;
import java.util.Set;

/** A file that is open at one workstation. It outlives the file's last name. */
public final class OpenFile {
  /** An earlier one than the workstation's if the file has not outlived a lost lease. */
  Handles mount;

  final long number;
  final String path;
  final long inode;
  final long generation;
  final boolean reads;
  final boolean writes;
  boolean closed;
  boolean hasLocked;

  /** It fails if any change of the workstation is lost. */
  boolean isWitness;

  /** Where a sequential reader has begun, where it goes on, and how far its reads are prepared. */
  long sequentialFrom;

  long nextRead;
  long readAhead;

  OpenFile(Handles mount, long number, String path, Inode inode, Set<OpenFlag> flags) {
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

  void requireOpenAt(Handles current) {
    if (closed || !mount.equals(current)) {
      throw (closed ? Reason.CLOSED : Reason.LEASE_LOST).at(path);
    }
  }

  @Override
  public String toString() {
    return path;
  }
}
