/**
 * Infers the types of a statement's parameters and results from the schema and from the program
 * that SQLite's {@code EXPLAIN} lists. Read {@code Program}, {@code DataFlow} and then {@link
 * dev.troupe.aurora.types.Inference}. The opcodes may change with SQLite's version, which {@code
 * InferenceTest} notices.
 */
package dev.troupe.aurora.types;
