package dev.troupe.company.api;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.JavaType;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.pekko.annotation.InternalApi;

/**
 * The types that programs may use: those that are public, stand in a listed package, and are not
 * marked {@code InternalApi}.
 *
 * @param classes all of Troupe's, also the nested ones
 */
record Api(Set<JavaClass> classes, Set<String> packages) {

  List<JavaClass> types() {
    return classes.stream().filter(this::contains).toList();
  }

  boolean contains(JavaClass type) {
    return packages.contains(type.getPackageName())
        && isAccessible(type.getModifiers())
        && !type.isAnnotatedWith(InternalApi.class)
        && type.getEnclosingClass().map(this::contains).orElse(true);
  }

  /** Names the types that neither are shown nor are needed by the signatures of shown ones. */
  List<String> needless(Collection<JavaClass> shown) {
    Set<JavaClass> needed = new HashSet<>();
    Deque<JavaClass> next = new ArrayDeque<>(shown);
    while (!next.isEmpty()) {
      JavaClass type = next.pop();
      if (contains(type) && needed.add(type)) {
        supertypes(type).forEach(it -> next.addAll(it.getAllInvolvedRawTypes()));
        members(type).forEach(member -> next.addAll(signature(member)));
        type.getEnclosingClass().ifPresent(next::add);
      }
      // A nested type belongs to the API of its outer type, like a method.
      if (next.isEmpty()) {
        types().stream()
            .filter(it -> !needed.contains(it))
            .filter(it -> it.getEnclosingClass().filter(needed::contains).isPresent())
            .forEach(next::add);
      }
    }
    return types().stream()
        .filter(type -> type.isTopLevelClass() && !needed.contains(type))
        .map(JavaClass::getName)
        .sorted()
        .toList();
  }

  /** Names the members that a program could call only with an internal type. */
  List<String> leaks() {
    List<String> leaks = new ArrayList<>();
    for (JavaClass type : types()) {
      for (JavaMember member : members(type)) {
        signature(member).stream()
            .filter(used -> classes.contains(used) && !contains(used))
            .forEach(used -> leaks.add(member.getFullName() + " has " + used.getName()));
      }
    }
    return leaks.stream().distinct().sorted().toList();
  }

  /** Includes the members that the type inherits from internal ones. */
  private List<JavaMember> members(JavaClass type) {
    return type.getAllMembers().stream()
        .filter(it -> it.getOwner().equals(type) || isInheritedFromInternal(it))
        .filter(it -> isAccessible(it.getModifiers()))
        .filter(it -> it.getModifiers().contains(JavaModifier.PUBLIC) || isExtensible(type))
        .filter(it -> !it.getModifiers().contains(JavaModifier.SYNTHETIC))
        .filter(it -> !it.isAnnotatedWith(InternalApi.class))
        .toList();
  }

  private boolean isInheritedFromInternal(JavaMember member) {
    return classes.contains(member.getOwner())
        && !contains(member.getOwner())
        && !(member instanceof JavaCodeUnit code && code.isConstructor());
  }

  private static boolean isExtensible(JavaClass type) {
    return !type.getModifiers().contains(JavaModifier.FINAL);
  }

  private static Stream<JavaType> supertypes(JavaClass type) {
    return Stream.concat(type.getSuperclass().stream(), type.getInterfaces().stream());
  }

  private static Set<JavaClass> signature(JavaMember member) {
    Set<JavaClass> types = new HashSet<>(member.getAllInvolvedRawTypes());
    if (member instanceof JavaCodeUnit code) {
      types.addAll(code.getExceptionTypes());
    }
    return types;
  }

  private static boolean isAccessible(Set<JavaModifier> modifiers) {
    return modifiers.contains(JavaModifier.PUBLIC) || modifiers.contains(JavaModifier.PROTECTED);
  }
}
