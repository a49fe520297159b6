package dev.troupe.aurora;

/**
 * A column of a result.
 *
 * @param name its name, or the expression's text
 * @param declaredType as its table declares it; empty for an expression
 */
public record SqlColumn(String name, String declaredType) {}
