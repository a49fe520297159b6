package dev.troupe.tx;

import java.util.Optional;

/**
 * A part of a long list.
 *
 * @param next where the following page begins; empty behind the last one
 */
public record Page<T>(T items, Optional<String> next) {}
