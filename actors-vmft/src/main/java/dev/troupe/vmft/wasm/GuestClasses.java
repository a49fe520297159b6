package dev.troupe.vmft.wasm;

import java.lang.reflect.Constructor;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassTooLargeException;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodTooLargeException;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import run.endive.compiler.internal.ClassCollector;
import run.endive.runtime.Instance;
import run.endive.runtime.Machine;
import run.endive.runtime.Memory;

/** Loads the classes that Endive has made of one program, after the {@link Optimizer}. */
final class GuestClasses extends ClassLoader {
  static final String MEMORY = Type.getInternalName(GuestMemory.class);

  private static final String ANY_MEMORY = Type.getDescriptor(Memory.class);

  /** Ends the name of the class with Endive's own helpers. */
  private static final String HELPERS = "Shaded";

  private final Map<String, byte[]> files = new HashMap<>();
  private final String prefix;

  private GuestClasses(ClassCollector made) {
    super(GuestClasses.class.getClassLoader());
    made.classBytes().forEach((name, file) -> files.put(name.replace('/', '.'), file));
    prefix = made.mainClassName().replace('.', '/');
  }

  /** Has the JVM verify all classes now, and not in the midst of a guest's run. */
  static Function<Instance, Machine> load(ClassCollector made) {
    GuestClasses classes = new GuestClasses(made);
    try {
      for (String name : made.classBytes().keySet()) {
        Class.forName(name.replace('/', '.'), true, classes);
      }
      Constructor<?> main = classes.loadClass(made.mainClassName()).getConstructor(Instance.class);
      return instance -> create(main, instance);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Machine create(Constructor<?> main, Instance instance) {
    try {
      return (Machine) main.newInstance(instance);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    byte[] file = files.remove(name);
    if (file == null) {
      throw new ClassNotFoundException(name);
    }
    try {
      file = name.endsWith(HELPERS) ? file : rewrite(file, Optimizer::optimize);
    } catch (MethodTooLargeException | ClassTooLargeException e) {
      file = rewrite(file, unchanged -> {});
    }
    return defineClass(name, file, 0, file.length);
  }

  private byte[] rewrite(byte[] file, Consumer<MethodNode> change) {
    ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_FRAMES);
    ClassVisitor eachMethod =
        new ClassVisitor(Opcodes.ASM9, writer) {
          @Override
          public MethodVisitor visitMethod(
              int flags, String method, String type, String generic, String[] thrown) {
            return new MethodNode(api, flags, method, withOurMemory(type), generic, thrown) {
              @Override
              public void visitEnd() {
                passOurMemory(this);
                change.accept(this);
                accept(writer);
              }
            };
          }
        };
    new ClassReader(file).accept(eachMethod, ClassReader.SKIP_FRAMES);
    return writer.toByteArray();
  }

  /** The functions hand the memory on to each other. With its class they reach it directly. */
  private void passOurMemory(MethodNode method) {
    for (AbstractInsnNode at : method.instructions.toArray()) {
      if (at instanceof MethodInsnNode call) {
        if (call.owner.startsWith(prefix) && !call.owner.endsWith(HELPERS)) {
          call.desc = withOurMemory(call.desc);
        } else if (call.desc.endsWith(ANY_MEMORY)) {
          method.instructions.insert(call, new TypeInsnNode(Opcodes.CHECKCAST, MEMORY));
        }
      }
    }
  }

  static String withOurMemory(String descriptor) {
    return descriptor.replace(ANY_MEMORY, "L" + MEMORY + ";");
  }
}
