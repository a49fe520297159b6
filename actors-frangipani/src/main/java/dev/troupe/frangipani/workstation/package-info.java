/**
 * The paper's file server, with its cache, locks and log. Read {@code NameRules}, {@code Execution}
 * (§5), {@code WriteBack} and {@code Recovery} (§4).
 */
package dev.troupe.frangipani.workstation;
