package dev.troupe.frangipani.workstation;

/** The notifications of a {@code Vfs} to its kernel. They come from the actor and never block. */
public interface Kernel {
  void invalidateAttributes(long node);

  /** Begins to drop pages that no program can have changed. */
  void invalidatePages(long node);

  /**
   * Begins to write and drop the pages. {@code done} must be started while the kernel has none, and
   * no read of pages may start until it has ended.
   */
  void recallPages(long node, VfsCall<Void> done);

  /** Begins to raise the kernel's size of the file. */
  void extend(long node, long size, byte lastByte);
}
