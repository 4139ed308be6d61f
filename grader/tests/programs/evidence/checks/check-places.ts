/** Checks the lines that are named for an event: where it was sent, saved or thrown. */
import path from 'node:path';
import { listEffects } from '../../../../engine/parent/evidence/turn-listing.ts';
import type { CodeLocation, Recording, Turn } from '../../../../engine/protocol/recording.ts';
import { coversLine, isFunction, type Part } from '../log/parts.ts';
import type { RunLog } from '../log/run-logger.ts';
import type { Claim } from './claim.ts';

/** A file's name, without its folder, and a line. */
export type Place = { readonly file: string; readonly line: number };

export const toPlace = ({ functions }: Recording, { funcIndex, line }: CodeLocation): Place => ({
  file: path.basename(functions[funcIndex]?.file ?? ''),
  line,
});

export const formatPlace = ({ file, line }: Place): string => `${file}:${line}`;

export const isAmong = ({ file, line }: Place, parts: readonly Part[]): boolean =>
  parts.some((part) => part.file === file && coversLine(part, line));

/** A call that fails to destructure an argument throws before the log can see it begin. */
export function isParameterPattern(place: Place, { parts }: RunLog): boolean {
  const parameters = parts.filter(isFunction).flatMap(({ children }) => children.slice(0, -1));
  return isAmong(
    place,
    parameters.filter(({ node }) => node.type.endsWith('Pattern')),
  );
}

export const isCauseOf = (place: Place, event: string, { effects }: RunLog): boolean =>
  effects.get(event)?.some(({ causes }) => isAmong(place, causes)) ?? false;

export function checkPlaces(recording: Recording, turn: Turn, log: RunLog): Claim[] {
  return listEffects(turn).flatMap(({ event, verb, stack }) =>
    stack.flatMap((location, depth): Claim | [] => {
      const place = toPlace(recording, location);
      const callers = log.effects.get(event)?.flatMap((origin) => origin.callers) ?? [];
      const isRight = depth === 0 ? isCauseOf(place, event, log) : isAmong(place, callers);
      const isUnseen = verb === 'thrown' && !isRight && isParameterPattern(place, log);
      if (isUnseen) return [];
      const text = `${verb} at ${formatPlace(place)}, in ${event}`;
      return { kind: depth === 0 ? 'place' : 'caller', text, fault: !isRight && 'wrong line' };
    }),
  );
}
