import { NO_THROW, type Rule } from '../../kit/monitor.ts';
import type { Lab } from '../../labs/index.ts';
import type { MarkdownPages } from './links.ts';
import type { Problem } from '../problem.ts';
import { findNoteProblems } from './scenarios.ts';

/** The parts of a lab's rules and monitors that this check needs. */
export type RuleIndex = {
  readonly rules: readonly Pick<
    Rule,
    'id' | 'lab' | 'sentence' | 'from' | 'note' | 'question' | 'withoutCrash'
  >[];
  readonly monitors: readonly { readonly rules: readonly string[] }[];
};

export type LoadRules = (lab: Lab) => Promise<RuleIndex>;

const CRASH = /crash|restart/i;
/**
 * Rules that can be violated only after a restart. Their `question` text may mention a crash
 * without providing a `withoutCrash` alternative.
 */
const NEED_A_CRASH = ['keeps-completed-work'];

/** Lists the rule IDs in an assignment's "The rules" section, following links to earlier labs. */
function listStatedRules(pages: MarkdownPages, file: string): string[] {
  const { tokens = [], headings } = pages.get(file) ?? {};
  const start = tokens.findIndex((one) => headings?.get(one)?.anchor === 'the-rules');
  const rest = start < 0 ? [] : tokens.slice(start + 1);
  const end = rest.findIndex(({ type, tag }) => type === 'heading_open' && tag === 'h2');
  return (end < 0 ? rest : rest.slice(0, end)).flatMap(({ children }, i) =>
    (children ?? []).flatMap((one) => {
      if (one.type === 'code_inline') return rest[i - 1]?.type === 'td_open' ? [one.content] : [];
      const [, lab] = /^\.\.\/(.+)#the-rules$/.exec(String(one.attrGet('href'))) ?? [];
      return lab && `labs/${lab}` < file ? listStatedRules(pages, `labs/${lab}`) : [];
    }),
  );
}

/** Checks that each rule is well formed, documented for students, and reported by a monitor. */
export async function checkRules(
  pages: MarkdownPages,
  labs: readonly Lab[],
  load: LoadRules,
): Promise<Problem[]> {
  const problems = labs.map(async (lab) => {
    const { rules, monitors } = await load(lab);
    const file = `grader/labs/${lab.folder}/rules`;
    const reported = new Set([NO_THROW, ...monitors.flatMap((monitor) => monitor.rules)]);
    const steps = new Set(lab.parts.flatMap(({ id, steps: all }) => [id, ...all.map((s) => s.id)]));
    const assignment = `labs/${lab.folder}/README.md`;
    const stated = listStatedRules(pages, assignment);
    return rules.flatMap((rule, index) => {
      const { id, sentence, from, note, question = '', withoutCrash } = rule;
      const texts = [note, withoutCrash?.note ?? []]
        .flat()
        .flatMap((one) => findNoteProblems(one, pages));
      if (CRASH.test(withoutCrash?.question ?? question) && !NEED_A_CRASH.includes(id))
        texts.push('asks about a crash even if the proof has none. Give it `withoutCrash`.');
      if (!/^\p{Lu}|^`/u.test(sentence) || !sentence.endsWith('.'))
        texts.push(`says "${sentence}". A rule is a sentence, from a capital to a full stop.`);
      if (rules.findIndex((one) => one.id === id) < index)
        texts.push('has the id of another rule.');
      if (!steps.has(from)) texts.push(`holds from ${from}, which is no part or step of the lab.`);
      if (!reported.has(id))
        texts.push('is reported by no code. Write it, and list the id in RULES of its group.');
      if (rule.lab === undefined && !stated.includes(id))
        texts.push(`is not in the table under "The rules" in ${assignment}.`);
      return texts.map((text) => ({ file, text: `rule ${id} ${text}` }));
    });
  });
  return (await Promise.all(problems)).flat();
}
