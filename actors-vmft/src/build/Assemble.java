import com.dylibso.chicory.wabt.Wat2Wasm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Turns WebAssembly text into a module, during the build. Arguments: the two files. */
final class Assemble {
  private Assemble() {}

  public static void main(String[] files) throws IOException {
    Path module = Path.of(files[1]);
    Files.createDirectories(module.getParent());
    Files.write(module, Wat2Wasm.parse(Files.readString(Path.of(files[0]))));
  }
}
