/** Renders the failures on a lab's card of the served front page. */
import type { StepStatus } from '../engine/parent/score/lab-status.ts';
import { loadKit } from '../labs/run-scenario.ts';
import { readLastReport, type GradeReport } from '../practice/saved/grade-reports.ts';
import { html, type Html } from './html.ts';
import type { LabProgress } from '../practice/read-progress.ts';
import { BUILD_FAILED } from './page/step-styles.ts';
import { findRuleUrl } from './rules-page.ts';

export const isFailed = ({ state }: StepStatus): boolean =>
  state === 'failing' || state === 'broken';

/** Returns the ID of a failed step's report. A link to it makes the browser open its fold. */
export const nameReport = (lab: string, step: string): string => `${lab}-${step}-report`;

/** Renders the error that kept the last grade from running anything, if there was one. */
export function renderBuildError({ lab, time }: LabProgress): Html | undefined {
  // A static site's progress has no time, and must show nothing from `.grades/`.
  if (!time) return undefined;
  const [error] = readLastReport(lab)?.errors ?? [];
  if (error === undefined) return undefined;
  return html`<p class="build-error"><b>${BUILD_FAILED}</b> <code>${error}</code></p>`;
}

/** Renders what the last report says about a step's failure, if it ran the step. */
function renderReport(step: string, report: GradeReport | undefined): Html | undefined {
  const row = report?.failures
    ?.flatMap(({ scenario }) => report.scenarios.find(({ id }) => id === scenario) ?? [])
    .find(({ steps }) => steps.includes(step));
  if (!row?.failure) return undefined;
  const { text, proof = [], replay } = row.failure;
  const events = proof.map(
    ({ at, node, text: event }) => html`<li>${at} ms, ${node}: ${event}</li>`,
  );
  return html`<p><code>${row.id}</code>: ${text}</p>
    ${
      events.length > 0
        ? html`<ul>
            ${events}
          </ul>`
        : undefined
    }
    ${replay && html`<p>To see the run: <code>${replay}</code></p>`}`;
}

export async function renderFailureFolds({ lab, status, failing }: LabProgress): Promise<Html[]> {
  const failed = status.steps.filter(isFailed);
  if (failed.length === 0) return [];
  const { rules } = (await loadKit(lab.id)).rules;
  const report = readLastReport(lab);
  const renderFold = ({ id }: StepStatus): Html => {
    const reason = failing?.get(id);
    const rule = rules.find((one) => one.id === reason);
    const link = rule && html`<a href="${findRuleUrl(rule, lab)}">${rule.id}</a>`;
    return html`<details class="failure">
      <summary>Step ${id} failed${rule && html`: <code>${rule.id}</code>`}</summary>
      <div id="${nameReport(lab.id, id)}">
        ${renderReport(id, report)} ${link && html`<p>Read the rule ${link}.</p>`}
        <p>For the whole report: <code>npm run grade ${lab.id}${id.toLowerCase()}</code></p>
      </div>
    </details>`;
  };
  return failed.map(renderFold);
}
