import { formatCommand } from '../../course/format-command.ts';
import type { TerminalStyle } from './terminal-style.ts';

export type GradingStyle = Pick<TerminalStyle, 'commandPrefix' | 'hasStepKeys'>;

/** Says how to get to a lab, a part or a step, such as `lab3b2`: by a command, or else by keys. */
export const adviseGrading = (target: string, style: GradingStyle): string =>
  style.hasStepKeys
    ? `press l, and type ${target}`
    : formatCommand(`grade ${target}`, '', style.commandPrefix);
