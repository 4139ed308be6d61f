/**
 * Compares what a report says with the replay of its saved failure. It reads the report's wording
 * on purpose, and shares no code with the functions that describe faults.
 */
import { isDeepStrictEqual } from 'node:util';
import { listShownCases, shownRun } from '../../../engine/parent/score/shown-run.ts';
import { faultLines } from '../../../formats/text/fault-lines.ts';
import { createStyle } from '../../../formats/text/terminal-style.ts';

const STYLE = createStyle({ env: {}, tty: false, columns: 100, platform: 'linux' });
/** A report may round a time to a whole number of milliseconds. */
const isSameTime = (a, b) => Math.abs(a - b) < 0.0011 || Math.round(a) === b;
const listTimes = (text) =>
  [...text.replaceAll(/"[^"]*"/g, '').matchAll(/\b(?:at|since) (\d+(?:\.\d+)?) ms/g)].map(
    ([, ms]) => Number(ms),
  );

function checkRows({ proof, at: end }, events) {
  return proof.flatMap((row, i) => {
    const label = `the row "${row.at} ${row.node} ${row.text}"`;
    const [type] = JSON.parse(row.event ?? '[]');
    const own = events.filter(
      (event) => event.at === row.at && (!type || (event.type === type && event.node === row.node)),
    );
    if (row.at > end || (own.length === 0 && (type || row.at !== end)))
      return `${label} has no event`;
    // Two rows may read alike only if they cite two events of one type.
    const twin = proof
      .slice(0, i)
      .find(({ at, node, text }) => at === row.at && node === row.node && text === row.text);
    const areTwoEvents = type && twin?.event?.startsWith(`["${type}"`) && own.length > 1;
    return twin && !areTwoEvents ? `${label} appears twice` : [];
  });
}

function checkTimes({ text, proof, at: end }, events) {
  return [text, ...proof.map((row) => row.text)].flatMap((one) =>
    listTimes(one)
      .filter((ms) => !isSameTime(end, ms) && !events.some(({ at }) => isSameTime(at, ms)))
      .map((ms) => `nothing happens at ${ms} ms: ${one}`),
  );
}

function checkCalm({ text, proof }, events) {
  const down = new Set();
  for (const { type, node } of events)
    if (type === 'crash') down.add(node);
    else if (type === 'start') down.delete(node);
  const claim = [text, ...proof.map((row) => row.text)].find((one) =>
    /no faults?\b(?! affects)|without faults|fault-free/i.test(one),
  );
  return claim && down.size > 0 ? [`${[...down].join()} is down: ${claim}`] : [];
}

const MESSAGE_FAULTS = {
  lost: ({ type }) => type === 'drop',
  held: ({ type }) => type === 'hold',
  quick: ({ type }) => type === 'release',
  altered: ({ type }) => type === 'tamper',
  late: ({ type }) => type === 'send',
  again: ({ type, copy }) => type === 'deliver' && copy > 0,
};

/** A report punctuates a fault's lists of nodes, and a trace doesn't. */
const isFaultOf = ({ text }, fault) => {
  const [plain, said] = [text, fault].map((one) => one.replaceAll(/,| and(?= )/g, ''));
  return said.startsWith(plain);
};

/** A list that leaves out a fault would hide a cause of the failure. */
function checkUnlisted(faults, events) {
  return events
    .filter(({ type, phase }) => type === 'fault' && phase === 'begin')
    .filter((event) => !faults.some(({ fault }) => isFaultOf(event, fault)))
    .map(({ text }) => `the fault "${text}" isn't listed`);
}

/** Matches each fault with an event of its own. */
function checkFaults(faults, events) {
  const unused = new Set(events);
  return faults.flatMap(({ kind, fault }) => {
    if (kind === 'network') return [];
    const [, time, endTime] = /, at ([\d.]+) ms(?: until ([\d.]+) ms)?$/.exec(fault) ?? [];
    const isOnLink = ({ type, from, node, to }) =>
      fault.includes(
        ` from ${type === 'send' ? node : from} to ${type === 'deliver' ? node : to} `,
      );
    const shows = (event) => {
      if (time === undefined) return MESSAGE_FAULTS[kind](event) && isOnLink(event);
      const isStart = event.type === 'fault' && event.phase === 'begin';
      const isFault = isStart ? isFaultOf(event, fault) : event.forged;
      return isFault && isSameTime(event.at, Number(time));
    };
    const event = events.find((one) => shows(one) && (kind === 'late' || unused.has(one)));
    if (kind !== 'late') unused.delete(event);
    if (!event) return `the fault "${fault}" doesn't occur`;
    const end = events
      .slice(events.indexOf(event))
      .find(({ id, text, phase }) => phase === 'end' && id === event.id && text === event.text);
    const isRight = isSameTime(end?.at ?? event.at, Number(endTime ?? time ?? event.at));
    return isRight ? [] : `the fault "${fault}" ends at ${end?.at}`;
  });
}

function checkCases(graded, replayed) {
  const cases = [graded, replayed].flatMap(listShownCases);
  const isShrunk = graded.shrunkRun.runs > 0;
  return isShrunk ? cases.map((name) => `shrinking may have removed the case "${name}"`) : [];
}

/**
 * @param graded the `failure` of a grade, with its shrunk run
 * @param replayed the `failure` of the replay, whose trace has every event
 */
export function findFalseStatements(graded, replayed, labels) {
  const { violation } = shownRun(graded);
  const { tail: events, eventCount } = replayed.trace;
  const [said, repeated] = [graded, replayed].map((one) => faultLines(one, labels, STYLE).join());
  const differences = [
    ...(isDeepStrictEqual(violation, replayed.violation)
      ? []
      : ['the replay has another violation']),
    ...(said === repeated ? [] : [`grade says "${said}", but replay says "${repeated}"`]),
    ...checkCases(graded, replayed),
  ];
  if (events.length < eventCount) return differences;
  const { scriptFaults, faults } = graded.shrunkRun;
  const isSent = ({ node, at }) => events.some((event) => event.node === node && event.at === at);
  return [
    ...differences,
    ...checkRows(violation, events),
    ...checkTimes(violation, events),
    ...checkCalm(violation, events),
    ...checkFaults(scriptFaults.filter(Boolean), events),
    ...checkUnlisted(scriptFaults.filter(Boolean), events),
    ...checkFaults(faults.left, events),
    ...(graded.failedCalls ?? []).flatMap((call) =>
      isSent(call) ? [] : `"${call.text}" isn't sent at ${call.at} ms`,
    ),
  ];
}
