/** The API that Lab 1's scenarios import from `#kit/lab1`. */
import { lab1Rules } from '../rules/index.ts';
import type { LabKit } from '../../../kit/lab-kit.ts';
import { createDefineScenario } from '../../../kit/own-test.ts';
import { hasFinalCheck } from '../../../kit/scenario.ts';
import { runFinalCheck } from './final-check.ts';
import { keepCopies } from './setup.ts';
import { findSetup } from './find-setup.ts';
import { findStates } from './find-states.ts';
import { labels } from './labels.ts';
import { createBankBoot } from './boot.ts';
import { createMessageNamer } from './message-names.ts';
import { BankStory } from './bank-story.ts';

export { MAX_OPEN } from '../../../../labs/lab1-rpc/types.ts';
export { varyConditions } from './allowed-conditions.ts';
export { crashWhenBusy } from './crashes.ts';
export { type NodeOptions } from './boot.ts';
export { isLongRun } from './long-runs.ts';
export { recoverWithout } from './setup.ts';
export { BankStory } from './bank-story.ts';
export { startTraffic, type RunningTraffic, type TrafficOptions } from './traffic.ts';
export { drawStrangeMessage, forgeStrangeExtras, JUNK } from './strange-messages.ts';
export { sendStrangeMessages, STRANGE } from './strange-messages.ts';
export { executeOutOfOrder } from './execute-out-of-order.ts';
export { createCallDrawer, drawNames, drawWrite, isOffered, type DrawnCall } from './wide-calls.ts';
export { harassCalls, widenWorkload } from './wide-runs.ts';
export { alterMessage, createKeyring } from './alter-message.ts';
export { drawBadNetwork } from '../../../kit/bad-network.ts';

/** Defines a Lab 1 scenario, whose `run` receives a `BankStory`. */
export const defineScenario = createDefineScenario<BankStory>();

export const kit: LabKit = {
  rules: lab1Rules,
  createStory(world, scenario, program) {
    const story = new BankStory(world, scenario.witnesses, program);
    if (hasFinalCheck(scenario)) keepCopies(story, scenario);
    return story;
  },
  runFinalCheck,
  createBoot: createBankBoot,
  createMessageNamer: createMessageNamer,
  allowsMalformedMessages: true,
  labels,
  findSetup,
  findStates,
};
