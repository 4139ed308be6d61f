/** Renders the failures on a lab's card of the served front page. */
import type { StepStatus } from '../engine/parent/score/lab-status.ts';
import { loadKit } from '../labs/run-scenario.ts';
import { readLastReport } from '../practice/saved/grade-reports.ts';
import { listStepFailures, type StepFailure } from '../practice/saved/step-failures.ts';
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

function renderReport({ scenario, text, proof, replay }: StepFailure): Html {
  const events = proof.map(
    ({ at, node, text: event }) => html`<li>${at} ms, ${node}: ${event}</li>`,
  );
  return html`<p><code>${scenario}</code>: ${text}</p>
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
  const failures = report ? listStepFailures(report) : [];
  const renderFold = ({ id }: StepStatus): Html => {
    const failure = failures.find(({ step }) => step === id);
    const reason = failing?.get(id);
    const rule = rules.find((one) => one.id === reason);
    const link = rule && html`<a href="${findRuleUrl(rule, lab)}">${rule.id}</a>`;
    return html`<details class="failure">
      <summary>Step ${id} failed${rule && html`: <code>${rule.id}</code>`}</summary>
      <div id="${nameReport(lab.id, id)}">
        ${failure && renderReport(failure)} ${link && html`<p>Read the rule ${link}.</p>`}
        <p>For the whole report: <code>npm run grade ${lab.id}${id.toLowerCase()}</code></p>
      </div>
    </details>`;
  };
  return failed.map(renderFold);
}
