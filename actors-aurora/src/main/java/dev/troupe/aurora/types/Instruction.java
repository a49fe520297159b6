package dev.troupe.aurora.types;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;

/** A row of {@code EXPLAIN}. SQLite's page "The SQLite Bytecode Engine" explains the operands. */
record Instruction(int address, String opcode, int p1, int p2, int p3, String p4, int p5) {
  private static final Set<String> COMPARISONS = Set.of("Eq", "Ne", "Lt", "Le", "Gt", "Ge");
  private static final Set<String> SEEKS =
      Set.of(
          "SeekLT",
          "SeekLE",
          "SeekGE",
          "SeekGT",
          "SeekRowid",
          "IdxLT",
          "IdxLE",
          "IdxGE",
          "IdxGT",
          "Found",
          "NotFound",
          "NoConflict",
          "NotExists");

  static Instruction of(List<Object> row) {
    return new Instruction(
        number(row, 0),
        (String) row.get(1),
        number(row, 2),
        number(row, 3),
        number(row, 4),
        Objects.toString(row.get(5), ""),
        number(row, 6));
  }

  private static int number(List<Object> row, int column) {
    return ((Long) row.get(column)).intValue();
  }

  boolean is(String name) {
    return opcode.equals(name);
  }

  /** Whether it opens a table that the statement creates, whose root page is not yet known. */
  boolean opensNewTable() {
    return is("OpenWrite") && (p5 & 0x10) != 0;
  }

  /** Whether it adds the record in P2 to the cursor in P1. */
  boolean inserts() {
    return is("Insert") || is("IdxInsert") || is("SorterInsert");
  }

  /** Whether it compares the registers P1 and P3. */
  boolean compares() {
    return COMPARISONS.contains(opcode);
  }

  /** Whether a comparison or a seek asks for an order. An index also finds equal keys so. */
  boolean orders() {
    return opcode.matches("[LG][te]|(Seek|Idx)[LG][TE]");
  }

  /** Whether a comparison turns its operands into numbers if it can. */
  boolean hasNumericAffinity() {
    return (p5 & 0x47) >= 'C';
  }

  /** The number of fields by which the temporary table that it opens is sorted. */
  int keyFields() {
    boolean sorts = (is("SorterOpen") || is("OpenEphemeral")) && p4.startsWith("k(");
    return sorts ? Integer.parseInt(p4.split("[(,)]", -1)[1]) : 0;
  }

  /** Whether it compares the key in P3 with those of the cursor in P1. */
  boolean seeks() {
    return SEEKS.contains(opcode);
  }

  /** The registers to which it gives a value. */
  IntStream outputs() {
    return switch (opcode) {
      case "Cast", "AddImm", "SoftNull", "RealAffinity" -> IntStream.of(p1);
      case "Integer",
          "Int64",
          "Real",
          "String8",
          "String",
          "Blob",
          "Variable",
          "Rowid",
          "IdxRowid",
          "NewRowid",
          "Sequence",
          "Count",
          "Not",
          "BitNot",
          "IsTrue",
          "ZeroOrNull",
          "SCopy",
          "IntCopy",
          "ReadCookie",
          "Pagecount",
          "MaxPgcnt",
          "RowData",
          "SorterData" ->
          IntStream.of(p2);
      case "Column",
          "VColumn",
          "Add",
          "Subtract",
          "Multiply",
          "Divide",
          "Remainder",
          "Concat",
          "And",
          "Or",
          "BitAnd",
          "BitOr",
          "ShiftLeft",
          "ShiftRight",
          "Function",
          "PureFunc",
          "MakeRecord",
          "AggStep",
          "AggValue",
          "RowSetRead" ->
          IntStream.of(p3);
      case "Null" -> IntStream.rangeClosed(p2, Math.max(p2, p3));
      case "Copy" -> IntStream.rangeClosed(p2, p2 + p3);
      case "Move" -> IntStream.range(p2, p2 + p3);
      default -> IntStream.empty();
    };
  }

  /** Whether it goes on either at the next instruction or at P2. */
  boolean branches() {
    return switch (opcode) {
      case "ElseEq",
          "Once",
          "IsNull",
          "NotNull",
          "IsType",
          "MustBeInt",
          "SeekScan",
          "Last",
          "Sort",
          "SorterSort",
          "SorterCompare",
          "Rewind",
          "Next",
          "Prev",
          "SorterNext",
          "RowSetRead",
          "RowSetTest",
          "Program",
          "FkIfZero",
          "DecrJumpZero",
          "VFilter",
          "VNext",
          "Filter",
          "SequenceTest" ->
          p2 > 0;
      default -> opcode.startsWith("If") || (p2 > 0 && (compares() || seeks()));
    };
  }
}
