import { html } from '../../../viewer/page/dom.ts';
import type { BoardHost } from './board-host.ts';

const COMMON = [
  'Nothing here is graded.',
  'No message arrives until you deliver it. Next (→) delivers all that are in flight, and Back ' +
    '(←) takes a move back. The scissors cut a link.',
  'Each message has buttons of its own. Hold delays it until you deliver it, and Copy lets it go ' +
    'on but keeps a duplicate for later.',
  'Clocks stand still. Timer runs one node’s clock until that node sends something. Only timers ' +
    'of up to 20 ms fire by themselves.',
];

const SAVES =
  'If a move made a node save, Crash just before repeats that move, but crashes the node before ' +
  'the save.';

const RAFT =
  'If you use leader stickiness or pre-vote, a follower may ignore a candidate until you fire ' +
  'its timer too.';

/** For each lab: a first move, and more about its board. */
const LABS: Readonly<Record<string, readonly [opening: string, ...more: string[]]>> = {
  lab1: [
    'Press Deposit 10 to make a call.',
    'service.begin finishes within a move, so two requests overlap only if one Next delivers both.',
    SAVES,
  ],
  lab3: [
    'Press Timer on a server to start an election.',
    'A follower’s timer starts an election, and a leader’s sends heartbeats. If a candidate only ' +
      'repeats its requests, New term skips to its next election.',
    RAFT,
    SAVES,
    'Roles and terms on the cards are inferred from messages and disks.',
  ],
  lab4: [
    'Make a call to begin.',
    'Raft’s messages and heartbeats pass by themselves, unless you cut their link. To change the ' +
      'leader, fire another server’s timer.',
    RAFT,
    'Roles and terms are inferred from messages and disks. “peek” is what your server returns.',
  ],
};

export const describeOpening = (lab: string): string => LABS[lab]?.[0] ?? '';

/** Points to the lab's questions. Only the course site has a page for them. */
export function createInvitation({ lab, editor }: BoardHost): HTMLElement {
  const number = lab.slice('lab'.length);
  const title = `Lab ${number}’s questions`;
  const questions = editor
    ? html('a', { href: `questions.html#lab-${number}`, target: '_blank' }, title)
    : `${title} in notes/questions.md`;
  const lead = 'Correct code survives every move, so see ';
  return html('p', { class: 'invitation' }, lead, questions, ' for safeguards to remove.');
}

export const createHelp = (lab: string): HTMLElement =>
  html(
    'details',
    { class: 'help' },
    html('summary', {}, 'How to play'),
    ...[...COMMON, ...(LABS[lab]?.slice(1) ?? [])].map((text) => html('p', {}, text)),
  );
