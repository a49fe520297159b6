/** The tokens of SQL text, which the ports, the sessions and the engine read and replace. */
package dev.troupe.aurora.tokens;
