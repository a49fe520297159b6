package dev.troupe.mapreduce.pipeline.type;

import java.io.InvalidObjectException;
import java.io.Serializable;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Stands in the plan for a method reference that Java would read back wrongly. A class that uses
 * {@code Keyed::id} for two types gets the first one's function for both (JDK-8154236).
 *
 * @param face the functional interface
 * @param user the class whose code has the reference, and so may call the method
 */
record MethodReference(
    Class<?> face, Class<?> user, Class<?> owner, SerializedForm method, List<Object> captured)
    implements Serializable {

  /** A method by its kind, as {@link MethodHandleInfo} has it, its name and its type. */
  record SerializedForm(int kind, String name, MethodType type) implements Serializable {}

  /** The code itself, or its stand-in. */
  static Object safe(Object code, SerializedLambda lambda, Site site) {
    try {
      ClassLoader loader = code.getClass().getClassLoader();
      Class<?> user = load(lambda.getCapturingClass(), loader);
      Method read = user.getDeclaredMethod("$deserializeLambda$", SerializedLambda.class);
      read.setAccessible(true);
      String readBack =
          UserFunction.lambdaOf(read.invoke(null, lambda)).getInstantiatedMethodType();
      if (readBack.equals(lambda.getInstantiatedMethodType())) {
        return code;
      }
      return new MethodReference(
          load(lambda.getFunctionalInterfaceClass(), loader),
          user,
          load(lambda.getImplClass(), loader),
          new SerializedForm(
              lambda.getImplMethodKind(),
              lambda.getImplMethodName(),
              MethodType.fromMethodDescriptorString(lambda.getImplMethodSignature(), loader)),
          IntStream.range(0, lambda.getCapturedArgCount())
              .mapToObj(lambda::getCapturedArg)
              .toList());
    } catch (ReflectiveOperationException e) {
      throw site.mistake("Java cannot read this method reference back; write a lambda", e);
    }
  }

  Target target() {
    return new Target(
        owner.getName().replace('.', '/'), method.name, method.type.toMethodDescriptorString());
  }

  static Class<?> load(String internalName, ClassLoader loader) throws ClassNotFoundException {
    return Class.forName(internalName.replace('/', '.'), false, loader);
  }

  private Object readResolve() throws InvalidObjectException {
    try {
      MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(user, MethodHandles.lookup());
      MethodHandle handle =
          switch (method.kind) {
            case MethodHandleInfo.REF_invokeStatic ->
                lookup.findStatic(owner, method.name, method.type);
            case MethodHandleInfo.REF_newInvokeSpecial ->
                lookup.findConstructor(owner, method.type);
            default -> lookup.findVirtual(owner, method.name, method.type);
          };
      return MethodHandleProxies.asInterfaceInstance(
          face, MethodHandles.insertArguments(handle, 0, captured.toArray()));
    } catch (ReflectiveOperationException e) {
      throw new InvalidObjectException("there is no method " + method.name + ": " + e);
    }
  }
}
