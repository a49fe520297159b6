/**
 * What coordinator and participants share: their actor, log and journal. Begin at {@code
 * SiteActor}.
 */
package dev.troupe.tx.site;
