import type { Rule } from '../kit/monitor.ts';
import { describeWhereChecked } from '../engine/parent/explain/describe-rule.ts';
import { loadKit } from '../labs/run-scenario.ts';
import { LABS, type Lab } from '../labs/index.ts';
import type { SitePage } from './course.ts';
import { html, type Html } from './html.ts';
import { findHeadingToken } from '../publish/markdown.ts';
import type { PageBody } from './page-layout.ts';

/** Renders a link to a rule's note section, such as `05-exactly-once#keep-the-answer`. */
function renderNoteLink(note: string, pages: readonly SitePage[]): Html {
  const [name, anchor] = note.split('#');
  const page = pages.find(({ file }) => file === `${name}.html`);
  const heading = page?.text && findHeadingToken(page.text, anchor ?? '');
  const place = heading && page?.text?.headings.get(heading)?.text;
  const words = [page?.title ?? note, ...(place === undefined ? [] : [place])].join(', ');
  // Use plain text if the note is missing. A handout may omit the notes for earlier labs.
  if (!page) return html`${words}`;
  return html`<a href="${name}.html${anchor === undefined ? '' : `#${anchor}`}">${words}</a>`;
}

const renderRule = (rule: Rule, lab: Lab, pages: readonly SitePage[]): Html => html`
  <section class="rule">
    <h3 id="${rule.id}">${rule.id}</h3>
    <p class="sentence">${rule.sentence}</p>
    ${rule.question === undefined ? undefined : html`<p><b>Ask yourself:</b> ${rule.question}</p>`}
    <dl>
      ${
        rule.note === ''
          ? undefined
          : html`<dt>Read</dt>
              <dd>${renderNoteLink(rule.note, pages)}</dd>`
      }
      ${
        rule.cites === undefined
          ? undefined
          : html`<dt>Source</dt>
              <dd>${rule.cites}</dd>`
      }
      <dt>Checked</dt>
      <dd>${describeWhereChecked(rule, lab)}</dd>
    </dl>
  </section>
`;

/** Renders a lab's rules like `npm run explain`, grouped by the part that first checks them. */
export async function renderRules(lab: Lab, pages: readonly SitePage[]): Promise<PageBody> {
  const { rules } = (await loadKit(lab.id)).rules;
  const own = rules.filter((rule) => rule.lab === undefined);
  const parts = lab.parts
    .map(({ id, title }) => ({
      anchor: `part-${id.toLowerCase()}`,
      text: `From part ${id} on: ${title}`,
      rules: own.filter(({ from }) => from.startsWith(id)),
    }))
    .filter((part) => part.rules.length > 0);
  // Skip dependencies that the handout omits, since those always use the reference solution.
  const lower = [...new Set(rules.flatMap((rule) => rule.lab ?? []))].filter((id) =>
    pages.some((page) => page.lab?.id === id),
  );
  const content = html`<h1>Lab ${lab.id.slice(3)} rules</h1>
    <p>
      A rule is an invariant that every correct program maintains, no matter which faults occur. If
      your program breaks a rule, the grader’s report tells you which one.
      <code>npm run explain ${parts[0]?.rules[0]?.id}</code> prints a rule in the terminal.
    </p>
    ${lower.map(
      (id) =>
        html`<p>
          When this lab runs on your own code for ${id},
          <a href="${id}-rules.html">that lab’s rules</a> also apply.
        </p> `,
    )}${parts.map(
      ({ anchor, text, rules: some }) =>
        html`<h2 id="${anchor}">${text}</h2>
          ${some.map((rule) => renderRule(rule, lab, pages))}`,
    )}`;
  return { content, headings: parts };
}

/** Renders every rule that a report in the editor can mention, including inherited rules. */
export async function renderAllRules(lab: Lab, pages: readonly SitePage[]): Promise<Html> {
  const { rules } = (await loadKit(lab.id)).rules;
  const placeOf = (rule: Rule): string => `${rule.lab ?? ''}${rule.from}`;
  const sorted = rules.toSorted((a, b) => +(placeOf(a) > placeOf(b)) - +(placeOf(a) < placeOf(b)));
  return html`${sorted.map((rule) => renderRule(rule, lab, pages))}`;
}

/** Returns a rule's URL. Inherited rules have a prefix (`raft/one-vote`) that the anchor omits. */
export const findRuleUrl = ({ id, lab: lower }: Rule, lab: Lab): string =>
  lower === undefined
    ? `${lab.id}-rules.html#${id}`
    : `${lower}-rules.html#${id.replace(/.*\//, '')}`;

/** Returns the URLs of all rules, keyed by lab and rule ID, such as `lab3 one-vote`. */
export async function findRuleUrls(): Promise<ReadonlyMap<string, string>> {
  const places = LABS.map(async (lab) =>
    (await loadKit(lab.id)).rules.rules.map(
      (rule) => [`${lab.id} ${rule.id}`, findRuleUrl(rule, lab)] as const,
    ),
  );
  return new Map((await Promise.all(places)).flat());
}
