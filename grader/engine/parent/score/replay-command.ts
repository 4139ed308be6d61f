import { commandPrefix, formatCommand, NPM_RUN } from '../../../course/format-command.ts';
import { escapeControlChars } from '../../../util/escape-control-chars.ts';
import type { DependencySource } from '../submission/base-names.ts';
import type { GradedScenario } from './score.ts';
import { deriveSeedKey, type SeedSource } from '../scenarios/salt.ts';

/** The salt (a secret mixed into seeds) must not reach students, so reports show a placeholder. */
const HIDDEN_SALT = '--salt …';

export function formatReplayCommand(
  scenario: string,
  seed: number,
  programFlags: readonly string[],
  { salt, seedKey }: SeedSource,
  prefix: string = commandPrefix,
): string {
  const flags = [
    ...(seed === 1 ? [] : [`--seed ${seed}`]),
    ...(salt ? [HIDDEN_SALT] : []),
    ...(seedKey ? ['--seed-key …'] : []), // Hidden, as it may be an old report's secret salt.
    ...programFlags,
  ];
  return escapeControlChars(formatCommand(`replay ${scenario}`, flags.join(' '), prefix));
}

/** Adds the command that reproduces a failed scenario. */
export function addReplayCommand(
  row: GradedScenario,
  programFlags: readonly string[],
  source: SeedSource,
): GradedScenario {
  const { failure } = row;
  // A `vacuous` scenario (one that missed a coverage condition) has no failing seed, so use seed 1.
  if (!failure?.seed && row.verdict !== 'vacuous') return row;
  const replay = formatReplayCommand(row.id, failure?.seed?.number ?? 1, programFlags, source);
  return { ...row, failure: { places: [], ...failure, replay } };
}

/**
 * Adds the command with which a student reproduces a salted failure, without knowing the salt.
 * @param base selects the reference solutions that the run used for earlier labs
 */
export function addHomeReplay(
  row: GradedScenario,
  salt: string,
  base: DependencySource | undefined,
): GradedScenario {
  const { id, verdict, failure } = row;
  if (failure?.replay === undefined || verdict === 'not-started') return row;
  const seed = failure.seed?.number ?? 1;
  const flags = `--seed ${seed} --seed-key ${deriveSeedKey(salt, id, seed)}`;
  const homeReplay = formatCommand(
    `replay ${id}`,
    base ? `${flags} --base ${base}` : flags,
    NPM_RUN,
  );
  return { ...row, failure: { ...failure, homeReplay } };
}
