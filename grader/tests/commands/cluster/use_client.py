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


def run_watched(meanwhile):
    """Runs a block that has watched a key. `meanwhile` may write the key."""
    with client.pipeline() as pipeline:
        pipeline.watch(count)
        meanwhile()
        pipeline.multi()
        try:
            return pipeline.incr(count).get(batch).execute()
        except redis.WatchError:
            return 'WatchError'


try:
    transactions = [
        client.pipeline().set(batch, 1).execute(),
        client.mset({'ann:python': 100, 'eve:python': 100}),
        client.pipeline().decr('ann:python').incr('eve:python').get('ann:python').execute(),
        run_watched(lambda: client.get(count)),
        run_watched(lambda: client.set(count, 5)),
    ]
except redis.ResponseError as error:
    transactions = str(error)
result = {'replies': replies, 'transactions': transactions, 'written': client.get(batch)}
print(json.dumps(result, default=bytes.decode))
