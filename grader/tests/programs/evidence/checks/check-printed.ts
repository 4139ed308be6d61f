/** Checks a report as it was printed, after its lines were chosen, cut and wrapped. */
import type { Millis, Proof } from '#harness';
import type { RunLog } from '../log/run-logger.ts';
import type { PrintedEvent, PrintedRow } from '../read-printed.ts';
import { checkCall, isTrue, listEffectSources } from './check-call.ts';
import { formatPlace, isAmong } from './check-places.ts';
import type { Claim } from './claim.ts';

export const isSameTime = (a: Millis, b: Millis): boolean => Math.abs(a - b) < 0.0006;

/**
 * All the calls below a heading must be from one event of the node that it names. If the proof
 * cites effects of that event, they must be behind one of those.
 */
export function checkPrintedEvent(
  { at, heading, calls }: PrintedEvent,
  proof: readonly Proof[],
  log: RunLog,
): Claim[] {
  const words = heading.split(/[\s(),:]+/);
  const cited = proof.flatMap(({ event = '' }) => log.effects.get(event) ?? []);
  const readings = log.turns
    .filter((turn) => isSameTime(turn.at, at) && words.includes(turn.node))
    .flatMap(({ steps }) => {
      const sources = listEffectSources(cited.filter(({ turnSteps }) => turnSteps === steps));
      // An exception's report also quotes the whole event that wrote a field.
      const isOfEffect = sources.length > 0 && !heading.includes('Code that wrote');
      return isOfEffect ? sources : [{ own: steps, all: steps }];
    })
    .map((source) => calls.flatMap((call) => checkCall(call, [source], log)));
  const claims = readings.find(isTrue) ?? readings.at(-1);
  return [
    { kind: 'heading', text: heading, fault: !claims && 'no code ran' },
    ...(claims ?? []),
  ].map((claim) => ({ ...claim, kind: `printed ${claim.kind}` }));
}

export function checkPrintedRow(row: PrintedRow, { turns, effects }: RunLog): Claim {
  const { at, node, verb } = row;
  const isThen = (when: { at: Millis; node: string }): boolean =>
    when.node === node && isSameTime(when.at, at);
  const causes = [...effects.values()]
    .flat()
    .filter(isThen)
    .flatMap((effect) => effect.causes);
  const entries = turns
    .filter(isThen)
    .flatMap(({ steps }) => steps.filter(({ frame }) => frame.func))
    .some(({ part }) => part.file === row.file && Math.abs(part.line - row.line) <= 1);
  const isRight =
    (verb !== 'handled' && isAmong(row, causes)) || ((verb ?? 'handled') === 'handled' && entries);
  const text = `${at} ${node} ${verb ?? ''} at ${formatPlace(row)}`;
  return { kind: 'printed place', text, fault: !isRight && 'wrong line' };
}
