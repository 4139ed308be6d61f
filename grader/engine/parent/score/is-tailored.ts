import { hasScriptedMessages } from '../../protocol/shrinking.ts';
import type { SavedFailure } from './saved-failure.ts';

/**
 * Whether a run only suits the program that it was recorded with. A scenario builds its forged and
 * altered messages from that program's, and a rule about a whole run depends on all of its traffic.
 */
export const isTailored = ({ isWholeRun = false, script }: SavedFailure): boolean =>
  isWholeRun || hasScriptedMessages(script);
