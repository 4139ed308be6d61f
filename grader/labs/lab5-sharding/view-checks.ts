import { view as kvView } from '../lab4-kv/view.ts';

/**
 * Lab 4 rules that don't apply to the sharded store. Lab 5 has its own `keeps-recent-sessions`,
 * which checks replies instead of snapshots.
 */
const WITHOUT = new Set([
  'log-stays-short',
  'snapshot-is-small',
  'keeps-recent-sessions',
  'opens-new-session',
  'tells-what-was-there',
  'one-name-per-clerk',
  'answers-for-its-entry',
]);

const STORE_CHECKS = Object.fromEntries(
  Object.entries(kvView.checks ?? {}).map(([subject, rules]) => [
    subject,
    rules.filter((rule) => !WITHOUT.has(rule)),
  ]),
);

const STEP = ['wire-format', 'moves-by-the-map'];
const PLAN = ['shards-have-owners', 'balanced', 'few-moves', 'only-the-change'];

/**
 * The rules checked at each kind of event. Some rules aren't listed, such as those that only watch
 * a deadline. The viewer assumes that an unlisted rule checks every event.
 */
export const CHECKS = {
  ...STORE_CHECKS,
  FreezeShard: STEP,
  InstallShard: [...STEP, 'installs-what-was-frozen'],
  DeleteShard: [...STEP, 'installed-before-deleted'],
  'FreezeShard reply': ['wire-format', 'handed-over-until-installed', 'old-steps-do-nothing'],
  'ClientRequest reply': [
    ...(STORE_CHECKS['ClientRequest reply'] ?? []),
    'serves-its-shards',
    'keeps-sessions',
  ],
  apply: [...(STORE_CHECKS['apply'] ?? []), ...PLAN, 'written-once'],
  durable: [...(STORE_CHECKS['durable'] ?? []), 'keeps-nothing'],
  return: [...(STORE_CHECKS['return'] ?? []), ...PLAN, 'changes-count', 'refused-is-final'],
};
