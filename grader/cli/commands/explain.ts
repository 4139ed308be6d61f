import { formatCommand } from '../../course/format-command.ts';
import { readSingleName } from '../args/args.ts';
import { resolveAssignment } from '../args/assignment.ts';
import { UsageError } from '../../util/usage-error.ts';
import { describeWhereChecked } from '../../engine/parent/explain/describe-rule.ts';
import { readNewestReport } from '../../practice/saved/grade-reports.ts';
import { findLatestViolation } from '../../practice/saved/latest-violation.ts';
import { loadKit } from '../../labs/run-scenario.ts';
import type { Rule } from '../../kit/monitor.ts';
import { LABS, type Lab } from '../../labs/index.ts';
import { didYouMean } from '../args/did-you-mean.ts';
import { VERDICT_EXPLANATIONS } from '../../formats/text/verdict-explanations.ts';
import { detectStyle, wrapText, type TerminalStyle } from '../../formats/text/terminal-style.ts';
import { createPrinter } from '../terminal/printer.ts';
import type { CommandLine } from '../declarations/index.ts';

const LABEL_WIDTH = 13;

/** Formats a rule's description, its source, and further reading. */
function ruleLines(rule: Rule, lab: Lab, style: TerminalStyle): string[] {
  const prose = (text: string): string[] => wrapText(text, style.width, '  ');
  const field = (label: string, text: string): string[] =>
    wrapText(text, style.width - LABEL_WIDTH).map(
      (line, i) => (i === 0 ? `  ${label}:` : '').padEnd(LABEL_WIDTH) + line,
    );
  return [
    style.bold(rule.id),
    ...prose(rule.sentence),
    '',
    ...(rule.question ? [...prose(`Ask yourself: ${rule.question}`), ''] : []),
    ...(rule.cites ? field('source', rule.cites) : []),
    ...(rule.note ? field('read', `notes/${rule.note.replace(/(#|$)/, '.md$1')}`) : []),
    ...(rule.lab === undefined ? [] : field('lab', rule.lab)),
    ...field('checked', describeWhereChecked(rule, lab)),
  ];
}

type LabRule = { readonly lab: Lab; readonly rule: Rule };

function listLines(rules: readonly LabRule[], style: TerminalStyle): string[] {
  const wide = Math.max(...rules.map(({ rule }) => rule.id.length)) + 2;
  return rules.flatMap(({ rule: { id, sentence } }) => {
    const [first = '', ...rest] = wrapText(sentence, style.width - wide - 2);
    return [
      `  ${style.bold(id.padEnd(wide))}${first}`,
      ...rest.map((line) => ' '.repeat(wide + 2) + line),
    ];
  });
}

/**
 * `npm run explain [LAB] [RULE]` describes a rule.
 * - If several labs define RULE, LAB defaults to the most recently graded lab.
 * - With only LAB, it lists that lab's rules.
 * - With no arguments, it explains the latest violation, or lists the rules if none was violated.
 */
export async function explainCommand({ words }: CommandLine<'explain'>): Promise<number> {
  const style = detectStyle();
  const print = createPrinter(style);
  const named = LABS.find(({ id }) => id === words[0]);
  const graded = readNewestReport(LABS)?.lab;
  const current = named ?? LABS.find(({ id }) => id === graded);
  const labs = named ? [named] : LABS.toSorted((a, b) => +(b === current) - +(a === current));
  const known = (await Promise.all(labs.map(loadRules))).flat();
  const ids = [...known.map(({ rule }) => rule.id), ...Object.keys(VERDICT_EXPLANATIONS)];
  const renamed = new Map(labs.toReversed().flatMap((lab) => Object.entries(lab.renamedRules)));
  const names = [...ids, ...renamed.keys()];
  const typed = readSingleName('explain', named ? words.slice(1) : words, names);
  const last = typed === undefined && !named && current ? findLatestViolation(LABS) : undefined;
  if (last) print(`When ${current?.id} was last graded, ${last.scenario} broke this rule:`, '');
  const word = last?.rule ?? (typed && (renamed.get(typed) ?? typed));
  if (word === undefined) {
    print(...listLines(current ? known.filter(({ lab }) => lab === current) : known, style));
    return 0;
  }
  if (typed && word !== typed) print(`The rule ${typed} is now called ${word}.`, '');
  print(...explanationLines(word, known, ids, style));
  return 0;
}

async function loadRules(lab: Lab): Promise<LabRule[]> {
  const { suite } = await resolveAssignment({ lab }, {});
  return (suite?.kit ?? (await loadKit(lab.id))).rules.rules.map((rule) => ({ lab, rule }));
}

/** Explains a rule or a verdict. @throws UsageError if the name is unknown */
function explanationLines(
  word: string,
  known: readonly LabRule[],
  ids: readonly string[],
  style: TerminalStyle,
): string[] {
  const found = known.find(({ rule }) => rule.id === word);
  if (found) return ruleLines(found.rule, found.lab, style);
  const verdict = Object.hasOwn(VERDICT_EXPLANATIONS, word)
    ? VERDICT_EXPLANATIONS[word]
    : undefined;
  if (verdict !== undefined) return [style.bold(word), ...wrapText(verdict, style.width, '  ')];
  throw new UsageError(
    `There is no rule "${word}".${didYouMean(word, ids)} To list a lab's rules, run: ` +
      formatCommand('explain lab1'),
  );
}
