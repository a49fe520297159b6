package dev.troupe.aurora.engine;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Gives generated keys their usual 64 bits. The library is built with {@code SQLITE_32BIT_ROWID},
 * which changes only the constant {@code MAX_ROWID} of the instruction {@code OP_NewRowid}.
 */
final class WideRowids {
  private static final long NARROW = Integer.MAX_VALUE;

  /** The test of the largest key, the test of AUTOINCREMENT's counter, and a random key's mask. */
  private static final List<Long> USES = List.of(NARROW, NARROW, NARROW >> 1);

  private WideRowids() {}

  /** Leaves all functions but the one with that instruction as they are. */
  static void widen(MethodNode function) {
    List<LdcInsnNode> constants = new ArrayList<>();
    for (AbstractInsnNode instruction : function.instructions) {
      if (instruction instanceof LdcInsnNode load && load.cst instanceof Long) {
        constants.add(load);
      }
    }
    int at = Collections.indexOfSubList(constants.stream().map(it -> it.cst).toList(), USES);
    if (at >= 0) {
      constants.get(at).cst = Long.MAX_VALUE;
      constants.get(at + 1).cst = Long.MAX_VALUE;
      constants.get(at + 2).cst = Long.MAX_VALUE >> 1;
    }
  }
}
