import { defaultMessageName, type NameMessage } from '#harness';
import type { RequestBody } from '../rules/wire/wire.ts';
import { parseReply, parseRequest } from './wire.ts';

function nameRequest({ method, args }: RequestBody): string {
  switch (method) {
    case 'RequestVote':
      return `${method} t${args.term}`;
    case 'AppendEntries':
      return `${method} t${args.term} ${args.prevLogIndex}+${args.entries?.length}`;
    case 'InstallSnapshot':
      return `${method} t${args.term} ${args.lastIncludedIndex}`;
  }
}

/**
 * Names messages by content, so that names don't depend on call numbers. For example, the reply to
 * `AppendEntries t2 5+1` is `re AppendEntries t2 5+1`.
 */
export function createMessageNamer(): NameMessage {
  const calls = new Map<number, string>();
  return (message, from, to) => {
    const request = parseRequest(message);
    if (request) {
      const name = nameRequest(request);
      calls.set(request.call, name);
      return name;
    }
    const reply = parseReply(message);
    const asked = reply && calls.get(reply.call);
    return asked === undefined ? defaultMessageName(message, from, to) : `re ${asked}`;
  };
}
