package dev.troupe.vmft.wasm;

import com.typesafe.config.Config;
import dev.troupe.vmft.machine.Loader;
import dev.troupe.vmft.machine.Program;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.function.Function;
import run.endive.runtime.Instance;
import run.endive.wasm.WasmModule;

/** Checks and compiles WebAssembly modules. Its machines share one part of the heap. */
public final class WasmLoader implements Loader {
  /** Files with more bytes than this take turns, so that they do not refuse each other. */
  private static final int LARGE = 1 << 20;

  private final WasmSettings settings;
  private final HeapShare share;
  private final Object turn = new Object();

  /** A module that may be a guest. */
  record Checked(Outline outline, WasmModule module, Function<Instance, CallStack> stacks) {}

  WasmLoader(WasmSettings settings, long heapBytes) {
    this.settings = settings;
    this.share = new HeapShare(heapBytes);
  }

  /**
   * With the settings of a whole configuration.
   *
   * @throws com.typesafe.config.ConfigException if a setting is wrong; names its key
   */
  public static Loader of(Config whole) {
    WasmSettings settings = WasmSettings.of(whole);
    return new WasmLoader(
        settings, Runtime.getRuntime().maxMemory() / 100 * settings.heapPercent());
  }

  /** The guest of the demo and the simulation; {@code src/main/wat/counter.wat} describes it. */
  public static byte[] counter() {
    try (InputStream file = WasmLoader.class.getResourceAsStream("counter.wasm")) {
      return file.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void check(byte[] file) {
    read(file, checked -> checked);
  }

  @Override
  public Program load(byte[] file) {
    return read(file, checked -> new WasmProgram(checked, settings, share));
  }

  private <T> T read(byte[] file, Function<Checked, T> use) {
    try {
      Outline outline = new Outline(file);
      outline.goVersion().ifPresent(GoStack::checkVersion);
      if (file.length <= LARGE) {
        return parse(file, outline, use);
      }
      synchronized (turn) {
        return parse(file, outline, use);
      }
    } catch (IllegalArgumentException refusal) {
      throw refusal;
    } catch (HeapShare.Full full) {
      throw new IllegalArgumentException(
          "the module cannot be compiled: " + full.getMessage(), full);
    } catch (RuntimeException | LinkageError | AssertionError | StackOverflowError e) {
      // Endive has exceptions of many kinds for a bad module, and the JVM verifies its code as
      // well.
      String cause = e.getMessage() == null ? e.toString() : e.getMessage();
      throw new IllegalArgumentException(
          "the module is not valid: " + cause.replaceAll("(?s)\\R.*|(?<=^.{300}).+", ""), e);
    }
  }

  private <T> T parse(byte[] file, Outline outline, Function<Checked, T> use) {
    try (HeapShare.Account heap = share.open(this)) {
      WasmModule module = ModuleReader.read(file, outline, heap);
      ModuleRules.check(module, settings);
      var stacks = outline.goVersion().isPresent() ? GoStack.of(module) : AsyncifyStack.of(module);
      return use.apply(new Checked(outline, module, stacks));
    }
  }
}
