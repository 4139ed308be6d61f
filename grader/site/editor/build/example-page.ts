/** Renders the worked example's static HTML. The scripts in `example/` make it interactive. */
import type { SitePage } from '../../course.ts';
import { html } from '../../html.ts';
import type { PageBody } from '../../page-layout.ts';
import { findLabPage, findStepUrl } from '../../step-url.ts';

/** Takes the buggy client from the assignment, since the student may have fixed the source file. */
const findClient = (pages: readonly SitePage[]): string | undefined =>
  findLabPage(pages, 'lab1', 'assignment')?.text?.fences.find(({ info }) =>
    info.endsWith('worked-example.ts#hasty'),
  )?.content;

const HINTS = html`<details>
  <summary>Hint</summary>
  <p>
    Every receiver sees every message. The bank copies each request’s ID into its reply, as
    <code>message.id</code>.
  </p>
  <details>
    <summary>The fix</summary>
    <p>Add <code>&amp;&amp; message.id === id</code> after <code>'reply'</code> on line 8.</p>
  </details>
</details>`;

export const renderExample = (pages: readonly SitePage[]): PageBody => ({
  headings: [],
  content: html`<h1>Whose reply is it?</h1>
    <p class="task">
      This client makes two calls to a bank. The first reply is late, so the arrows cross, and the
      deposit returns bob’s balance. <b>Fix line 8</b> so that each call accepts only the reply with
      a matching <code>id</code>. Then press Run.
    </p>
    <p id="loading">The example is loading. It needs JavaScript.</p>
    <div class="bench">
      <div>
        <div class="card">
          <div id="code">
            <pre><code>${findClient(pages)}</code></pre>
          </div>
          <div class="controls">
            <button type="button" class="go" id="run">Run <kbd>Ctrl+Enter</kbd></button>
            <small id="tab-help">Esc, then Tab, leaves the editor</small>
            <button type="button" id="restart">Start over</button>
          </div>
        </div>
        ${HINTS}
      </div>
      <div class="card">
        <div id="outcome">
          <div id="picture"></div>
          <ul id="calls"></ul>
          <div class="result">
            <p id="verdict" role="status"></p>
            <pre id="faulty" hidden></pre>
            <div id="onward" hidden>
              <p>
                Next, build on this client for points. It has a second bug: two clients on one
                machine would both choose the ID <code>c1/1</code>.
              </p>
              <a class="go" href="${findStepUrl(pages, 'lab1', 'A1')}">Continue to step A1</a>
            </div>
          </div>
        </div>
      </div>
    </div>`,
});
