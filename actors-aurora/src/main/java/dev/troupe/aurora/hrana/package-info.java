/**
 * libSQL's protocol Hrana over HTTP, versions 2 and 3 with JSON. Begin with {@link
 * dev.troupe.aurora.hrana.HranaPort}. A {@code Connection} reads the requests that {@code Access}
 * lets in. Each names one of the {@code Streams} by its baton, and a {@code Pipeline} runs it
 * there.
 */
package dev.troupe.aurora.hrana;
