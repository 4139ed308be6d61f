/**
 * Lab 1's rules. If one event violates several, they are reported in the order listed here, which
 * puts root causes before their symptoms.
 */
import type { MonitorContext, Rule } from '../../../kit/monitor.ts';

const RPC = '04-messages-and-rpc';
const ONCE = '05-exactly-once';
const BIRRELL = 'Birrell & Nelson, Implementing Remote Procedure Calls (1984)';
const END_TO_END = 'Saltzer, Reed & Clark, End-to-End Arguments in System Design (1984)';
const HELLAND = 'Helland, Idempotence Is Not a Medical Condition (2012)';
const GRAY = 'Gray, Notes on Data Base Operating Systems (1978)';

const table = [
  {
    id: 'wire-format',
    sentence: 'Nodes send only messages that types.ts defines.',
    from: 'A',
    note: `${RPC}#match-replies`,
    question: 'Which line of your code sets the field shown in the report?',
  },
  {
    id: 'no-throw',
    sentence: 'A node never throws an error, even if messages are lost or other nodes crash.',
    from: 'A',
    note: `${RPC}#unknown`,
    question:
      'Which line threw the error? What did that line assume about its input, and what ' +
      'guarantees that?',
  },
  {
    // Listed early, because an accepted forgery also violates some of the rules below.
    id: 'ignores-forgeries',
    sentence: "A forged message neither ends a call nor adds an entry to a server's ledger.",
    from: 'E1',
    note: `${ONCE}#middleman`,
    cites: 'Needham & Schroeder, Using Encryption for Authentication (1978); RFC 2104',
    question:
      'What does your seal cover, and how does the receiver check it? What could an attacker ' +
      'change, add or redirect?',
  },
  {
    id: 'own-reply',
    sentence: 'The value that a call returns comes from a reply to its own requests.',
    from: 'A',
    note: `${RPC}#match-replies`,
    cites: BIRRELL,
    question:
      'How does your client decide which call a reply belongs to, and where does the returned' +
      ' value come from?',
  },
  {
    id: 'ends-by-deadline',
    sentence: 'A call ends no later than its deadline.',
    from: 'A2',
    judgesSpeed: true,
    isEfficiencyRule: true,
    note: `${RPC}#every-call-ends`,
    question: 'Which code ends a call at its deadline, and when does it run?',
  },
  {
    id: 'honest-outcome',
    sentence: 'A call returns `refused` only after a refusal, and `unknown` only at its deadline.',
    from: 'A',
    note: `${RPC}#unknown`,
    cites: END_TO_END,
    question:
      'When your client returns `refused` or `unknown`, what does it know, and what does it ' +
      'only assume?',
  },
  {
    id: 'keeps-trying',
    sentence:
      'While a call is pending, its client sends the server a message at least every two seconds.',
    from: 'A3',
    judgesSpeed: true,
    isEfficiencyRule: true,
    note: `${RPC}#timeouts`,
    question:
      'How long can your client wait between two requests? What if the very first request is lost?',
  },
  {
    id: 'backs-off',
    sentence: 'While a call goes unanswered, its client waits longer and longer between retries.',
    from: 'A4',
    judgesSpeed: true,
    onRequest: true,
    note: `${RPC}#backoff`,
    cites: 'Karn & Partridge, Improving Round-Trip Time Estimates (1987); RFC 6298 §5.5',
    question: 'How long is the first pause, and how does it change after 5, 50 or 1,000 retries?',
  },
  {
    id: 'adds-jitter',
    needsWholeRun: true,
    sentence: 'Clients that start together do not keep retrying at the same time.',
    from: 'A4',
    judgesSpeed: true,
    onRequest: true,
    note: `${RPC}#backoff`,
    cites: 'Brooker, Exponential Backoff and Jitter (2015)',
    question:
      'Twenty clients lose contact with a server in the same millisecond. When does each ' +
      'client send its fifth request?',
  },
  {
    id: 'quiet-after-end',
    sentence: 'A client sends no more requests for a call that has ended.',
    from: 'A',
    isEfficiencyRule: true,
    note: `${RPC}#every-call-ends`,
    question:
      'What marks a call as ended, and does your client check that right before each request?',
  },
  {
    id: 'one-call-one-id',
    sentence: 'A client uses the same ID in every request for a call, even after a restart.',
    from: 'B1',
    note: `${ONCE}#name-the-call`,
    cites: BIRRELL,
    question: 'How can a server distinguish a repeated request from a new call?',
  },
  {
    id: 'one-id-one-call',
    sentence: 'A client never uses the same ID for two calls, even after a restart.',
    from: 'B1',
    note: `${ONCE}#name-the-call`,
    question:
      'Where do your request IDs come from? Could two clients, or one client before and after a ' +
      'restart, choose the same ID?',
    withoutCrash: {
      question:
        'Where do your request IDs come from? Can one client reuse an ID, or two clients ' +
        'choose the same ID?',
    },
  },
  {
    id: 'at-most-once',
    sentence: 'A server executes each call at most once.',
    from: 'B2',
    note: `${ONCE}#keep-the-answer`,
    cites: BIRRELL,
    question:
      'When a duplicate request arrives, how does your server know that it has already ' +
      'executed the call?',
  },
  {
    id: 'correct-result',
    sentence: 'A reply carries the result of the call that it answers.',
    from: 'B2',
    note: `${ONCE}#keep-the-answer`,
    question: 'Where does the result in this reply come from?',
  },
  {
    id: 'same-result',
    sentence: 'A server sends the same value in all `ok` replies to one call.',
    from: 'B2',
    note: `${ONCE}#keep-the-answer`,
    cites: HELLAND,
    question:
      'When a request arrives for the second time, what does your server remember about the ' +
      'call? Is that enough to repeat the reply?',
  },
  {
    id: 'saves-before-replying',
    sentence: 'A server saves a call in its ledger before it replies `ok`.',
    from: 'A',
    note: `${ONCE}#one-save`,
    cites: GRAY,
    question:
      'If your server crashed right after this reply, what would it know about the call after' +
      ' the restart?',
    withoutCrash: {
      question:
        'Which line saves the ledger, and does it run before the reply is sent? Does the ' +
        'saved ledger have an entry for every call?',
    },
  },
  {
    id: 'books-only-grow',
    sentence: 'A server never removes or changes an entry in its ledger.',
    from: 'B',
    note: `${ONCE}#in-progress`,
    question: 'Which copy of the ledger did this save start from, and was that copy still current?',
  },
  {
    id: 'nothing-invented',
    sentence:
      "A server's ledger contains only calls that clients made, with their original arguments.",
    from: 'A',
    note: `${RPC}#timeouts`,
    question:
      'Trace this call from the application to the ledger. Do its server, method and ' +
      'arguments stay the same at every step?',
  },
  {
    id: 'results-match-ledger',
    sentence: "A call's result reflects every call that returned `ok` before it began.",
    from: 'B2',
    needsFinalCheck: true,
    note: `${ONCE}#in-progress`,
    question: 'Which copy of the ledger did this call run on? Is anything missing from that copy?',
  },
  {
    id: 'refused-is-final',
    sentence: 'A server never executes a call that it refused.',
    from: 'A',
    note: `${RPC}#unknown`,
    question:
      'What does the reply `refused` promise to the client? Which part of your server could ' +
      'break that promise?',
  },
  {
    id: 'answers-eventually',
    sentence:
      'In a calm period, a call ends within four seconds if its client and its server are up.',
    from: 'A',
    judgesSpeed: true,
    note: `${RPC}#timeouts`,
    question:
      "Trace the call's last request and its reply. How far do they get, and what is each " +
      'side waiting for?',
  },
  {
    id: 'money-is-conserved',
    sentence: 'The sum of all balances always equals the sum of all deposits.',
    from: 'A',
    note: `${ONCE}#put-with-an-id`,
    cites: GRAY,
    question: 'Which balances does this save change, and by how much?',
  },
  {
    id: 'bounds-server-memory',
    sentence: "A server's memory does not grow with the number of finished calls.",
    from: 'C2',
    judgesSpeed: true,
    onRequest: true,
    needsWholeRun: true,
    note: `${ONCE}#forgetting`,
    cites: 'Liskov et al., Efficient At-Most-Once Messages Based on Synchronized Clocks (1991)',
    question:
      'Which stored results will never be requested again, and how can your server tell? ' +
      'Include calls that ended with `unknown`.',
  },
  {
    id: 'paid-once',
    sentence: 'A server moves money at most once for each payment ID.',
    from: 'C3',
    note: `${ONCE}#put-with-an-id`,
    cites: HELLAND,
    question:
      'How does your server find out that a payment ID has already been paid, and what does ' +
      'it do then?',
  },
  {
    id: 'put-is-idempotent',
    sentence:
      'A repeated payment returns the first receipt, or a conflict if its details have changed.',
    from: 'C3',
    note: `${ONCE}#put-with-an-id`,
    cites: `${HELLAND}; RFC 9110 §9.2.2`,
    question:
      'A payment can be new, repeated, in conflict or declined. Which case is this, and which' +
      ' branch of your code handles it?',
  },
  {
    id: 'intent-before-request',
    sentence: "A client saves an intent before it sends that intent's first request.",
    from: 'D1',
    note: `${ONCE}#intents`,
    cites: GRAY,
    question:
      'Your client sends the first request of an intent and then crashes. How does it remember ' +
      'the intent after the restart?',
    withoutCrash: {
      question:
        'Does your client call env.disk.save for the intent before it sends the first request?',
    },
  },
  {
    id: 'intent-is-kept',
    sentence: 'If a client accepts an intent, it carries the intent out exactly once.',
    from: 'D2',
    note: `${ONCE}#intents`,
    question:
      'Which code runs an intent to completion, including after a restart? What can stop it?',
    withoutCrash: {
      question:
        'Which task retries an intent until it has an outcome? What can end that ' +
        'task, or keep the server from answering it?',
    },
  },
  {
    id: 'outcome-is-kept',
    sentence: 'A client reports the same outcome for an intent after every restart.',
    from: 'D3',
    note: `${ONCE}#intents`,
    cites: END_TO_END,
    question:
      'Your client reports the outcome of an intent. Where is that outcome stored, and does it ' +
      'survive a crash?',
    withoutCrash: {
      question:
        'Where is the outcome of an intent stored? Is it saved before your client reports it, ' +
        'and can anything replace it later?',
    },
  },
  {
    id: 'bounds-client-memory',
    sentence: 'A client frees the storage of intents that the application has forgotten.',
    from: 'D4',
    judgesSpeed: true,
    onRequest: true,
    note: `${ONCE}#forgetting`,
    question: 'What does your client keep on disk after `forget`, and what is it still needed for?',
  },
  {
    id: 'few-messages-and-bytes',
    needsWholeRun: true,
    sentence: 'Clients and servers send no more messages and bytes than the assignment allows.',
    from: 'E3',
    judgesSpeed: true,
    onRequest: true,
    note: `${RPC}#backoff`,
    cites: 'Karn & Partridge, Improving Round-Trip Time Estimates (1987); RFC 6298',
    question:
      'Does your client retry before the reply can arrive? Which other messages, or which ' +
      'fields in them, could you do without?',
  },
] as const satisfies readonly Rule[];

export const ruleTexts: readonly Rule[] = table;

/** The context for a group of rules. Reporting a rule that isn't listed is a compile error. */
export type RuleContext<Reported extends readonly (typeof table)[number]['id'][]> = MonitorContext<
  Reported[number]
>;
