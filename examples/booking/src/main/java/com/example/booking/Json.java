package com.example.booking;

/** application.conf binds Jackson to this: for the entities' states, and for their changes. */
interface Json {}
