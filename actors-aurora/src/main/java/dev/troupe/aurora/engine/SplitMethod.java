package dev.troupe.aurora.engine;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.commons.Method;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Makes a class of small methods from one huge static method. Its variables become fields, and its
 * code is cut into pieces at the targets of jumps. A jump into another piece returns the target's
 * number to a loop, which calls that piece.
 *
 * <p>It knows only what compiled WebAssembly needs: no handlers of exceptions, and no objects in
 * variables but the arguments.
 */
final class SplitMethod {
  /** Small enough for the JIT compilers to inline each access to memory. */
  private static final int PIECE_INSTRUCTIONS = 400;

  /** A target's number is its piece's, followed by so many bits for the entry. */
  private static final int ENTRY_BITS = 10;

  private static final int RETURNED = -1;
  private static final Method CONSTRUCTOR = Method.getMethod("void <init>()");

  /** In the order of the instructions that load and store them. */
  private static final List<Type> NUMBERS =
      List.of(Type.INT_TYPE, Type.LONG_TYPE, Type.FLOAT_TYPE, Type.DOUBLE_TYPE);

  /** The same as a stack map names them. */
  private static final List<Object> IN_FRAMES =
      List.of(Opcodes.INTEGER, Opcodes.LONG, Opcodes.FLOAT, Opcodes.DOUBLE);

  private final ClassWriter out = new ClassWriter(ClassWriter.COMPUTE_FRAMES);
  private final Type self;
  private final Method whole;
  private final List<Piece> pieces = new ArrayList<>();
  private final Map<LabelNode, Target> targets = new HashMap<>();
  private final Map<Integer, Type> arguments = new HashMap<>();
  private final Set<String> fields = new HashSet<>();

  /** Where a jump may lead, and what then lies on the operand stack. */
  private record Target(Piece piece, List<Type> stack) {}

  private static final class Piece {
    final int number;
    final List<AbstractInsnNode> code = new ArrayList<>();
    final List<LabelNode> entries = new ArrayList<>();

    /** For each target in another piece, the place that leaves for it. */
    final Map<LabelNode, LabelNode> exits = new LinkedHashMap<>();

    Piece(int number) {
      this.number = number;
    }

    Method method() {
      return new Method("piece" + number, "(I)I");
    }
  }

  private SplitMethod(Type self, MethodNode method) {
    this.self = self;
    this.whole = new Method(method.name, method.desc);
  }

  /** The class, which has a static method of the same name and effect. */
  static byte[] toClass(String internalName, MethodNode method) {
    if (!method.tryCatchBlocks.isEmpty() || (method.access & Opcodes.ACC_STATIC) == 0) {
      throw new IllegalArgumentException(method.name + " cannot be split");
    }
    SplitMethod split = new SplitMethod(Type.getObjectType(internalName), method);
    split.cut(method);
    split.pieces.forEach(split::link);
    return split.write();
  }

  private void cut(MethodNode method) {
    Piece piece = new Piece(0);
    pieces.add(piece);
    LabelNode start = new LabelNode();
    piece.code.add(start);
    piece.entries.add(start);
    targets.put(start, new Target(piece, List.of()));
    for (AbstractInsnNode node : method.instructions) {
      if (node instanceof LabelNode label && node.getNext() instanceof FrameNode frame) {
        List<Object> stack = frame.stack == null ? List.of() : frame.stack;
        if (IN_FRAMES.containsAll(stack)) { // else it is dead code
          if (piece.code.size() > PIECE_INSTRUCTIONS) {
            piece.code.add(new JumpInsnNode(Opcodes.GOTO, label));
            piece = new Piece(pieces.size());
            pieces.add(piece);
          }
          List<Type> types = stack.stream().map(IN_FRAMES::indexOf).map(NUMBERS::get).toList();
          targets.put(label, new Target(piece, types));
        }
      }
      if (!(node instanceof FrameNode)) {
        piece.code.add(node);
      }
    }
  }

  private void link(Piece piece) {
    for (AbstractInsnNode node : piece.code) {
      if (node instanceof JumpInsnNode jump) {
        jump.label = reach(piece, jump.label);
      } else if (node instanceof TableSwitchInsnNode table) {
        table.dflt = reach(piece, table.dflt);
        table.labels.replaceAll(label -> reach(piece, label));
      } else if (node instanceof LookupSwitchInsnNode lookup) {
        lookup.dflt = reach(piece, lookup.dflt);
        lookup.labels.replaceAll(label -> reach(piece, label));
      }
    }
  }

  private LabelNode reach(Piece from, LabelNode label) {
    Piece to = targets.get(label).piece();
    if (to == from) {
      return label;
    } else if (!to.entries.contains(label)) {
      to.entries.add(label);
    }
    return from.exits.computeIfAbsent(label, first -> new LabelNode());
  }

  private byte[] write() {
    Type object = Type.getType(Object.class);
    out.visit(
        Opcodes.V11, Opcodes.ACC_FINAL, self.getInternalName(), null, "java/lang/Object", null);
    GeneratorAdapter constructor = begin(Opcodes.ACC_PRIVATE, CONSTRUCTOR);
    constructor.loadThis();
    constructor.invokeConstructor(object, CONSTRUCTOR);
    constructor.returnValue();
    constructor.endMethod();
    writeLoop(begin(Opcodes.ACC_STATIC, whole));
    pieces.forEach(piece -> writePiece(begin(0, piece.method()), piece));
    return out.toByteArray();
  }

  private GeneratorAdapter begin(int access, Method method) {
    return new GeneratorAdapter(access, method, null, null, out);
  }

  private void writeLoop(GeneratorAdapter code) {
    int state = code.newLocal(self);
    int next = code.newLocal(Type.INT_TYPE);
    code.newInstance(self);
    code.dup();
    code.invokeConstructor(self, CONSTRUCTOR);
    code.storeLocal(state);
    int slot = 0;
    for (Type type : whole.getArgumentTypes()) {
      code.loadLocal(state);
      code.loadArg(arguments.size());
      code.putField(self, field("variable" + slot, type), type);
      arguments.put(slot, type);
      slot += type.getSize();
    }
    code.push(0);
    code.storeLocal(next);
    Label loop = code.mark();
    Label end = new Label();
    Label[] calls = labels(pieces.size());
    code.loadLocal(next);
    code.push(ENTRY_BITS);
    code.math(GeneratorAdapter.SHR, Type.INT_TYPE);
    code.visitTableSwitchInsn(0, calls.length - 1, end, calls);
    for (Piece piece : pieces) {
      code.mark(calls[piece.number]);
      code.loadLocal(state);
      code.loadLocal(next);
      code.invokeVirtual(self, piece.method());
      code.storeLocal(next);
      code.goTo(loop);
    }
    code.mark(end);
    if (whole.getReturnType().getSize() > 0) {
      code.loadLocal(state);
      code.getField(self, field("result", whole.getReturnType()), whole.getReturnType());
    }
    code.returnValue();
    code.endMethod();
  }

  private void writePiece(GeneratorAdapter code, Piece piece) {
    Label[] entries = labels(piece.entries.size());
    int first = piece.number << ENTRY_BITS;
    code.loadArg(0);
    code.visitTableSwitchInsn(first, first + entries.length - 1, entries[0], entries);
    for (int i = 0; i < entries.length; i++) {
      code.mark(entries[i]);
      List<Type> stack = targets.get(piece.entries.get(i)).stack();
      for (int depth = 0; depth < stack.size(); depth++) {
        load(code, "operand" + depth, stack.get(depth));
      }
      code.goTo(piece.entries.get(i).getLabel());
    }
    piece.code.forEach(node -> writeInstruction(code, node));
    piece.exits.forEach(
        (label, exit) -> {
          Target target = targets.get(label);
          code.mark(exit.getLabel());
          for (int depth = target.stack().size() - 1; depth >= 0; depth--) {
            store(code, "operand" + depth, target.stack().get(depth));
          }
          code.push((target.piece().number << ENTRY_BITS) + target.piece().entries.indexOf(label));
          code.returnValue();
        });
    code.endMethod();
  }

  private void writeInstruction(GeneratorAdapter code, AbstractInsnNode node) {
    int opcode = node.getOpcode();
    if (node instanceof VarInsnNode variable) {
      boolean loads = opcode < Opcodes.ISTORE;
      int kind = opcode - (loads ? Opcodes.ILOAD : Opcodes.ISTORE);
      Type type = kind < NUMBERS.size() ? NUMBERS.get(kind) : arguments.get(variable.var);
      if (loads) {
        load(code, "variable" + variable.var, type);
      } else {
        store(code, "variable" + variable.var, type);
      }
    } else if (node instanceof IincInsnNode increment) {
      load(code, "variable" + increment.var, Type.INT_TYPE);
      code.push(increment.incr);
      code.math(GeneratorAdapter.ADD, Type.INT_TYPE);
      store(code, "variable" + increment.var, Type.INT_TYPE);
    } else if (opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN) {
      if (opcode != Opcodes.RETURN) {
        store(code, "result", whole.getReturnType());
      }
      code.push(RETURNED);
      code.returnValue();
    } else {
      node.accept(code);
    }
  }

  private void load(GeneratorAdapter code, String name, Type type) {
    code.loadThis();
    code.getField(self, field(name, type), type);
  }

  private void store(GeneratorAdapter code, String name, Type type) {
    code.loadThis();
    code.swap(type, self);
    code.putField(self, field(name, type), type);
  }

  /** A variable's slot may hold different types in turn, so each has its field. */
  private String field(String name, Type type) {
    String typed = name + "_" + type.getSort();
    if (fields.add(typed)) {
      out.visitField(Opcodes.ACC_PRIVATE, typed, type.getDescriptor(), null, null).visitEnd();
    }
    return typed;
  }

  private static Label[] labels(int count) {
    return Stream.generate(Label::new).limit(count).toArray(Label[]::new);
  }
}
