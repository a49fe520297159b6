package dev.troupe.mapreduce.task.generated;

import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.ByteSource;
import dev.troupe.mapreduce.task.type.Codec;
import dev.troupe.mapreduce.task.type.WholeNumbers;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.ConstantDynamic;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Writes a {@link RecordCode} as a hidden class. The record may be private and of another loader,
 * so the class never names it, and calls its constructor and accessors through constant handles.
 */
final class RecordCodeGenerator {
  private static final String BASE = Type.getInternalName(RecordCode.class);

  /** The accessors, and then the constructor, with {@code Object} for each class. */
  private final List<MethodHandle> handles = new ArrayList<>();

  private final int components;
  private final ClassWriter file = new ClassWriter(ClassWriter.COMPUTE_FRAMES);
  private MethodVisitor code;

  private RecordCodeGenerator(Class<?> record) throws ReflectiveOperationException {
    RecordComponent[] parts = record.getRecordComponents();
    components = parts.length;
    Class<?>[] types = new Class<?>[components];
    for (int i = 0; i < components; i++) {
      types[i] = parts[i].getType();
      Method accessor = parts[i].getAccessor();
      accessor.setAccessible(true);
      add(MethodHandles.lookup().unreflect(accessor));
    }
    Constructor<?> constructor = record.getDeclaredConstructor(types);
    constructor.setAccessible(true);
    add(MethodHandles.lookup().unreflectConstructor(constructor));
  }

  private void add(MethodHandle handle) {
    handles.add(handle.asFixedArity().asType(handle.type().erase()));
  }

  static RecordCode generate(Class<?> record) {
    try {
      RecordCodeGenerator generator = new RecordCodeGenerator(record);
      return MethodHandles.lookup()
          .defineHiddenClassWithClassData(generator.classFile(), generator.handles, true)
          .lookupClass()
          .asSubclass(RecordCode.class)
          .getDeclaredConstructor()
          .newInstance();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("no code can be generated for " + record, e);
    }
  }

  private byte[] classFile() {
    file.visit(Opcodes.V17, Opcodes.ACC_FINAL, BASE + "OfClass", null, BASE, null);
    code = file.visitMethod(0, "<init>", "()V", null, null);
    code.visitVarInsn(Opcodes.ALOAD, 0);
    code.visitMethodInsn(Opcodes.INVOKESPECIAL, BASE, "<init>", "()V", false);
    end(Opcodes.RETURN);
    makeAll();
    spread();
    write();
    read();
    return file.toByteArray();
  }

  /** {@code for (i = 0; i < count; i++) into[i] = new R(column0[i], column1[i], ...)}. */
  private void makeAll() {
    begin("makeAll");
    int row = 4;
    int firstColumn = row + 1;
    for (int i = 0; i < components; i++) {
      pushElement(1, i);
      Class<?> array = RecordCode.takesNumbers(type(i)) ? long[].class : Object[].class;
      code.visitTypeInsn(Opcodes.CHECKCAST, Type.getInternalName(array));
      code.visitVarInsn(Opcodes.ASTORE, firstColumn + i);
    }
    code.visitInsn(Opcodes.ICONST_0);
    code.visitVarInsn(Opcodes.ISTORE, row);
    Label loop = new Label();
    Label done = new Label();
    code.visitLabel(loop);
    code.visitVarInsn(Opcodes.ILOAD, row);
    code.visitVarInsn(Opcodes.ILOAD, 2);
    code.visitJumpInsn(Opcodes.IF_ICMPGE, done);
    code.visitVarInsn(Opcodes.ALOAD, 3);
    code.visitVarInsn(Opcodes.ILOAD, row);
    pushHandle(components);
    for (int i = 0; i < components; i++) {
      code.visitVarInsn(Opcodes.ALOAD, firstColumn + i);
      code.visitVarInsn(Opcodes.ILOAD, row);
      loadFromColumn(i);
    }
    callHandle(components);
    code.visitInsn(Opcodes.AASTORE);
    code.visitIincInsn(row, 1);
    code.visitJumpInsn(Opcodes.GOTO, loop);
    code.visitLabel(done);
    end(Opcodes.RETURN);
  }

  private void loadFromColumn(int component) {
    code.visitInsn(RecordCode.takesNumbers(type(component)) ? Opcodes.LALOAD : Opcodes.AALOAD);
    if (isWhole(component)) {
      narrow(component);
    } else if (type(component) == double.class) {
      callStatic(Double.class, "longBitsToDouble", double.class, long.class);
    } else {
      unbox(component);
    }
  }

  /** {@code into[from] = record.a(); into[from + 1] = record.b(); ...}. */
  private void spread() {
    begin("spread");
    for (int i = 0; i < components; i++) {
      code.visitVarInsn(Opcodes.ALOAD, 2);
      code.visitVarInsn(Opcodes.ILOAD, 3);
      code.visitLdcInsn(i);
      code.visitInsn(Opcodes.IADD);
      pushComponent(i);
      box(i);
      code.visitInsn(Opcodes.AASTORE);
    }
    end(Opcodes.RETURN);
  }

  /** {@code WholeNumbers.write(record.a(), out); codecs[1].writePart(record.b(), out); ...}. */
  private void write() {
    begin("write");
    for (int i = 0; i < components; i++) {
      if (isWhole(i)) {
        pushComponent(i);
        code.visitInsn(type(i) == int.class ? Opcodes.I2L : Opcodes.NOP);
        code.visitVarInsn(Opcodes.ALOAD, 3);
        callStatic(WholeNumbers.class, "write", void.class, long.class, ByteSink.class);
      } else {
        pushElement(2, i);
        pushComponent(i);
        box(i);
        code.visitVarInsn(Opcodes.ALOAD, 3);
        call(Codec.class, "writePart", void.class, Object.class, ByteSink.class);
      }
    }
    end(Opcodes.RETURN);
  }

  /** {@code new R(WholeNumbers.read(in), codecs[1].readPart(in), ...)}. */
  private void read() {
    begin("read");
    pushHandle(components);
    for (int i = 0; i < components; i++) {
      if (isWhole(i)) {
        code.visitVarInsn(Opcodes.ALOAD, 2);
        callStatic(WholeNumbers.class, "read", long.class, ByteSource.class);
        narrow(i);
      } else {
        pushElement(1, i);
        code.visitVarInsn(Opcodes.ALOAD, 2);
        call(Codec.class, "readPart", Object.class, ByteSource.class);
        unbox(i);
      }
    }
    callHandle(components);
    end(Opcodes.ARETURN);
  }

  private Class<?> type(int component) {
    return handles.get(component).type().returnType();
  }

  private Class<?> boxed(int component) {
    return handles.get(component).type().wrap().returnType();
  }

  private boolean isWhole(int component) {
    return type(component) == long.class || type(component) == int.class;
  }

  private void begin(String name) {
    for (Method method : RecordCode.class.getDeclaredMethods()) {
      if (method.getName().equals(name) && Modifier.isAbstract(method.getModifiers())) {
        code =
            file.visitMethod(
                Opcodes.ACC_PUBLIC, name, Type.getMethodDescriptor(method), null, null);
      }
    }
  }

  private void end(int returning) {
    code.visitInsn(returning);
    code.visitMaxs(0, 0);
  }

  private void pushElement(int arrayArgument, int index) {
    code.visitVarInsn(Opcodes.ALOAD, arrayArgument);
    code.visitLdcInsn(index);
    code.visitInsn(Opcodes.AALOAD);
  }

  /** Of the record that is the first argument. */
  private void pushComponent(int component) {
    pushHandle(component);
    code.visitVarInsn(Opcodes.ALOAD, 1);
    callHandle(component);
  }

  private void pushHandle(int index) {
    Handle classData =
        new Handle(
            Opcodes.H_INVOKESTATIC,
            Type.getInternalName(MethodHandles.class),
            "classDataAt",
            descriptor(
                Object.class, MethodHandles.Lookup.class, String.class, Class.class, int.class),
            false);
    code.visitLdcInsn(
        new ConstantDynamic("_", Type.getDescriptor(MethodHandle.class), classData, index));
  }

  private void callHandle(int index) {
    MethodType type = handles.get(index).type();
    call(MethodHandle.class, "invokeExact", type.returnType(), type.parameterArray());
  }

  private void narrow(int component) {
    if (type(component) == int.class) {
      callStatic(Math.class, "toIntExact", int.class, long.class);
    }
  }

  private void box(int component) {
    if (type(component).isPrimitive()) {
      callStatic(boxed(component), "valueOf", boxed(component), type(component));
    }
  }

  private void unbox(int component) {
    if (type(component).isPrimitive()) {
      code.visitTypeInsn(Opcodes.CHECKCAST, Type.getInternalName(boxed(component)));
      call(boxed(component), type(component).getName() + "Value", type(component));
    }
  }

  private void call(Class<?> owner, String name, Class<?> result, Class<?>... arguments) {
    code.visitMethodInsn(
        owner.isInterface() ? Opcodes.INVOKEINTERFACE : Opcodes.INVOKEVIRTUAL,
        Type.getInternalName(owner),
        name,
        descriptor(result, arguments),
        owner.isInterface());
  }

  private void callStatic(Class<?> owner, String name, Class<?> result, Class<?>... arguments) {
    code.visitMethodInsn(
        Opcodes.INVOKESTATIC,
        Type.getInternalName(owner),
        name,
        descriptor(result, arguments),
        false);
  }

  private static String descriptor(Class<?> result, Class<?>... arguments) {
    return MethodType.methodType(result, arguments).toMethodDescriptorString();
  }
}
