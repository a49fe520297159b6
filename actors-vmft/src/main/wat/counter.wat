;; The guest of the demo and the simulation: one counter for all clients.
;;
;; A request ends with an empty line, so "\n" is one, and so is an HTTP request without a body. Its
;; answer is the line below, after an HTTP header if the request had any other line.
;;
;;   count=7 ticks=12 time=1798364974709000000 random=3021 previous=77
;;
;; "ticks" counts a timer of 100 ms, "time" is the clock in nanoseconds, and "previous" is the
;; random number of the answer before, whichever client got it.
;;
;; It follows asyncify's convention by hand. Its whole state is in globals and memory, and each turn
;; of its loop makes one system call. So it unwinds by returning, and rewinds by entering the loop.
(module
  (import "wasi_snapshot_preview1" "clock_time_get" (func $clock (param i32 i64 i32) (result i32)))
  (import "wasi_snapshot_preview1" "random_get" (func $random (param i32 i32) (result i32)))
  (import "wasi_snapshot_preview1" "poll_oneoff" (func $poll (param i32 i32 i32 i32) (result i32)))
  (import "wasi_snapshot_preview1" "sock_accept" (func $accept (param i32 i32 i32) (result i32)))
  (import "wasi_snapshot_preview1" "fd_read" (func $read (param i32 i32 i32 i32) (result i32)))
  (import "wasi_snapshot_preview1" "fd_write" (func $write (param i32 i32 i32 i32) (result i32)))
  (import "wasi_snapshot_preview1" "fd_close" (func $close (param i32) (result i32)))

  ;;     0  a vector to read      8  a vector to write     16  a call's result
  ;;    24  the time             32  the random number    256  texts
  ;;   512  the answer, which is built backwards from 1024
  ;;  1024  received bytes     4096  for each descriptor, the state of its request
  ;; 16384  subscriptions: the timer, the listener, then the clients      98304  events
  (memory (export "memory") 3 3)
  (data (i32.const 0) "\00\04\00\00\00\0c\00\00" "\80\01\00\00\09\00\00\00")
  (data (i32.const 256) "count= ticks= time= random= previous=\n")
  (data (i32.const 304) "HTTP/1.1 200 OK\r\nContent-Length: \r\n\r\n")
  (data (i32.const 384) "counting\n")
  (data (i32.const 16400) "\01")              ;; the timer's clock is the monotonic one,
  (data (i32.const 16424) "\01")              ;; and its time is absolute
  (data (i32.const 16432) "\03\00\00\00\00\00\00\00" "\01\00\00\00\00\00\00\00" "\03")

  (global $unwinding (mut i32) (i32.const 0))
  (global $state (mut i32) (i32.const 7))     ;; begins by writing "counting"
  (global $fd (mut i32) (i32.const 1))
  (global $subscriptions (mut i32) (i32.const 2))
  (global $event (mut i32) (i32.const 0))
  (global $lastEvent (mut i32) (i32.const 0))
  (global $byte (mut i32) (i32.const 0))
  (global $lastByte (mut i32) (i32.const 0))
  (global $isHttp (mut i32) (i32.const 0))
  (global $answer (mut i32) (i32.const 0))
  (global $count (mut i64) (i64.const 0))
  (global $ticks (mut i64) (i64.const -1))    ;; the timer is first due at once
  (global $previous (mut i64) (i64.const 0))

  (func (export "asyncify_start_unwind") (param i32) (global.set $unwinding (i32.const 1)))
  (func (export "asyncify_stop_unwind") (global.set $unwinding (i32.const 0)))
  (func (export "asyncify_start_rewind") (param i32))
  (func (export "asyncify_stop_rewind"))

  (func (export "_start")
    (local $next i32)
    (loop $turn
      (local.set $next (call_indirect (result i32) (global.get $state)))
      (if (global.get $unwinding) (then (return)))
      (global.set $state (local.get $next))
      (br $turn)))

  ;; The states. Each returns the next, and changes nothing if its call has been left.
  (table funcref (elem $waiting $ticking $accepting $reading $closing $timing $drawing $writing))

  (func $waiting (result i32)
    (drop (call $poll (i32.const 16384) (i32.const 98304) (global.get $subscriptions) (i32.const 16)))
    (if (global.get $unwinding) (then (return (i32.const 0))))
    (global.set $event (i32.const 0))
    (global.set $lastEvent (i32.shl (i32.load (i32.const 16)) (i32.const 5)))
    (call $nextEvent))

  (func $ticking (result i32)
    (drop (call $clock (i32.const 1) (i64.const 0) (i32.const 24)))
    (if (global.get $unwinding) (then (return (i32.const 0))))
    (global.set $ticks (i64.add (global.get $ticks) (i64.const 1)))
    (i64.store (i32.const 16408) (i64.add (i64.load (i32.const 24)) (i64.const 100_000_000)))
    (call $nextEvent))

  (func $accepting (result i32)
    (local $at i32)
    (if (i32.or (call $accept (i32.const 3) (i32.const 0) (i32.const 16)) (global.get $unwinding))
      (then (return (i32.const 0))))
    (global.set $fd (i32.load (i32.const 16)))
    (if (i32.eq (global.get $subscriptions) (i32.const 1026)) (then (return (i32.const 4))))
    (local.set $at (call $subscription (global.get $subscriptions)))
    (global.set $subscriptions (i32.add (global.get $subscriptions) (i32.const 1)))
    (i32.store (local.get $at) (global.get $fd))
    (i32.store offset=8 (local.get $at) (i32.const 1))
    (i32.store offset=16 (local.get $at) (global.get $fd))
    (i32.store8 offset=4096 (global.get $fd) (i32.const 0))
    (call $nextEvent))

  (func $reading (result i32)
    (if (i32.or (call $read (global.get $fd) (i32.const 0) (i32.const 1) (i32.const 16))
                (global.get $unwinding))
      (then (return (i32.const 4))))
    (global.set $byte (i32.const 0))
    (global.set $lastByte (i32.load (i32.const 16)))
    (if (i32.eqz (global.get $lastByte)) (then (return (i32.const 4))))
    (call $nextRequest))

  (func $closing (result i32)
    (local $i i32)
    (drop (call $close (global.get $fd)))
    (if (global.get $unwinding) (then (return (i32.const 0))))
    (local.set $i (global.get $subscriptions))
    (loop $search
      (local.set $i (i32.sub (local.get $i) (i32.const 1)))
      (if (i32.eq (i32.load (call $subscription (local.get $i))) (global.get $fd))
        (then
          (global.set $subscriptions (i32.sub (global.get $subscriptions) (i32.const 1)))
          (memory.copy
            (call $subscription (local.get $i))
            (call $subscription (global.get $subscriptions))
            (i32.const 48)))
        (else (br_if $search (local.get $i)))))
    (call $nextEvent))

  (func $timing (result i32)
    (drop (call $clock (i32.const 0) (i64.const 0) (i32.const 24)))
    (i32.const 6))

  (func $drawing (result i32)
    (local $length i32)
    (drop (call $random (i32.const 32) (i32.const 4)))
    (if (global.get $unwinding) (then (return (i32.const 0))))
    (global.set $count (i64.add (global.get $count) (i64.const 1)))
    (global.set $answer (i32.const 1024))
    (call $text (i32.const 293) (i32.const 1))
    (call $field (i32.const 283) (i32.const 10) (global.get $previous))
    (global.set $previous (i64.load32_u (i32.const 32)))
    (call $field (i32.const 275) (i32.const 8) (global.get $previous))
    (call $field (i32.const 269) (i32.const 6) (i64.load (i32.const 24)))
    (call $field (i32.const 262) (i32.const 7) (global.get $ticks))
    (call $field (i32.const 256) (i32.const 6) (global.get $count))
    (if (global.get $isHttp)
      (then
        (local.set $length (i32.sub (i32.const 1024) (global.get $answer)))
        (call $text (i32.const 337) (i32.const 4))
        (call $field (i32.const 304) (i32.const 33) (i64.extend_i32_u (local.get $length)))))
    (i32.store (i32.const 8) (global.get $answer))
    (i32.store (i32.const 12) (i32.sub (i32.const 1024) (global.get $answer)))
    (i32.const 7))

  (func $writing (result i32)
    (drop (call $write (global.get $fd) (i32.const 8) (i32.const 1) (i32.const 16)))
    (if (global.get $unwinding) (then (return (i32.const 0))))
    (call $nextRequest))

  ;; The state for the next event, whose user data is its descriptor, or 0 for the timer.
  (func $nextEvent (result i32)
    (if (i32.eq (global.get $event) (global.get $lastEvent)) (then (return (i32.const 0))))
    (global.set $fd (i32.load offset=98304 (global.get $event)))
    (global.set $event (i32.add (global.get $event) (i32.const 32)))
    (if (i32.eqz (global.get $fd)) (then (return (i32.const 1))))
    (select (i32.const 2) (i32.const 3) (i32.eq (global.get $fd) (i32.const 3))))

  ;; Scans the received bytes. In a request's state, bit 0 says that its line has text, and bit 1
  ;; that any of its lines had.
  (func $nextRequest (result i32)
    (local $letter i32) (local $seen i32)
    (loop $scan
      (if (i32.eq (global.get $byte) (global.get $lastByte)) (then (return (call $nextEvent))))
      (local.set $letter (i32.load8_u offset=1024 (global.get $byte)))
      (global.set $byte (i32.add (global.get $byte) (i32.const 1)))
      (br_if $scan (i32.eq (local.get $letter) (i32.const 13)))
      (local.set $seen (i32.load8_u offset=4096 (global.get $fd)))
      (if (i32.ne (local.get $letter) (i32.const 10))
        (then (i32.store8 offset=4096 (global.get $fd) (i32.const 3)) (br $scan)))
      (if (i32.eq (local.get $seen) (i32.const 3))
        (then (i32.store8 offset=4096 (global.get $fd) (i32.const 2)) (br $scan))))
    (global.set $isHttp (local.get $seen))
    (i32.store8 offset=4096 (global.get $fd) (i32.const 0))
    (i32.const 5))

  (func $subscription (param $i i32) (result i32)
    (i32.add (i32.const 16384) (i32.mul (local.get $i) (i32.const 48))))

  ;; These two put something in front of the answer.
  (func $text (param $at i32) (param $length i32)
    (global.set $answer (i32.sub (global.get $answer) (local.get $length)))
    (memory.copy (global.get $answer) (local.get $at) (local.get $length)))

  (func $field (param $at i32) (param $length i32) (param $value i64)
    (loop $digits
      (global.set $answer (i32.sub (global.get $answer) (i32.const 1)))
      (i64.store8 (global.get $answer)
        (i64.add (i64.const 48) (i64.rem_u (local.get $value) (i64.const 10))))
      (local.set $value (i64.div_u (local.get $value) (i64.const 10)))
      (br_if $digits (i64.ne (local.get $value) (i64.const 0))))
    (call $text (local.get $at) (local.get $length))))
