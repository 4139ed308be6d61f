/** Reads the exam pages, so that the tests take their inputs and expected results from the text. */
import assert from 'node:assert';
import fs from 'node:fs';
import path from 'node:path';
import { ROOT } from '../../../course/paths.ts';

export class Passage {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }

  /** The first group of every match, ignoring line breaks. Throws if there is no match. */
  find(pattern: RegExp): string[] {
    const matches = [...this.text.replaceAll('\n', ' ').matchAll(new RegExp(pattern, 'g'))];
    assert(matches.length > 0, `${pattern} is not in: ${this.text}`);
    return matches.map((match) => match[1]);
  }

  number(pattern: RegExp): number {
    return Number(this.find(pattern)[0]);
  }

  /** The short answers, which the page sets in bold. */
  get bold(): string[] {
    return this.find(/\*\*(.+?)\*\*/);
  }

  get inlineCode(): string[] {
    return this.find(/`(.+?)`/);
  }

  get program(): string {
    return this.text.split(/^```.*$/m)[1];
  }

  /** The cells of the passage's table, without its header. */
  get rows(): string[][] {
    const lines = this.text.replaceAll('`', '').match(/^\|.*/gm);
    assert(lines && lines.length > 2, `There is no table in: ${this.text}`);
    return lines.slice(2).map((line) => line.split(/ *\| */).slice(1, -1));
  }
}

/** A problem's `intro`, and its parts `a`, `b` and so on. */
type Parts = Record<string, Passage>;

function readPage(file: string): Parts[] {
  const sections = fs.readFileSync(path.join(ROOT, file), 'utf8').split(/^## /m).slice(1);
  return sections.map((section) => {
    const [intro, ...parts] = section.split(/^\*\*\((?=[a-z]\)\*\*)/m);
    const named = parts.map((part) => [part[0], new Passage(part.slice('a)**'.length))]);
    return { intro: new Passage(intro), ...Object.fromEntries(named) };
  });
}

export const QUESTIONS = readPage('notes/exam-problems.md');
export const ANSWERS = readPage('docs/instructors/exam-answers.md');

export const readProblem = (number: number): { question: Parts; answer: Parts } => ({
  question: QUESTIONS[number - 1],
  answer: ANSWERS[number - 1],
});

export const parseNumbers = (text: string): number[] => (text.match(/\d+/g) ?? []).map(Number);
export const parseList = (text: string): string[] => (text === 'none' ? [] : text.split(', '));
export const formatList = (items: readonly (string | number)[]): string =>
  items.join(', ') || 'none';
export const formatTuple = (items: readonly number[]): string => `(${items.join(', ')})`;
export const formatVerdict = (isTrue: boolean): string => (isTrue ? 'yes' : 'no');
