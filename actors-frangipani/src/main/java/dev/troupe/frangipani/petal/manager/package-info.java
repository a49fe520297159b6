/** The global state manager, which writes the map. Begin at {@code PetalRules}. */
package dev.troupe.frangipani.petal.manager;
