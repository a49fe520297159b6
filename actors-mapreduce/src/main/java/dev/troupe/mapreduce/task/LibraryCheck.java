package dev.troupe.mapreduce.task;

import static dev.troupe.mapreduce.task.version.CodeVersion.authorOf;

import dev.troupe.mapreduce.api.InputReader;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Join;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.api.Partitioner;
import dev.troupe.mapreduce.api.Reducer;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.net.URLClassLoader;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;

/**
 * Finds a class that a task's code uses and the job's jars lack. The JVM links lazily, so only a
 * task would find it otherwise.
 *
 * <p>It follows calls from the classes of which tasks make objects, so a {@code main} method beside
 * a mapper may use what it likes. It reads only the code of the job's author: libraries refer to
 * many classes that they never need.
 *
 * <p>Only code that is sure to run refuses a job. A task that reaches a missing class behind a
 * condition fails, and names it.
 *
 * <p>A class counts as the author's if its package begins with the same two names as that of a
 * mapper, reducer or partitioner.
 */
final class LibraryCheck {

  /** {@code false} leaves the check out. */
  static final String PARAMETER = "job.check-classes";

  /** A method that catches one of these may do without the classes that it uses. */
  private static final Set<String> OPTIONAL =
      Set.of(
          "java/lang/NoClassDefFoundError",
          "java/lang/LinkageError",
          "java/lang/Throwable",
          "java/lang/Error");

  /** Code that calls one of these may test whether a library is there. */
  private static final Set<String> PROBES = Set.of("forName", "loadClass");

  /** What the engine calls. A method without parameters may have such a name by chance. */
  private static final List<Method> ENTRIES =
      Stream.of(Mapper.class, Reducer.class, Partitioner.class, InputReader.class, Join.class)
          .flatMap(contract -> Stream.of(contract.getMethods()))
          .filter(method -> method.getParameterCount() > 0)
          .toList();

  /** A method that a task is sure to run. */
  private record Code(ClassNode owner, MethodNode method) {}

  private final URLClassLoader loader;
  private final String author;
  private final Map<String, Optional<ClassNode>> classes = new HashMap<>();
  private final Set<MethodNode> reached = new HashSet<>();
  private final Deque<Code> unread = new ArrayDeque<>();

  private LibraryCheck(URLClassLoader loader, String author) {
    this.loader = loader;
    this.author = author;
  }

  /** Throws an {@link InvalidJobException} that names the class and the method that uses it. */
  static void check(JobSpec job, JobClassLoader defining) {
    check(JobClasses.names(job), job.parameters(), defining);
  }

  /** Checks the named classes instead of those of a job. */
  static void check(List<String> types, Map<String, String> parameters, JobClassLoader defining) {
    if (parameters.getOrDefault(PARAMETER, "").equals("false")) {
      return;
    }
    try (JobClassLoader ofTasks = defining.fresh()) {
      for (String type : types) {
        String name = type.replace('.', '/');
        new LibraryCheck(ofTasks, authorOf(name)).follow(name);
      }
    } catch (IOException e) {
      throw new InvalidJobException("the job's jars cannot be read: " + e, e);
    }
  }

  /** Loads the parser's classes. They are too old for Java 17's archive of classes. */
  static void loadParser() throws IOException {
    try (InputStream in = LibraryCheck.class.getResourceAsStream("Libraries.class")) {
      new ClassReader(in).accept(new ClassNode(), ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    }
  }

  private void follow(String name) {
    reach(name, named("<init>", "()V"));
    for (Method entry : ENTRIES) {
      reach(name, named(entry.getName(), Type.getMethodDescriptor(entry)));
    }
    while (!unread.isEmpty()) {
      read(unread.remove());
    }
  }

  private static Predicate<MethodNode> named(String name, String descriptor) {
    return method -> method.name.equals(name) && method.desc.equals(descriptor);
  }

  /** This method of a class, or else of its superclass, runs. So do their initializers. */
  private void reach(String name, Predicate<MethodNode> which) {
    Optional<ClassNode> found = classes.computeIfAbsent(name, this::parse);
    if (found.isEmpty()) {
      return;
    }
    ClassNode type = found.get();
    for (MethodNode method : type.methods) {
      if ((which.test(method) || method.name.equals("<clinit>")) && reached.add(method)) {
        unread.add(new Code(type, method));
      }
    }
    if (type.methods.stream().noneMatch(which)) {
      reach(type.superName, which);
    }
  }

  private Optional<ClassNode> parse(String name) {
    // A fat jar may have a copy of the engine, which no task loads.
    if (name.startsWith("dev/troupe/mapreduce/")
        || !authorOf(name).equals(author)
        || loader.findResource(name + ".class") == null) {
      return Optional.empty();
    }
    try (InputStream in = loader.getResourceAsStream(name + ".class")) {
      ClassNode type = new ClassNode();
      new ClassReader(in).accept(type, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
      return Optional.of(type);
    } catch (IllegalArgumentException newerThanAsm) {
      return Optional.empty();
    } catch (IOException e) {
      throw new InvalidJobException("the class " + name + " cannot be read: " + e, e);
    }
  }

  private void read(Code code) {
    load(code, Type.getObjectType(code.owner().name));
    if (catches(code.method(), OPTIONAL)) {
      return;
    }
    InsnList steps = code.method().instructions;
    int sureFrom = 0;
    for (AbstractInsnNode step : steps) {
      if (steps.indexOf(step) >= sureFrom) {
        run(code, step);
      }
      sureFrom = Math.max(sureFrom, skipsTo(step, steps));
    }
  }

  private void run(Code from, AbstractInsnNode step) {
    if (step instanceof MethodInsnNode call) {
      call(from, call.owner, call.name, call.desc);
    } else if (step instanceof FieldInsnNode field) {
      call(from, field.owner, "<clinit>", "()V");
    } else if (step instanceof TypeInsnNode type) {
      load(from, Type.getObjectType(type.desc));
    } else if (step instanceof LdcInsnNode constant && constant.cst instanceof Type type) {
      load(from, type);
    } else if (step instanceof InvokeDynamicInsnNode lambda) {
      load(from, Type.getReturnType(lambda.desc));
    }
  }

  private static boolean catches(MethodNode method, Set<String> types) {
    return method.tryCatchBlocks.stream()
        .anyMatch(block -> block.type != null && types.contains(block.type));
  }

  /** The furthest index to which this step may jump; the method's end if it may leave it. */
  private static int skipsTo(AbstractInsnNode step, InsnList steps) {
    if (step instanceof JumpInsnNode jump) {
      return steps.indexOf(jump.label);
    } else if (step instanceof TableSwitchInsnNode choice) {
      return furthest(choice.labels, choice.dflt, steps);
    } else if (step instanceof LookupSwitchInsnNode choice) {
      return furthest(choice.labels, choice.dflt, steps);
    }
    boolean returns = step.getOpcode() >= Opcodes.IRETURN && step.getOpcode() <= Opcodes.RETURN;
    boolean probes = step instanceof MethodInsnNode call && PROBES.contains(call.name);
    return returns || probes ? steps.size() : 0;
  }

  private static int furthest(List<LabelNode> cases, LabelNode otherwise, InsnList steps) {
    return cases.stream().mapToInt(steps::indexOf).reduce(steps.indexOf(otherwise), Math::max);
  }

  private void call(Code from, String owner, String name, String descriptor) {
    load(from, Type.getObjectType(owner));
    reach(owner, named(name, descriptor));
  }

  private void load(Code from, Type used) {
    Type type = used.getSort() == Type.ARRAY ? used.getElementType() : used;
    if (type.getSort() != Type.OBJECT) {
      return;
    }
    try {
      Class.forName(type.getClassName(), false, loader);
    } catch (ClassNotFoundException | NoClassDefFoundError e) {
      String user = from.owner().name.replace('/', '.') + "." + from.method().name;
      throw refusal(lacks(user, e), e);
    } catch (LinkageError e) {
      throw refusal("the class " + type.getClassName() + " cannot be loaded: " + e, e);
    }
  }

  private static InvalidJobException refusal(String fault, Throwable cause) {
    return new InvalidJobException(
        fault + ". If no task runs that code, say -D " + PARAMETER + "=false", cause);
  }

  /** Tells people that some code needs the class that the JVM has missed. */
  static String lacks(String user, Throwable missed) {
    return "%s needs the class %s, which the job's jars do not have: add its library with --lib, or pack it into the jar"
        .formatted(user, String.valueOf(missed.getMessage()).replace('/', '.'));
  }
}
