/** The folds that offer worked answers. They are empty until page/answer-folds.ts fills them. */
import { NPM_RUN } from '../../course/format-command.ts';
import type { Answer } from '../../programs/answers/answers.ts';
import { formatAnswerCommand, nameAnswer } from '../../programs/answers/find-answer.ts';
import type { Lab } from '../../kit/manifest.ts';
import type { SitePage } from '../course.ts';
import { createRawHtml } from '../edit-tokens.ts';
import { html, type Html } from '../html.ts';
import { measureFoldChange, type Token } from '../../publish/markdown.ts';

export const describeTopic = ({ id, part }: Answer): string =>
  id === part.id ? `part ${id}` : `step ${id}`;

/** Renders a fold whose contents are in `assets/answers/NAME.js`. */
export const renderAnswerFold = (name: string, summary: Html): Html =>
  html`<details data-answer="${name}">
    <summary>${summary}</summary>
    <div>
      <noscript><p>Showing the answer here needs JavaScript.</p></noscript>
    </div>
  </details>`;

export function renderAnswerOffer(lab: Lab, answer: Answer, isInEditor = false): Html {
  const command = html`or run <code>${formatAnswerCommand(lab, answer, NPM_RUN)}</code>`;
  return html`<div class="worked-answer">
    <p>Stuck after the hints? Open the answer, ${isInEditor ? 'and continue from it' : command}.</p>
    ${renderAnswerFold(nameAnswer(lab, answer), html`Show the answer to ${describeTopic(answer)}`)}
  </div>`;
}

/** Offers each step's answer after the fold that holds its hints. */
export function addAnswerOffers(tokens: readonly Token[], { lab, answers }: SitePage): Token[] {
  let depth = 0;
  let step = '';
  return tokens.flatMap((token) => {
    if (depth === 0) step = /<details><summary><b>(\w+)<\/b>/.exec(token.content)?.[1] ?? '';
    depth += measureFoldChange(token);
    const answer = depth === 0 && answers?.find(({ steps }) => steps.includes(step));
    return lab && answer ? [token, createRawHtml(token, renderAnswerOffer(lab, answer))] : token;
  });
}
