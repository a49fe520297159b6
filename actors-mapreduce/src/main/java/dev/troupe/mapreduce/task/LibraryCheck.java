package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import java.io.IOException;
import java.io.InputStream;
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
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;

/**
 * Finds a class that a task's code uses and the job's jars lack. The JVM links lazily, so only a
 * task would find it otherwise.
 *
 * <p>It follows calls from the classes of which tasks make objects, so a {@code main} method beside
 * a mapper may use what it likes. It reads only the code of the job's author: libraries refer to
 * many classes that they never need.
 */
final class LibraryCheck {

  /** {@code false} leaves the check out. */
  static final String PARAMETER = "job.check-classes";

  private static final String DEFINE =
      Type.getMethodDescriptor(Type.VOID_TYPE, Type.getType(JobBuilder.class));

  /** A method that catches one of these can do without the classes that it uses. */
  private static final Set<String> OPTIONAL =
      Set.of("java/lang/NoClassDefFoundError", "java/lang/LinkageError");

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
  static void check(JobSpec job, List<String> taskClasses, URLClassLoader loader) {
    if (job.parameters().getOrDefault(PARAMETER, "").equals("false")) {
      return;
    }
    for (String type : taskClasses) {
      String name = type.replace('.', '/');
      LibraryCheck check = new LibraryCheck(loader, authorOf(name));
      check.reach(name, method -> method.name.equals("<init>") && method.desc.equals("()V"));
      check.reach(name, LibraryCheck::isCalledOnObjects);
      while (!check.unread.isEmpty()) {
        check.read(check.unread.remove());
      }
    }
  }

  /** The first two parts of the package, such as {@code com/example/}. */
  private static String authorOf(String name) {
    int first = name.indexOf('/');
    return name.substring(0, Math.max(first, name.indexOf('/', first + 1)) + 1);
  }

  /** May override something, so that code which is not read here calls it. */
  private static boolean isCalledOnObjects(MethodNode method) {
    return (method.access & (Opcodes.ACC_STATIC | Opcodes.ACC_PRIVATE)) == 0
        && !method.name.equals("<init>")
        && !(method.name.equals("define") && method.desc.equals(DEFINE));
  }

  /** These methods of a class and of its supertypes may run, and so do their initializers. */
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
    reach(type.superName, which);
    type.interfaces.forEach(parent -> reach(parent, which));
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
    if (code.method().tryCatchBlocks.stream()
        .anyMatch(block -> block.type != null && OPTIONAL.contains(block.type))) {
      return;
    }
    for (AbstractInsnNode step : code.method().instructions) {
      if (step instanceof MethodInsnNode call) {
        call(code, call.owner, call.name, call.desc);
      } else if (step instanceof FieldInsnNode field) {
        call(code, field.owner, "<clinit>", "()V");
      } else if (step instanceof TypeInsnNode type) {
        load(code, Type.getObjectType(type.desc));
      } else if (step instanceof LdcInsnNode constant && constant.cst instanceof Type type) {
        load(code, type);
      } else if (step instanceof InvokeDynamicInsnNode lambda) {
        load(code, Type.getReturnType(lambda.desc));
        for (Object argument : lambda.bsmArgs) {
          if (argument instanceof Handle body) {
            call(code, body.getOwner(), body.getName(), body.getDesc());
          }
        }
      }
    }
  }

  private void call(Code from, String owner, String name, String descriptor) {
    load(from, Type.getObjectType(owner));
    reach(owner, method -> method.name.equals(name) && method.desc.equals(descriptor));
    if (name.equals("<init>")) {
      reach(owner, LibraryCheck::isCalledOnObjects);
    }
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
      throw new InvalidJobException(
          lacks(user, e) + ". If no task runs that code, say -D " + PARAMETER + "=false", e);
    } catch (LinkageError e) {
      throw new InvalidJobException(
          "the class " + type.getClassName() + " cannot be loaded: " + e, e);
    }
  }

  /** Tells people that some code needs the class that the JVM has missed. */
  static String lacks(String user, Throwable missed) {
    return "%s needs the class %s, which the job's jars do not have: add its library with --lib, or pack it into the jar"
        .formatted(user, String.valueOf(missed.getMessage()).replace('/', '.'));
  }
}
