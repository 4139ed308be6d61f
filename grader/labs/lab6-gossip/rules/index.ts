/** Lab 6's rules and the monitors that check them. */
import type { RuleBook } from '../../../kit/monitor.ts';
import { ANSWER_RULES, AnswerRules } from './answer-rules.ts';
import { COST_RULES, CostRules } from './cost-rules.ts';
import { ruleTexts } from './rule-texts.ts';

export const lab6Rules: RuleBook = {
  rules: ruleTexts,
  monitors: [
    { rules: ANSWER_RULES, create: (context) => new AnswerRules(context) },
    { rules: COST_RULES, create: (context) => new CostRules(context) },
  ],
};
