package dev.troupe.app;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import org.slf4j.LoggerFactory;

/**
 * SQLite and the guests are WebAssembly that has become bytecode, in methods that HotSpot would by
 * default leave to its interpreter. Nodes that run neither keep that default.
 */
public final class HugeMethods {
  private static final String FLAG = "DontCompileHugeMethods";

  /** Else loading so much code starts a full collection, whose pause can pass for a failure. */
  public static final String METASPACE = "-XX:MetaspaceSize=256m";

  public static final String COMPILE = "-XX:-" + FLAG;

  private HugeMethods() {}

  /** Warns in the node's log if this JVM was started without the option. */
  public static void expect(String role) {
    var hotSpot = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    try {
      if (hotSpot != null && hotSpot.getVMOption(FLAG).getValue().equals("true")) {
        LoggerFactory.getLogger(HugeMethods.class)
            .warn("{} is several times as fast in a JVM with -XX:-{}", role, FLAG);
      }
    } catch (IllegalArgumentException otherJvm) {
      // It has no such limit.
    }
  }
}
