package dev.troupe.mapreduce.pipeline.type;

import dev.troupe.mapreduce.task.filter.PlainComponents;
import dev.troupe.mapreduce.task.type.TypeArguments;
import java.io.IOException;
import java.io.NotSerializableException;
import java.io.Serializable;
import java.lang.constant.Constable;
import java.lang.invoke.MethodType;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.time.temporal.Temporal;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * A lambda, a method reference or another function of the user, with what can be learned of it.
 *
 * @param component the record's component whose accessor it refers to; else null
 */
public record UserFunction(Object code, RowType result, String component, Site site)
    implements Serializable {

  /** Copies of a function that is larger might not fit a task's heap. */
  public static final int MAX_COPIED_BYTES = 1 << 20;

  /** For a value that cannot be serialized. */
  public static final String ADVICE =
      "copy the plain values that you need into local variables, or make its class Serializable."
          + " Only a constant, which no parameter changes, may be a static final field";

  /** Looks the function over; throws the user's mistake if it cannot be sent to tasks. */
  public static UserFunction of(Object code) {
    Site site = Site.ofCaller();
    SerializedLambda lambda = lambdaOf(Objects.requireNonNull(code, "a function is null"));
    if (lambda == null || lambda.getCapturedArgCount() > 0) {
      checkSerializable(code, site);
    }
    if (lambda == null) {
      return new UserFunction(code, declaredResult(code), null, site);
    }
    ClassLoader loader = code.getClass().getClassLoader();
    MethodType erased =
        MethodType.fromMethodDescriptorString(lambda.getInstantiatedMethodType(), loader);
    Method method = referenced(lambda, loader);
    boolean isAccessor =
        method != null
            && method.getDeclaringClass().isRecord()
            && method.getParameterCount() == 0
            && erased.parameterList().equals(List.of(method.getDeclaringClass()));
    boolean hasOneType =
        isLambda(lambda)
            || (isAccessor && method.getDeclaringClass().getTypeParameters().length == 0);
    return new UserFunction(
        hasOneType ? code : MethodReference.safe(code, lambda, site),
        result(method, RowType.of(erased.returnType())),
        isAccessor ? method.getName() : null,
        site);
  }

  private static boolean isLambda(SerializedLambda lambda) {
    return lambda.getImplMethodName().startsWith("lambda$");
  }

  /** A method knows its result better than its reference, unless that has type variables. */
  private static RowType result(Method method, RowType erased) {
    RowType declared = method == null ? erased : RowType.of(method.getGenericReturnType());
    return erased.raw().isAssignableFrom(declared.raw()) && declared.hasCodec() ? declared : erased;
  }

  static SerializedLambda lambdaOf(Object code) {
    try {
      Method replace = code.getClass().getDeclaredMethod("writeReplace");
      replace.setAccessible(true);
      return replace.invoke(code) instanceof SerializedLambda lambda ? lambda : null;
    } catch (ReflectiveOperationException noLambda) {
      return null;
    }
  }

  /** The method of a reference such as {@code Sale::shop}; null for a lambda or a constructor. */
  private static Method referenced(SerializedLambda lambda, ClassLoader loader) {
    if (isLambda(lambda)) {
      return null;
    }
    try {
      MethodType type =
          MethodType.fromMethodDescriptorString(lambda.getImplMethodSignature(), loader);
      return MethodReference.load(lambda.getImplClass(), loader)
          .getDeclaredMethod(lambda.getImplMethodName(), type.parameterArray());
    } catch (ReflectiveOperationException noMethod) {
      return null;
    }
  }

  private static RowType declaredResult(Object code) {
    if (code instanceof Function) {
      return RowType.of(TypeArguments.of(code.getClass(), Function.class).get(1));
    }
    return RowType.of(
        code instanceof BiFunction
            ? TypeArguments.of(code.getClass(), BiFunction.class).get(2)
            : Object.class);
  }

  private static void checkSerializable(Object code, Site site) {
    try {
      FunctionStream.check(code);
    } catch (NotSerializableException e) {
      throw site.mistake(
          "the function uses an object of %s, which cannot be serialized for the tasks; %s"
              .formatted(e.getMessage(), ADVICE),
          e);
    } catch (IOException e) {
      throw site.mistake("the function cannot be serialized for the tasks: " + e, e);
    }
  }

  /** The method that it calls, unless it is an object of a class of its own. */
  public Optional<Target> target() {
    return code instanceof MethodReference reference
        ? Optional.of(reference.target())
        : Optional.ofNullable(lambdaOf(code)).map(Target::of);
  }

  /** Whether it is a lambda such as {@code value -> value}. */
  public boolean isIdentity() {
    SerializedLambda lambda = lambdaOf(code);
    try {
      return lambda != null
          && lambda.getCapturedArgCount() == 0
          && isLambda(lambda)
          && PlainComponents.returnsArgument(
              MethodReference.load(lambda.getImplClass(), code.getClass().getClassLoader()),
              lambda.getImplMethodName());
    } catch (ClassNotFoundException unknown) {
      return false;
    }
  }

  /** False for a lambda that has captured only values that cannot change. */
  public boolean mayHoldState() {
    SerializedLambda lambda = lambdaOf(code);
    return lambda == null
        || IntStream.range(0, lambda.getCapturedArgCount())
            .mapToObj(lambda::getCapturedArg)
            .anyMatch(
                value ->
                    !(value instanceof Constable
                        || value instanceof Temporal
                        || value instanceof BigDecimal));
  }

  /** The code, in the interface that the API has taken it as. */
  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // The API's signatures check it.
  public <F> F as() {
    return (F) code;
  }

  /** Returns what the function has returned, unless that is null. */
  public Object nonNull(Object returned) {
    if (returned == null) {
      throw new NullPointerException(
          "the function at " + site + " gives null; use an Optional for a missing value");
    }
    return returned;
  }
}
