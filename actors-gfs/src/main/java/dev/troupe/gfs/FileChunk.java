package dev.troupe.gfs;

import java.util.List;

/**
 * A part of a file that lies together on some nodes.
 *
 * @param index counted from 0
 * @param offset of its first byte in the file
 * @param length in bytes
 * @param nodes names of the nodes that hold it, sorted
 * @param handle in hexadecimal: the name of its files on those nodes
 * @param start of its first byte in those files: 0, unless small files share the chunk
 */
public record FileChunk(
    int index, long offset, long length, List<String> nodes, String handle, long start) {

  /** Of a file that is not in GFS. */
  public FileChunk(int index, long offset, long length, List<String> nodes) {
    this(index, offset, length, nodes, "", 0);
  }
}
