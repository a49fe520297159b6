package dev.troupe.net.tls;

import java.nio.file.Path;
import java.util.Optional;

/**
 * PEM files for TLS.
 *
 * @param certificate what a process shows; authorities between it and the one that others know may
 *     follow
 * @param key its private key, not encrypted
 * @param ca the authorities whose certificates it takes; empty if it asks nobody for one
 */
public record PemFiles(Path certificate, Path key, Optional<Path> ca) {}
