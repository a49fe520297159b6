package dev.troupe.company.api;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.AccessModifier;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiCompatibilityChange;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Asks japicmp which changes stop a program from compiling or from linking. */
final class Breaks {

  private final Set<String> found = new TreeSet<>();

  private Breaks() {}

  /** Returns one line for each break, with the type or member and japicmp's name of the change. */
  static Set<String> between(List<ApiType> before, List<ApiType> after) throws IOException {
    JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
    options.setAccessModifier(AccessModifier.PROTECTED);
    options.setClassPathMode(JarArchiveComparatorOptions.ClassPathMode.TWO_SEPARATE_CLASSPATHS);
    List<JApiClass> compared = new JarArchiveComparator(options).compare(jar(before), jar(after));
    long old = compared.stream().filter(type -> type.getOldClass().isPresent()).count();
    if (old == 0 || old != before.size()) {
      throw new IllegalStateException(
          "japicmp compared " + old + " of " + before.size() + " types");
    }
    Breaks breaks = new Breaks();
    compared.forEach(breaks::addType);
    breaks.addNewlySealed(before, after);
    return breaks.found;
  }

  private void addType(JApiClass type) {
    if (type.getOldClass().isEmpty() || (type.isBinaryCompatible() && type.isSourceCompatible())) {
      return;
    }
    String name = type.getFullyQualifiedName();
    int known = found.size();
    add(name, type);
    if (type.getNewClass().isPresent()) {
      add(name, type.getSuperclass());
      type.getInterfaces().forEach(each -> add(name + " " + each.getFullyQualifiedName(), each));
      type.getFields().forEach(field -> add(name + "#" + field.getName(), field));
      type.getConstructors().forEach(constructor -> addMember(name + "#new", constructor));
      for (var method : type.getMethods()) {
        addMember(name + "#" + method.getName(), method);
        add(name + "#" + method.getName(), method.getReturnType());
      }
    }
    if (found.size() == known) {
      found.add(name + ": incompatible");
    }
  }

  private void addMember(String name, JApiBehavior member) {
    add(name, member);
    member.getParameters().forEach(parameter -> add(name, parameter));
  }

  private void add(String name, JApiCompatibility part) {
    for (JApiCompatibilityChange change : part.getCompatibilityChanges()) {
      if (!change.isBinaryCompatible() || !change.isSourceCompatible()) {
        found.add(name + ": " + change.getType());
      }
    }
  }

  /** japicmp does not know sealed types. */
  private void addNewlySealed(List<ApiType> before, List<ApiType> after) {
    Set<String> open =
        before.stream()
            .filter(type -> type.head().isOpenToSubtypes())
            .map(ApiType::name)
            .collect(Collectors.toSet());
    after.stream()
        .filter(type -> type.head().has(Signature.SEALED) && open.contains(type.name()))
        .forEach(type -> found.add(type.name() + ": CLASS_NOW_SEALED"));
  }

  private static JApiCmpArchive jar(List<ApiType> types) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      for (ApiType type : types) {
        zip.putNextEntry(new ZipEntry(type.name().replace('.', '/') + ".class"));
        zip.write(type.classFile());
      }
    }
    return new JApiCmpArchive(bytes.toByteArray(), "0.0.0", "signatures");
  }
}
