/**
 * memcached's text and binary protocols in front of a {@link dev.troupe.craq.Craq}. Begin with
 * {@link dev.troupe.craq.memcached.MemcachedPort}. A {@code Protocol} turns bytes into requests,
 * and a {@code Connection} runs them and answers in their order.
 */
package dev.troupe.craq.memcached;
