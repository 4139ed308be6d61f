import { formatCommand } from '../../../course/format-command.ts';
import { JOURNAL } from '../../../course/paths.ts';
import { readJournal, writeInJournal } from './journal-file.ts';
import { detectStyle } from '../../../formats/text/terminal-style.ts';
import { createPrinter } from '../../terminal/printer.ts';
import type { CommandLine } from '../../declarations/index.ts';

/** `npm run journal ["It did not save its vote."]` adds a note, or prints all notes. */
export function journalCommand({ words }: CommandLine<'journal'>): Promise<number> {
  const sentence = words.join(' ').trim();
  const print = createPrinter(detectStyle());
  const isAnswer = /[^\s.…]/.test(sentence);
  if (isAnswer) writeInJournal(sentence);
  const lines = readJournal();
  if (isAnswer)
    print(`Saved to ${JOURNAL}. To read your journal, run: ${formatCommand('journal')}`);
  else if (lines.length === 0)
    print(
      'Your journal is empty. To add a note, run: ' +
        formatCommand('journal "It forgot its vote."'),
    );
  else print(...lines);
  return Promise.resolve(0);
}
