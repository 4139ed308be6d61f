"""python3 use_client.py PORT: runs commands with default settings and prints the replies."""
import json
import sys

import redis

client = redis.Redis('127.0.0.1', int(sys.argv[1]))
text, count, none, batch = (f'python:{key}' for key in ['text', 'count', 'none', 'batch'])


def find_error(act):
    try:
        act()
    except redis.ResponseError as error:
        return str(error)


replies = [
    client.ping(),
    client.get(none),
    client.set(text, 'a b'),
    client.set(text, 'other', nx=True),
    client.append(text, '\r\n'),
    find_error(lambda: client.incr(text)),
    client.incr(count),
    client.pipeline(transaction=False).incr(count, 10).decr(count).execute(),
    client.mget(text, none, count),
    client.exists(text, none),
    client.delete(text, none),
]
is_refused = find_error(client.pipeline().set(batch, 1).execute) is not None
result = {'replies': replies, 'isRefused': is_refused, 'written': client.get(batch)}
print(json.dumps(result, default=bytes.decode))
