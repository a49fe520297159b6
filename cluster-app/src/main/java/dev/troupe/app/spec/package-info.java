/**
 * What each service declares of itself. The launcher and the commands read it without loading the
 * system.
 */
package dev.troupe.app.spec;
