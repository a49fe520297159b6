/** The configuration manager, which repairs chains. Begin at {@code ChainRules}. */
package dev.troupe.craq.manager;
