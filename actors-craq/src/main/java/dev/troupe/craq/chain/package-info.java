/**
 * The members of chains. Begin at {@code Member}, and then read the states {@code Head}, {@code
 * Middle} and {@code Tail}.
 */
package dev.troupe.craq.chain;
