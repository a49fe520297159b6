package dev.troupe.company.api;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import javassist.bytecode.AttributeInfo;
import javassist.bytecode.ClassFile;
import javassist.bytecode.ConstPool;
import javassist.bytecode.ExceptionsAttribute;
import javassist.bytecode.FieldInfo;
import javassist.bytecode.MethodInfo;
import javassist.bytecode.SignatureAttribute;

/** A type as a program sees it: its signatures without any code. */
record ApiType(Signature head, List<Signature> members) {

  private static final String INDENT = "  ";

  static List<ApiType> parse(String text) {
    List<ApiType> types = new ArrayList<>();
    for (String line : text.lines().toList()) {
      if (line.startsWith(INDENT)) {
        types.get(types.size() - 1).members().add(Signature.parse(line));
      } else {
        types.add(new ApiType(Signature.parse(line), new ArrayList<>()));
      }
    }
    return types;
  }

  static String text(List<ApiType> types) {
    StringBuilder text = new StringBuilder();
    for (ApiType type : types) {
      text.append(type.head.line()).append('\n');
      type.members.forEach(member -> text.append(INDENT).append(member.line()).append('\n'));
    }
    return text.toString();
  }

  String name() {
    return head.name();
  }

  boolean isTopLevel() {
    return !name().contains("$");
  }

  /** A class file for japicmp to read. No JVM could load it. */
  byte[] classFile() throws IOException {
    ClassFile file = new ClassFile(false, name(), head.type());
    ConstPool constants = file.getConstPool();
    file.setInterfaces(head.others().toArray(String[]::new));
    addGenerics(head, constants, file::addAttribute);
    for (Signature member : members) {
      if (member.type().startsWith("(")) {
        MethodInfo method = new MethodInfo(constants, member.name(), member.type());
        method.setAccessFlags(member.flags());
        ExceptionsAttribute exceptions = new ExceptionsAttribute(constants);
        exceptions.setExceptions(member.others().toArray(String[]::new));
        method.setExceptionsAttribute(exceptions);
        addGenerics(member, constants, method::addAttribute);
        file.addMethod2(method);
      } else {
        FieldInfo field = new FieldInfo(constants, member.name(), member.type());
        field.setAccessFlags(member.flags());
        addGenerics(member, constants, field::addAttribute);
        file.addField2(field);
      }
    }
    file.setAccessFlags(head.flags() & ~Signature.SEALED);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    file.write(new DataOutputStream(bytes));
    return bytes.toByteArray();
  }

  private static void addGenerics(Signature of, ConstPool constants, Consumer<AttributeInfo> add) {
    if (!of.generics().isEmpty()) {
      add.accept(new SignatureAttribute(constants, of.generics()));
    }
  }
}
