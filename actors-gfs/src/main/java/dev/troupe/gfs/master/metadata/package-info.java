/**
 * The master's immutable metadata (§2.6), and the rules by which requests change it (§4.1). Read
 * {@code Metadata}, {@code Namespace} and {@code ChunkTable}, then {@code NamespaceRules}.
 */
package dev.troupe.gfs.master.metadata;
