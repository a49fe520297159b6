#!/bin/sh
# Leaves a process behind for each of its 2,500 lines.
while read -r _; do sleep 60 & done
