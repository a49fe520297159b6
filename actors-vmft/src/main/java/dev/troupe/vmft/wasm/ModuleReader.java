package dev.troupe.vmft.wasm;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import run.endive.wasm.Parser;
import run.endive.wasm.WasmModule;
import run.endive.wasm.WasmWriter;
import run.endive.wasm.types.AnnotatedInstruction;
import run.endive.wasm.types.CodeSection;
import run.endive.wasm.types.DataCountSection;
import run.endive.wasm.types.DataSection;
import run.endive.wasm.types.ElementSection;
import run.endive.wasm.types.ExportSection;
import run.endive.wasm.types.FunctionBody;
import run.endive.wasm.types.FunctionSection;
import run.endive.wasm.types.GlobalSection;
import run.endive.wasm.types.ImportSection;
import run.endive.wasm.types.Instruction;
import run.endive.wasm.types.MemorySection;
import run.endive.wasm.types.OpCode;
import run.endive.wasm.types.Section;
import run.endive.wasm.types.SectionId;
import run.endive.wasm.types.StartSection;
import run.endive.wasm.types.TableSection;
import run.endive.wasm.types.TypeSection;

/**
 * Has Endive parse a module one function at a time, and lets equal instructions share one object.
 * Parsed at once, a web server in Go is 250 MB of small objects. The collector copies them in
 * pauses so long that the node's other guests take it for dead.
 */
final class ModuleReader {
  private static final int BYTES_PER_INSTRUCTION = 100;

  /** An instruction of which only these parts matter. */
  private record Plain(OpCode opcode, long first, long second, long third) {}

  private final WasmModule.Builder module = WasmModule.builder();
  private final CodeSection.Builder code = CodeSection.builder();
  private final Map<Plain, AnnotatedInstruction> shared = new HashMap<>();
  private final HeapShare.Account heap;
  private boolean requiresDataCount;

  private ModuleReader(HeapShare.Account heap) {
    this.heap = heap;
  }

  /** Parses and validates. The account is charged as the module grows. */
  static WasmModule read(byte[] file, Outline outline, HeapShare.Account heap) {
    heap.add(outline.heapToParse());
    ModuleReader reader = new ModuleReader(heap);
    Parser.Builder parser = Parser.builder();
    for (int id = SectionId.TYPE; id <= SectionId.DATA_COUNT; id++) {
      if (id != SectionId.CODE) {
        parser.includeSectionId(id); // and no custom section, as the outline has not checked those
      }
    }
    parser.build().parse(new ByteArrayInputStream(file), reader::take);
    outline.functions().forEach(reader::parseFunction);
    CodeSection code = reader.code.setRequiresDataCount(reader.requiresDataCount).build();
    return reader.module.setCodeSection(code).build();
  }

  /** The same module, of whose functions only these keep their instructions. */
  static WasmModule withOnlyBodies(WasmModule whole, Set<Integer> kept) {
    FunctionBody empty = new FunctionBody(List.of(), List.of());
    CodeSection.Builder bodies = CodeSection.builder();
    int function = whole.importSection().importCount();
    for (FunctionBody body : whole.codeSection().functionBodies()) {
      bodies.addFunctionBody(kept.contains(function++) ? body : empty);
    }
    return WasmModule.builder()
        .withValidation(false)
        .setTypeSection(whole.typeSection())
        .setImportSection(whole.importSection())
        .setFunctionSection(whole.functionSection())
        .setTableSection(whole.tableSection())
        .setMemorySection(whole.memorySection().orElseThrow())
        .setGlobalSection(whole.globalSection())
        .setElementSection(whole.elementSection())
        .setDataSection(whole.dataSection())
        .setCodeSection(bodies.build())
        .build();
  }

  private void take(Section section) {
    switch (section.sectionId()) {
      case SectionId.TYPE -> module.setTypeSection((TypeSection) section);
      case SectionId.IMPORT -> module.setImportSection((ImportSection) section);
      case SectionId.FUNCTION -> module.setFunctionSection((FunctionSection) section);
      case SectionId.TABLE -> module.setTableSection((TableSection) section);
      case SectionId.MEMORY -> module.setMemorySection((MemorySection) section);
      case SectionId.GLOBAL -> module.setGlobalSection((GlobalSection) section);
      case SectionId.EXPORT -> module.setExportSection((ExportSection) section);
      case SectionId.START -> module.setStartSection((StartSection) section);
      case SectionId.ELEMENT -> module.setElementSection((ElementSection) section);
      case SectionId.CODE -> takeFunction((CodeSection) section);
      case SectionId.DATA -> module.setDataSection((DataSection) section);
      case SectionId.DATA_COUNT -> module.setDataCountSection((DataCountSection) section);
      default -> throw new IllegalStateException("a section that was not asked for");
    }
  }

  private void parseFunction(ByteBuffer body) {
    ByteArrayOutputStream section = new ByteArrayOutputStream();
    WasmWriter.writeVarUInt32(section, 1);
    WasmWriter.writeVarUInt32(section, body.limit());
    section.write(body.array(), body.arrayOffset(), body.limit());
    WasmWriter alone = new WasmWriter();
    alone.writeSection(SectionId.CODE, section.toByteArray());
    Parser.builder().build().parse(new ByteArrayInputStream(alone.bytes()), this::take);
  }

  /** Endive also reads the place and the block of a branch and of what a branch may lead to. */
  private void takeFunction(CodeSection section) {
    FunctionBody body = section.getFunctionBody(0);
    List<AnnotatedInstruction> instructions = new ArrayList<>(body.instructions());
    long objects = -shared.size();
    boolean mayBeTarget = true;
    for (int i = 0; i < instructions.size(); i++) {
      AnnotatedInstruction own = instructions.get(i);
      OpCode op = own.opcode();
      if (mayBeTarget
          || own.operandCount() > 3
          || (op != OpCode.CALL && op.opcode() < OpCode.LOCAL_GET.opcode())) {
        objects += 1 + own.operandCount() / 4;
      } else {
        Plain plain = new Plain(op, operand(own, 0), operand(own, 1), operand(own, 2));
        instructions.set(i, shared.computeIfAbsent(plain, any -> own));
      }
      mayBeTarget = op == OpCode.LOOP || op == OpCode.ELSE || op == OpCode.END || op == OpCode.IF;
    }
    heap.add((objects + shared.size()) * BYTES_PER_INSTRUCTION + 4L * instructions.size());
    code.addFunctionBody(new FunctionBody(body.localTypes(), instructions));
    requiresDataCount |= section.isRequiresDataCount();
  }

  private static long operand(Instruction instruction, int index) {
    return index < instruction.operandCount() ? instruction.operand(index) : 0;
  }
}
