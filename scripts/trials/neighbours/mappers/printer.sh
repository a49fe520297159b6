#!/bin/sh
# Prints a gigabyte to its log.
yes 'a line for debugging, which somebody forgot to remove' | head -c 1000000000 >&2
