/** Lab 1's rules and the monitor that checks them. */
import type { MonitorFactory, ReportViolation, RuleBook } from '../../../kit/monitor.ts';
import { booksRules } from './books-rules.ts';
import { clientRules } from './client-rules.ts';
import { backoffRules } from './backoff-rules.ts';
import { idRules } from './id-rules.ts';
import { intentRules } from './intent-rules.ts';
import { memoryRules } from './memory-rules.ts';
import { middlemanRules } from './middleman-rules.ts';
import { paymentRules } from './payment-rules.ts';
import { resultRules } from './result-rules.ts';
import { ruleTexts } from './rule-texts.ts';
import { serverRules } from './server-rules.ts';
import { silenceRules } from './silence-rules.ts';
import { RunFacts } from './run-facts.ts';
import { PAGE_ENTRIES } from './wire.ts';

const groups = [
  idRules,
  clientRules,
  silenceRules,
  backoffRules,
  serverRules,
  booksRules,
  resultRules,
  paymentRules,
  intentRules,
  memoryRules,
  middlemanRules,
];

const AMBIGUOUS_SAVE =
  `A possible cause: this server ran more than ${PAGE_ENTRIES} steps in different orders before ` +
  "one save. It must save the order that it ran last, because the ledger doesn't show the order.";

/** A single monitor runs all the rules, so they share state and each event is processed once. */
const lab1Monitor: MonitorFactory = {
  rules: groups.flatMap(({ rules }): readonly string[] => rules),
  create(context) {
    const explain: ReportViolation = (rule, node, text, proof) => {
      const isAmbiguous = facts.servers.get(node)?.writes.isAmbiguous;
      context.report(rule, node, isAmbiguous ? `${text} ${AMBIGUOUS_SAVE}` : text, proof);
    };
    const report = Object.assign(explain, context.report); // Keeps the function's properties.
    const facts = new RunFacts({ ...context, report }, groups);
    return facts;
  },
};

export const lab1Rules: RuleBook = { rules: ruleTexts, monitors: [lab1Monitor] };
