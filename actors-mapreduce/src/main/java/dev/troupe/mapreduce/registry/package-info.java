/**
 * Plans and admits jobs, starts a coordinator for each, and keeps their history. Read {@code
 * JobRegistry}, {@code Admission} and {@code Coordinators}.
 */
package dev.troupe.mapreduce.registry;
