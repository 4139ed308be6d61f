import { escapeControlChars } from '../base/escape-control-chars.ts';
import type { GradedScenario } from './score.ts';

/** The salt (a secret mixed into seeds) must not reach students, so reports show a placeholder. */
const HIDDEN_SALT = '--salt …';

/** Adds the `npm run replay` command that reproduces a failed scenario. */
export function addReplayCommand(
  row: GradedScenario,
  programFlags: readonly string[],
  salt: string | undefined,
): GradedScenario {
  const { failure } = row;
  // A `vacuous` scenario (one that missed a coverage condition) has no failing seed, so use seed 1.
  if (!failure?.seed && row.verdict !== 'vacuous') return row;
  const seed = failure?.seed?.number ?? 1;
  const flags = [
    ...(seed === 1 ? [] : [`--seed ${seed}`]),
    ...(salt ? [HIDDEN_SALT] : []),
    ...programFlags,
  ];
  const replay = `npm run replay ${row.id}${flags.length > 0 ? ` -- ${flags.join(' ')}` : ''}`;
  return { ...row, failure: { places: [], ...failure, replay: escapeControlChars(replay) } };
}
