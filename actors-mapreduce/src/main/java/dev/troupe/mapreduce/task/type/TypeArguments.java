package dev.troupe.mapreduce.task.type;

import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * With which types a class implements a generic interface: {@code class Sum<K> implements
 * Reducer<K, Long, K, Long>} has (K, Long, K, Long), and what K is follows from the types that are
 * known.
 */
public final class TypeArguments {

  private final Type[] arguments;
  private final Map<TypeVariable<?>, Type> bound = new HashMap<>();

  private TypeArguments(Type[] arguments) {
    this.arguments = arguments;
  }

  /** Of a class that implements the interface, itself or through others. */
  public static TypeArguments of(Class<?> implementation, Class<?> contract) {
    Type[] arguments = search(implementation, contract, Map.of());
    if (arguments == null) {
      throw new IllegalArgumentException(
          implementation.getName() + " does not implement " + contract.getName());
    }
    return new TypeArguments(arguments);
  }

  /** A generic class with these arguments. */
  public static Type generic(Class<?> raw, List<Type> arguments) {
    return new Generic(raw, arguments);
  }

  private static Type[] search(Type type, Class<?> contract, Map<TypeVariable<?>, Type> known) {
    Class<?> raw = raw(type);
    Map<TypeVariable<?>, Type> own = new HashMap<>();
    TypeVariable<?>[] variables = raw.getTypeParameters();
    for (int i = 0; i < variables.length; i++) {
      own.put(
          variables[i],
          type instanceof ParameterizedType generic
              ? replace(generic.getActualTypeArguments()[i], known)
              : variables[i]);
    }
    if (raw == contract) {
      return Arrays.stream(variables).map(own::get).toArray(Type[]::new);
    }
    Type[] found = null;
    for (Type parent : raw.getGenericInterfaces()) {
      found = found != null ? found : search(parent, contract, own);
    }
    if (found == null && raw.getGenericSuperclass() != null) {
      found = search(raw.getGenericSuperclass(), contract, own);
    }
    return found;
  }

  private static Class<?> raw(Type type) {
    return (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
  }

  private static Type replace(Type type, Map<TypeVariable<?>, Type> known) {
    if (type instanceof TypeVariable<?> variable) {
      return known.getOrDefault(variable, type);
    } else if (type instanceof GenericArrayType array
        && array.getGenericComponentType() == byte.class) {
      return byte[].class;
    } else if (type instanceof ParameterizedType generic) {
      Type[] arguments =
          Arrays.stream(generic.getActualTypeArguments())
              .map(argument -> replace(argument, known))
              .toArray(Type[]::new);
      return new Generic((Class<?>) generic.getRawType(), List.of(arguments));
    }
    return type;
  }

  /** The argument of this index, as far as it is known. */
  public Type get(int index) {
    return replace(arguments[index], bound);
  }

  /**
   * Says what the argument of this index is.
   *
   * @return false if the class has another type there
   */
  public boolean bind(int index, Type actual) {
    return bind(arguments[index], actual);
  }

  private boolean bind(Type declared, Type actual) {
    if (declared instanceof TypeVariable<?> variable) {
      Type before = bound.putIfAbsent(variable, actual);
      return before == null || same(before, actual);
    } else if (declared instanceof ParameterizedType mine
        && actual instanceof ParameterizedType other
        && mine.getRawType() == other.getRawType()) {
      for (int i = 0; i < mine.getActualTypeArguments().length; i++) {
        if (!bind(mine.getActualTypeArguments()[i], other.getActualTypeArguments()[i])) {
          return false;
        }
      }
      return true;
    }
    return same(declared, actual);
  }

  private static boolean same(Type one, Type other) {
    return one.getTypeName().equals(other.getTypeName());
  }

  /** A generic type whose variables are replaced. */
  private record Generic(Class<?> raw, List<Type> arguments) implements ParameterizedType {
    @Override
    public Type[] getActualTypeArguments() {
      return arguments.toArray(Type[]::new);
    }

    @Override
    public Type getRawType() {
      return raw;
    }

    @Override
    public Type getOwnerType() {
      return raw.getDeclaringClass();
    }

    @Override
    public String getTypeName() {
      return raw.getName()
          + "<"
          + String.join(", ", arguments.stream().map(Type::getTypeName).toList())
          + ">";
    }
  }
}
