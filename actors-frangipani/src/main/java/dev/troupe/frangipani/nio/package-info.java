/**
 * Frangipani as a {@code java.nio.file} file system. Where the JDK leaves a choice, it behaves as
 * the JDK does on Linux. It caches nothing: the workstation does, under its locks.
 *
 * <p>Read {@link dev.troupe.frangipani.nio.FrangipaniFileSystemProvider} first, then {@code
 * FrangipaniPath} and {@code FrangipaniChannel}. {@code docs/systems/frangipani.md} is the manual.
 */
package dev.troupe.frangipani.nio;
