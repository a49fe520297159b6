/**
 * Frangipani as a {@code java.nio.file} file system. Where the JDK leaves a choice, it behaves as
 * the JDK does on Linux. It caches nothing: the workstation does, under its locks.
 *
 * <p>Read {@link dev.troupe.frangipani.nio.FrangipaniFileSystemProvider} first, then {@code
 * FrangipaniPath} and {@code FrangipaniChannel}. {@code docs/systems/frangipani.md} is the manual.
 *
 * <p>It differs from Linux in these details:
 *
 * <ul>
 *   <li>A scattering read is atomic only for each buffer.
 *   <li>{@code lock} polls every 20 ms, without a time limit or an order of waiters.
 *   <li>An interrupt closes a channel only after its call to a server has ended.
 *   <li>The attribute views are basic, owner, posix and unix. Users and groups are numbers, and the
 *       umask is 022. Reading leaves the access time alone. A directory's size is its number of
 *       entries.
 *   <li>A copy keeps holes. A move within a mount is atomic, unless a file replaces a directory or
 *       the reverse.
 *   <li>Renaming a directory ends its watch key. A {@code DirectoryStream} follows the rename, but
 *       its entries keep the old path.
 * </ul>
 */
package dev.troupe.frangipani.nio;
