package dev.troupe.vmft.wasm;

import com.typesafe.config.Config;
import dev.troupe.net.CheckedConfig;
import dev.troupe.vmft.machine.Machine;
import java.time.Duration;

/** The section {@code troupe.vm.wasm}; {@code troupe-vm-wasm.conf} explains each key. */
record WasmSettings(int maxPages, Duration maxRun, int heapPercent) {
  static final String SECTION = "troupe.vm.wasm";

  static WasmSettings of(Config whole) {
    CheckedConfig config = new CheckedConfig(whole, SECTION);
    return new WasmSettings(
        (int) (config.bytes("max-memory", Machine.PAGE_BYTES, 1 << 30) / Machine.PAGE_BYTES),
        config.timer("max-run"),
        config.count("heap-percent", 1, 90));
  }
}
