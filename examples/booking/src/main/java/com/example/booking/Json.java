package com.example.booking;

/** application.conf binds Jackson to this: for all states, changes and requests. */
interface Json {}
