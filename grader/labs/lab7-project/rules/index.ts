/** Lab 7's rules and the monitors that check them. */
import type { RuleBook } from '../../../kit/monitor.ts';
import { ANSWER_RULES, AnswerRules } from './answer-rules.ts';
import { ProgressRule } from './progress-rule.ts';
import { ruleTexts } from './rule-texts.ts';

export const lab7Rules: RuleBook = {
  rules: ruleTexts,
  monitors: [
    { rules: ANSWER_RULES, create: (context) => new AnswerRules(context) },
    { rules: ['majority-answers'], create: (context) => new ProgressRule(context) },
  ],
};
