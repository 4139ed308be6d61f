/** The API for Lab 4's scenarios, imported as `#kit/lab4`. */
import { RAFT_REFUSALS } from '#kit/lab3';
import { findMissingField } from '../rules/wire/wire-rules.ts';
import { countServers } from '../../../kit/count-servers.ts';
import type { LabKit } from '../../../kit/lab-kit.ts';
import { createDefineScenario } from '../../../kit/own-test.ts';
import { hasFinalCheck } from '../../../kit/scenario.ts';
import { lab4Rules } from '../rules/index.ts';
import { createKvBoot } from './boot.ts';
import { KvStory } from './kv-story.ts';
import { findStates, lowerLayer } from './find-states.ts';
import { createMessageNamer, labels } from './labels.ts';
import { runFinalCheck } from './final-check.ts';
import { keepLateRequests } from './setup.ts';

export { findMissingField as findMissingKvField };
export { clerkRules } from '../rules/progress/clerk-rules.ts';
export { commitRules } from '../rules/log/commit-rules.ts';
export { HISTORY_RULES } from '../rules/history/explain-violation.ts';
export { createKvMonitor, LOG_SPAN } from '../rules/facts/run-facts.ts';
export { historyRules } from '../rules/history/history-rules.ts';
export { raftRulesMonitor, raftRuleTexts } from '../rules/log/raft-rules.ts';
export { isValue, kvResultForms } from '../rules/wire/result-forms.ts';
export { ruleTexts as kvRuleTexts } from '../rules/rule-texts.ts';
export { RegistrationRetries } from '../rules/sessions/registration-retries.ts';
export { sessionRules } from '../rules/sessions/session-rules.ts';
export { wireMonitor } from '../rules/wire/wire-rules.ts';
export { createRaftWatcher } from './boot.ts';
export {
  RECOVERY_RULES,
  watchRecovery,
  type FindOwners,
} from '../rules/progress/recovery-rules.ts';
export { CatchUpRule } from '../rules/progress/catch-up-rule.ts';
export { askUntilAnswered, endFaults, putUntilAnswered, requireCatchUp } from './check-store.ts';
export { deliverLateRequests, keepLateRequests, varyClusterSize, varyRecovery } from './setup.ts';
export { crashMinority, restartRunning, varyLatency } from './edges.ts';
export { StoreClient } from './crash-test-client.ts';
export { createClientView } from './client-view.ts';
export {
  findRequestInQuestion,
  findStates as findKvStates,
  lowerLayer as raftLayer,
} from './find-states.ts';
export {
  createMessageNamer as createKvMessageNamer,
  formatCommand,
  formatKey,
  formatOperation,
  formatValue,
  labels as kvLabels,
  renameCommands,
} from './labels.ts';
export { KvStory, type StoryCall } from './kv-story.ts';
export {
  ensureSnapshot,
  handOver,
  isSnapshotSettled,
  restartFromSnapshot,
  runRounds,
  watchAnswers,
} from './pacing.ts';
export { isolateLeaders, runClerks, runTraffic, type Traffic } from './traffic.ts';
export { Turns } from './turns.ts';
export { useSessionsAlone } from './use-sessions-alone.ts';
export {
  copyStoreMessages,
  restartAfterSnapshots,
  standStill,
  strikeStore,
  watchCopies,
  writeUntilSnapshot,
} from './wide-faults.ts';
export {
  CROWD,
  createLongestValue,
  createSplitPuts,
  drawStoreKeys,
  OperationDice,
  pickOperation,
  runWideClerks,
  sendCrowd,
  unlessCrashed,
  varyOperation,
} from './wide-traffic.ts';
export {
  matchClientReplies,
  matchClientRequests,
  operationsIn,
  parseClientReply,
  parseClientRequest,
  requestsIn,
  valueAfter,
  isRaftMessage,
} from './wire.ts';

/** Defines a scenario whose `run` function receives a `KvStory`. */
export const defineScenario = createDefineScenario<KvStory>();

export const kit: LabKit = {
  rules: lab4Rules,
  createStory(world, scenario, program) {
    const story = new KvStory(world, scenario.witnesses, program);
    const [step] = scenario.steps;
    // Step C1's snapshots need not include the sessions yet.
    if (hasFinalCheck(scenario) && step >= 'B3' && step !== 'C1') keepLateRequests(story);
    return story;
  },
  runFinalCheck,
  createBoot: createKvBoot,
  createMessageNamer,
  // A spread would keep the whole kit in the bundles that need only its labels.
  routineRefusals: /* @__PURE__ */ [RAFT_REFUSALS, 'not-leader'].flat(),
  findMissingField,
  labels,
  findStates,
  describeCluster: countServers,
  lowerLayer,
};
