package dev.troupe.mapreduce.pipeline.review;

import dev.troupe.mapreduce.pipeline.Output;
import dev.troupe.mapreduce.pipeline.type.Site;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * The user's code that may run from some methods on, by rapid type analysis (Bacon and Sweeney,
 * 1996): a call may reach each class of which that code has an object.
 */
final class ReachableCode {

  /** The package of the pipeline's API, as class files spell it. */
  static final String API = Output.class.getPackageName().replace('.', '/') + "/";

  /** The engine and the JDK call these, and their code is not read. */
  private static final Set<String> CALLED_BACK =
      Set.of(
          "apply test accept get compare compareTo equals hashCode toString iterator hasNext next"
              .split(" "));

  /**
   * An instruction that calls a method, uses a field, or sets a number in an array.
   *
   * @param field null unless it uses one of the user's
   */
  record Use(AbstractInsnNode step, Field field, MethodNode method, Site site) {
    boolean assigns() {
      return step.getOpcode() == Opcodes.PUTSTATIC || step.getOpcode() == Opcodes.PUTFIELD;
    }

    boolean calls(Predicate<MethodInsnNode> which) {
      return step instanceof MethodInsnNode call && which.test(call);
    }
  }

  private record Unread(ClassNode owner, MethodNode method) {}

  private final UserClasses classes;
  private final boolean entersFunctions;
  private final Set<MethodNode> reached = new HashSet<>();
  private final Deque<Unread> unread = new ArrayDeque<>();
  private final Set<String> objects = new LinkedHashSet<>();
  private final Set<String> calls = new HashSet<>();
  private final Set<String> targets = new HashSet<>();
  private final List<Handle> handedOver = new ArrayList<>();
  private final List<Use> uses = new ArrayList<>();

  /** Code that only hands a function to the pipeline's API does not enter it. */
  ReachableCode(UserClasses classes, boolean entersFunctions) {
    this.classes = classes;
    this.entersFunctions = entersFunctions;
  }

  /** These methods of the class and of its supertypes may run. */
  void add(String owner, Predicate<MethodNode> which) {
    classes
        .find(owner)
        .ifPresent(
            type -> {
              type.methods.stream()
                  .filter(method -> which.test(method) && reached.add(method))
                  .forEach(method -> unread.add(new Unread(type, method)));
              add(type.superName, which);
              type.interfaces.forEach(parent -> add(parent, which));
            });
  }

  /** The code has an object of this class. */
  void addObject(String type) {
    if (classes.has(type) && objects.add(type)) {
      add(type, method -> CALLED_BACK.contains(method.name) || calls.contains(key(method)));
    }
  }

  /** The code calls this method, or one that overrides it. */
  void addCall(String owner, String name, String descriptor) {
    String called = name + descriptor;
    targets.add(owner + "." + called);
    add(owner, method -> key(method).equals(called));
    if (name.equals("<init>")) {
      addObject(owner);
    } else if (calls.add(called)) {
      objects.forEach(type -> add(type, method -> key(method).equals(called)));
    }
  }

  private static String key(MethodNode method) {
    return method.name + method.desc;
  }

  private void readAll() {
    while (!unread.isEmpty()) {
      read(unread.remove());
    }
  }

  Stream<Use> uses() {
    readAll();
    return uses.stream();
  }

  Stream<Use> uses(Field field) {
    return uses().filter(use -> field.equals(use.field));
  }

  /** Whether it calls or refers to such a method, as in {@code java/lang/Math.random()D}. */
  boolean calls(Pattern method) {
    readAll();
    return targets.stream().anyMatch(method.asMatchPredicate());
  }

  /** Those of the user's that it uses. */
  List<Field> staticFields() {
    return uses()
        .map(Use::field)
        .filter(field -> field != null && Modifier.isStatic(field.getModifiers()))
        .filter(field -> !field.isSynthetic())
        .distinct()
        .toList();
  }

  /** The functions that this code may hand to the API, as far as that is known before it runs. */
  ReachableCode functions() {
    readAll();
    ReachableCode functions = new ReachableCode(classes, true);
    objects.forEach(functions::addObject);
    handedOver.forEach(body -> functions.addCall(body.getOwner(), body.getName(), body.getDesc()));
    return functions;
  }

  /** Only after {@link #uses()}. */
  boolean has(MethodNode method) {
    return reached.contains(method);
  }

  private void read(Unread code) {
    String file = Objects.requireNonNullElse(code.owner.sourceFile, code.owner.name);
    Site site = new Site(file, 0);
    for (AbstractInsnNode step : code.method.instructions) {
      if (step instanceof LineNumberNode line) {
        site = new Site(file, line.line);
      } else if (step instanceof FieldInsnNode field) {
        uses.add(new Use(step, classes.field(field), code.method, site));
      } else if (step instanceof MethodInsnNode call) {
        uses.add(new Use(step, null, code.method, site));
        addCall(call.owner, call.name, call.desc);
      } else if (step.getOpcode() >= Opcodes.IASTORE && step.getOpcode() <= Opcodes.DASTORE) {
        uses.add(new Use(step, null, code.method, site));
      } else if (step instanceof InvokeDynamicInsnNode lambda) {
        read(lambda);
      }
    }
  }

  private void read(InvokeDynamicInsnNode lambda) {
    boolean isFunction = Type.getReturnType(lambda.desc).getInternalName().startsWith(API);
    for (Object argument : lambda.bsmArgs) {
      if (argument instanceof Handle body && isFunction && !entersFunctions) {
        handedOver.add(body);
      } else if (argument instanceof Handle body) {
        addCall(body.getOwner(), body.getName(), body.getDesc());
      }
    }
  }
}
