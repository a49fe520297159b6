package dev.troupe.aurora.engine;

import com.dylibso.chicory.runtime.Instance;
import com.dylibso.chicory.runtime.Machine;
import io.roastedroot.sqlite4j.SQLiteModule;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.commons.Method;
import org.objectweb.asm.tree.MethodNode;

/**
 * Loads SQLite's code with its huge methods {@linkplain SplitMethod split}. HotSpot would interpret
 * them for ever. Even with {@code -XX:-DontCompileHugeMethods} both its compilers give up on the
 * loop that runs every statement.
 */
final class SqliteLoader extends ClassLoader {
  /** The most bytes of code that HotSpot compiles by default. */
  private static final int HUGE_BYTES = 8000;

  /** The names of all the compiled classes begin so. */
  private static final String MACHINE = SQLiteModule.class.getName() + "Machine";

  /** The classes of its C functions. The others only choose which one to call. */
  private static final String FUNCTIONS = MACHINE + "FuncGroup";

  private static final SqliteLoader LOADER = new SqliteLoader();

  private SqliteLoader() {
    super("sqlite", SQLiteModule.class.getClassLoader());
  }

  /** In the place of {@link SQLiteModule#create}. */
  static Machine machine(Instance instance) {
    try {
      Class<? extends Machine> type = LOADER.loadClass(MACHINE).asSubclass(Machine.class);
      return type.getConstructor(Instance.class).newInstance(instance);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("SQLite cannot be loaded", e);
    }
  }

  @Override
  protected synchronized Class<?> loadClass(String name, boolean resolve)
      throws ClassNotFoundException {
    if (!name.startsWith(MACHINE)) {
      return super.loadClass(name, resolve);
    }
    Class<?> known = findLoadedClass(name);
    if (known != null) {
      return known;
    }
    try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
      if (in == null) {
        throw new ClassNotFoundException(name);
      }
      byte[] bytes = in.readAllBytes();
      for (byte[] each : name.startsWith(FUNCTIONS) ? split(bytes) : List.of(bytes)) {
        defineClass(null, each, 0, each.length);
      }
      return findLoadedClass(name);
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }

  /** A class for each huge method, and the given one, in which they only call those. */
  static List<byte[]> split(byte[] bytes) {
    List<byte[]> classes = new ArrayList<>();
    ClassReader original = new ClassReader(bytes);
    Set<String> huge = hugeMethods(original);
    ClassWriter out = new ClassWriter(original, ClassWriter.COMPUTE_MAXS);
    ClassVisitor splitter =
        new ClassVisitor(Opcodes.ASM9, out) {
          @Override
          public MethodVisitor visitMethod(
              int access, String name, String descriptor, String signature, String[] thrown) {
            MethodVisitor copy = super.visitMethod(access, name, descriptor, signature, thrown);
            if (!huge.contains(name)) {
              return copy; // which ASM fills without reading the code
            }
            String parts = original.getClassName() + "_" + name;
            GeneratorAdapter call = new GeneratorAdapter(copy, access, name, descriptor);
            call.loadArgs();
            call.invokeStatic(Type.getObjectType(parts), new Method(name, descriptor));
            call.returnValue();
            call.endMethod();
            return new MethodNode(Opcodes.ASM9, access, name, descriptor, signature, thrown) {
              @Override
              public void visitEnd() {
                WideRowids.widen(this);
                classes.add(SplitMethod.toClass(parts, this));
              }
            };
          }
        };
    original.accept(splitter, ClassReader.SKIP_DEBUG);
    classes.add(out.toByteArray());
    return classes;
  }

  /** Walks over the fields and methods (JVM specification, §4.1), as ASM tells no lengths. */
  static Set<String> hugeMethods(ClassReader file) {
    Set<String> huge = new HashSet<>();
    char[] buffer = new char[file.getMaxStringLength()];
    int at = file.header + 8 + 2 * file.readUnsignedShort(file.header + 6);
    for (int table = 0; table < 2; table++) {
      int members = file.readUnsignedShort(at);
      for (at += 2; members > 0; members--) {
        String name = file.readUTF8(at + 2, buffer);
        int attributes = file.readUnsignedShort(at + 6);
        for (at += 8; attributes > 0; attributes--) {
          if (file.readUTF8(at, buffer).equals("Code") && file.readInt(at + 10) > HUGE_BYTES) {
            huge.add(name);
          }
          at += 6 + file.readInt(at + 2);
        }
      }
    }
    return huge;
  }
}
