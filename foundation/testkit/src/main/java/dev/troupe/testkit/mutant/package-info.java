/**
 * Mistakes of one line, made on purpose in the sources of a module, one at a time, and who notices
 * them: {@link dev.troupe.testkit.mutant.MutantList} makes each and has a program of the module's
 * tests look for it, which {@link dev.troupe.testkit.mutant.Probe} helps to write. Needs JUnit's
 * launcher on the class path.
 */
package dev.troupe.testkit.mutant;
