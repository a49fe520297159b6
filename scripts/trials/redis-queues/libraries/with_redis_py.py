"""redis-py writes by Sentinel. ../discovery.py describes its file."""
import time

from redis import RedisError, Sentinel

from common import SENTINELS
from producing import note

store = Sentinel(SENTINELS, min_other_sentinels=2, socket_timeout=3).master_for("mymaster")
while True:
    try:
        store.incr("redis-py")
        note("redis-py", time.time())
    except RedisError:
        note("redis-py", "error")
    time.sleep(0.05)
