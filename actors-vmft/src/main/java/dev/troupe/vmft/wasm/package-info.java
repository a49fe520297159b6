/**
 * The virtual machine: WebAssembly, compiled to JVM bytecode by Endive, with the system calls of
 * WASI preview 1. Begin with {@code WasmMachine}, and go on with {@code Wasi}.
 */
package dev.troupe.vmft.wasm;
