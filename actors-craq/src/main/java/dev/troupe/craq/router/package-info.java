/** Takes a node's calls to the right members. Begin at {@code Router}. */
package dev.troupe.craq.router;
