/**
 * The actor, log and journal that coordinator and participants share. Begin at {@code SiteActor}.
 */
package dev.troupe.tx.site;
