/** How many digits a decimal shows when it leaves a table as text. */
package dev.troupe.mapreduce.task.decimal;
