import { html } from '../../../viewer/page/dom.ts';

export const createProblemNotice = (problem: string): HTMLElement =>
  html('p', { class: 'figure-problem', role: 'status' }, `This figure can't run. ${problem}`);
