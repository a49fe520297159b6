package dev.troupe.company.api;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import javassist.ClassPool;
import javassist.CtBehavior;
import javassist.CtClass;
import javassist.CtField;
import javassist.CtMember;
import javassist.Modifier;
import javassist.NotFoundException;
import javassist.bytecode.ExceptionsAttribute;
import javassist.bytecode.MethodInfo;
import org.apache.pekko.annotation.InternalApi;

/**
 * Reads from compiled classes what a release promises: all that a program can name, except what is
 * marked internal. A type also gets the members of its hidden supertypes, which are not listed.
 */
final class ApiReader {

  private static Map<String, List<ApiType>> built;

  private final ClassPool classes = new ClassPool(false);

  private ApiReader() {}

  /** The types of this build by artifact. Every library must be on the test's class path. */
  static synchronized Map<String, List<ApiType>> thisBuild() throws IOException, NotFoundException {
    if (built == null) {
      built = onTheClassPath().read(Library.allIn(Library.ROOT));
    }
    return built;
  }

  /** The types of a compiled checkout by artifact. */
  static Map<String, List<ApiType>> checkout(Path top) throws IOException, NotFoundException {
    ApiReader reader = new ApiReader();
    List<Library> libraries = Library.allIn(top);
    for (Library library : libraries) {
      reader.classes.appendClassPath(library.folder().resolve("target/classes").toString());
    }
    return reader.read(libraries);
  }

  static ApiReader onTheClassPath() {
    ApiReader reader = new ApiReader();
    reader.classes.appendSystemPath();
    return reader;
  }

  private Map<String, List<ApiType>> read(List<Library> libraries)
      throws IOException, NotFoundException {
    Map<String, List<ApiType>> byArtifact = new TreeMap<>();
    for (Library library : libraries) {
      List<ApiType> types = new ArrayList<>();
      for (String name : library.publicTopLevelTypes()) {
        types.addAll(withNestedTypes(name));
      }
      types.sort(Comparator.comparing(ApiType::name));
      byArtifact.put(library.artifact(), types);
    }
    return byArtifact;
  }

  List<ApiType> withNestedTypes(String name) throws NotFoundException {
    List<ApiType> types = new ArrayList<>();
    if (!isHidden(name)) {
      CtClass type = classes.get(name);
      types.add(describe(type));
      for (CtClass nested : type.getDeclaredClasses()) {
        types.addAll(withNestedTypes(nested.getName()));
      }
    }
    return types;
  }

  private boolean isHidden(String name) throws NotFoundException {
    if (!name.startsWith("dev.troupe.")) {
      return false;
    }
    CtClass type = classes.get(name);
    CtClass outer = type.getDeclaringClass();
    return !isAccessible(type.getModifiers())
        || type.hasAnnotation(InternalApi.class)
        || (outer != null && isHidden(outer.getName()));
  }

  private ApiType describe(CtClass type) throws NotFoundException {
    Set<String> interfaces = new TreeSet<>();
    Map<String, Signature> members = new TreeMap<>();
    for (CtBehavior constructor : type.getDeclaredConstructors()) {
      add(constructor, members);
    }
    String superclass = collect(type, interfaces, members);
    boolean sealed = type.getAttribute("PermittedSubclasses") != null;
    int flags = type.getModifiers() | (sealed ? Signature.SEALED : 0);
    String generics = Objects.requireNonNullElse(type.getGenericSignature(), "");
    return new ApiType(
        new Signature(type.getName(), flags, superclass, List.copyOf(interfaces), generics),
        List.copyOf(members.values()));
  }

  /** Adds what the type and its hidden supertypes declare, and returns its visible superclass. */
  private String collect(CtClass type, Set<String> interfaces, Map<String, Signature> members)
      throws NotFoundException {
    for (CtMember method : type.getDeclaredMethods()) {
      add(method, members);
    }
    for (CtMember field : type.getDeclaredFields()) {
      add(field, members);
    }
    String superclass = type.getClassFile2().getSuperclass();
    if (isHidden(superclass)) {
      superclass = collect(classes.get(superclass), interfaces, members);
    }
    for (String name : type.getClassFile2().getInterfaces()) {
      if (isHidden(name)) {
        collect(classes.get(name), interfaces, members);
      } else {
        interfaces.add(name);
      }
    }
    return superclass;
  }

  private static void add(CtMember member, Map<String, Signature> members) {
    int flags = member.getModifiers();
    // An abstract method binds whoever implements the type, even if it is hidden.
    if (Modifier.isAbstract(flags)
        || (isAccessible(flags) && !member.hasAnnotation(InternalApi.class))) {
      Signature signature = signature(member);
      members.putIfAbsent(signature.name() + " " + signature.type(), signature);
    }
  }

  private static Signature signature(CtMember member) {
    String generics = Objects.requireNonNullElse(member.getGenericSignature(), "");
    if (member instanceof CtField) {
      int flags = member.getModifiers() & ~(Modifier.VOLATILE | Modifier.TRANSIENT);
      return new Signature(member.getName(), flags, member.getSignature(), List.of(), generics);
    }
    MethodInfo method = ((CtBehavior) member).getMethodInfo2();
    ExceptionsAttribute declared = method.getExceptionsAttribute();
    List<String> exceptions = declared == null ? List.of() : List.of(declared.getExceptions());
    return new Signature(
        method.getName(), method.getAccessFlags(), method.getDescriptor(), exceptions, generics);
  }

  private static boolean isAccessible(int modifiers) {
    return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
  }
}
