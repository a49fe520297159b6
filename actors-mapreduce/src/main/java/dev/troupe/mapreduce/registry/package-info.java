/**
 * The parts of {@link dev.troupe.mapreduce.JobRegistry}, which plans and admits jobs, starts a
 * coordinator for each, and keeps their history. Read {@code Admission} and {@code Coordinators}.
 */
package dev.troupe.mapreduce.registry;
