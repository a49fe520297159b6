package dev.troupe.mapreduce.task.filter;

import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Finds in a record's class file whether a component gives back the value that it was given. */
public final class PlainComponents {

  /** The classes that a filter compares. */
  static final Set<Class<?>> TYPES =
      Set.of(
          Integer.class,
          Long.class,
          Float.class,
          Double.class,
          BigDecimal.class,
          String.class,
          Boolean.class,
          LocalDate.class,
          LocalTime.class,
          LocalDateTime.class,
          Instant.class);

  private static final ClassValue<Boolean> ALL_PLAIN =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> record) {
          ClassNode parsed = parse(record);
          return Stream.of(record.getRecordComponents())
              .allMatch(component -> keeps(record, parsed, component.getName()));
        }
      };

  private PlainComponents() {}

  static boolean isPlain(Class<?> record, String name) {
    return record.isRecord()
        && Stream.of(record.getRecordComponents())
            .anyMatch(component -> component.getName().equals(name) && isCompared(component))
        && keeps(record, parse(record), name);
  }

  /** Whether all components of the record, of whatever type, give back their values. */
  public static boolean areAllPlain(Class<?> record) {
    return ALL_PLAIN.get(record);
  }

  /** Whether they do, and its constructors neither check a value nor do anything else. */
  public static boolean onlyHolds(Class<?> record) {
    return areAllPlain(record)
        && parse(record).methods.stream()
            .filter(method -> method.name.equals("<init>"))
            .flatMap(method -> Stream.of(method.instructions.toArray()))
            .allMatch(PlainComponents::onlyStores);
  }

  /** Whether the class has a static method of this name that only returns its first argument. */
  public static boolean returnsArgument(Class<?> owner, String name) {
    return parse(owner).methods.stream()
        .anyMatch(
            method ->
                method.name.equals(name)
                    && (method.access & Opcodes.ACC_STATIC) != 0
                    && method.instructions.size() == 2
                    && loads(method.instructions.get(0), 0)
                    && method.instructions.get(1).getOpcode() == Opcodes.ARETURN);
  }

  private static boolean onlyStores(AbstractInsnNode step) {
    return step instanceof VarInsnNode
        || step.getOpcode() == Opcodes.PUTFIELD
        || step.getOpcode() == Opcodes.RETURN
        || (step instanceof MethodInsnNode call && call.owner.equals("java/lang/Record"));
  }

  private static boolean keeps(Class<?> record, ClassNode parsed, String name) {
    StringBuilder constructor = new StringBuilder("(");
    int variable = -1;
    int next = 1;
    for (RecordComponent component : record.getRecordComponents()) {
      if (component.getName().equals(name)) {
        variable = next;
      }
      constructor.append(Type.getDescriptor(component.getType()));
      next += Type.getType(component.getType()).getSize();
    }
    String canonical = constructor.append(")V").toString();
    boolean stores = false;
    boolean returns = false;
    for (MethodNode method : parsed.methods) {
      if (method.name.equals("<init>") && method.desc.equals(canonical)) {
        stores = storesAsItIs(method.instructions, variable, name);
      } else if (method.name.equals(name) && method.desc.startsWith("()")) {
        returns = returnsField(method.instructions, name);
        if (!returns) {
          return false;
        }
      }
    }
    return stores && returns;
  }

  private static boolean isCompared(RecordComponent component) {
    if (component.getType() == Optional.class) {
      return component.getGenericType() instanceof ParameterizedType optional
          && optional.getActualTypeArguments()[0] instanceof Class<?> inner
          && TYPES.contains(inner);
    }
    return TYPES.contains(MethodType.methodType(component.getType()).wrap().returnType());
  }

  /** A class that cannot be read has no methods. */
  private static ClassNode parse(Class<?> record) {
    ClassNode type = new ClassNode();
    try (InputStream in =
        record.getResourceAsStream("/" + Type.getInternalName(record) + ".class")) {
      if (in != null) {
        new ClassReader(in).accept(type, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
      }
      return type;
    } catch (IOException | IllegalArgumentException unreadable) {
      return new ClassNode();
    }
  }

  /** Without debug information only a jump's target has a label, which stands between the two. */
  private static boolean storesAsItIs(InsnList steps, int variable, String name) {
    boolean stores = false;
    for (AbstractInsnNode step : steps) {
      if ((step instanceof VarInsnNode use && use.var == variable && !loads(step, variable))
          || (step instanceof IincInsnNode increment && increment.var == variable)) {
        return false;
      } else if (isField(step, Opcodes.PUTFIELD, name)) {
        if (!loads(step.getPrevious(), variable)) {
          return false;
        }
        stores = true;
      }
    }
    return stores;
  }

  private static boolean returnsField(InsnList steps, String name) {
    return steps.size() == 3
        && loads(steps.get(0), 0)
        && isField(steps.get(1), Opcodes.GETFIELD, name);
  }

  private static boolean loads(AbstractInsnNode step, int variable) {
    return step instanceof VarInsnNode use
        && use.var == variable
        && use.getOpcode() <= Opcodes.ALOAD;
  }

  private static boolean isField(AbstractInsnNode step, int opcode, String name) {
    return step instanceof FieldInsnNode field
        && field.getOpcode() == opcode
        && field.name.equals(name);
  }
}
