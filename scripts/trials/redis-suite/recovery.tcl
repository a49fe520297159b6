# Appended to the tests' harness: a failed test must not fail those after it.
#
# It may leave its connection in MULTI or with unread replies, and other connections blocked or
# subscribed, which later tests would count.
rename test plain_test
proc test args {
    set failed $::num_failed
    set last_client $::redis::id
    uplevel 1 [list plain_test {*}$args]
    if {$::num_failed == $failed} return
    reconnect
    foreach id [array names ::redis::fd] {
        if {$id > $last_client && $id != $::redis::id} {
            # The handle stays, and connects anew if a later test uses it.
            catch {close $::redis::fd($id)}
            set ::redis::fd($id) {}
        }
    }
}
