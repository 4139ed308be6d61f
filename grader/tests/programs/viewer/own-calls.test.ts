/** Selects each print's row, and compares the values that are shown with what it printed. */
import assert from 'node:assert';
import { describe, expect, test } from 'vitest';
import { listFunctions } from '../../../engine/parent/evidence/turn-listing.ts';
import { readSuite } from '../../../engine/parent/scenarios/suite.ts';
import { findLab } from '../../../labs/run-scenario.ts';
import { buildProgramAfter } from '../../../programs/answers/answers.ts';
import { editSources } from '../../../tools/edit-source.ts';
import { listLineMarks } from '../../../viewer/run/line-marks.ts';
import { chooseCode } from '../../../viewer/run/row-code.ts';
import { NO_FILTER } from '../../../viewer/run/run-model.ts';
import { createSharedFolder } from '../../support/temp-folder.ts';
import { openOwnRun } from '../../support/viewer/own-run.ts';

const folder = createSharedFolder('own-calls-');

/** Every value of `serial` in a run is different, so it identifies a call or an iteration. */
const NUMBER = 'const serial = ++counter;';
const PRINT = `${NUMBER} console.log(\`serial \${serial}\`);`;
/** These prints all have the same text, so only their order tells them apart. */
const SAME_PRINT = `${NUMBER} console.log('again');`;

/** An event's later prints have no values. */
const RECORDED_PRINTS = 40;

const PROGRAMS = [
  {
    name: 'a call for each peer',
    lab: 'lab3',
    step: 'B4',
    scenario: '3b-agreement',
    file: 'raft.ts',
    before: "const reply = await this.env.rpc.call(peer, 'AppendEntries'",
    print: PRINT,
  },
  {
    name: 'a loop over entries',
    lab: 'lab3',
    step: 'B4',
    scenario: '3b-away',
    file: 'raft.ts',
    before: 'this.machine.apply(',
    print: PRINT,
  },
  {
    name: 'a batch of commands, with equal prints',
    lab: 'lab4',
    step: 'B3',
    scenario: '4a-many-at-once',
    file: 'replica.ts',
    before: 'const isMine =',
    print: SAME_PRINT,
  },
];

const readSerials = (notes: readonly string[]): string[] =>
  notes.flatMap((note) => /\bserial = ([^;]*)/.exec(note)?.[1] ?? []);

describe.each(PROGRAMS)('in $name', (program) => {
  test("each print's row has the values of that print", async () => {
    const lab = findLab(program.lab);
    const answer = Object.fromEntries(buildProgramAfter(lab, program.step));
    const files = editSources(answer, program.before, `${program.print}\n$&`);
    const counted = { ...files, [program.file]: `let counter = 0;\n${files[program.file]}` };
    const entry = (await readSuite(lab)).find(({ id }) => id === program.scenario);
    assert(entry?.scenario);
    const { viewerState, recording } = await openOwnRun(folder, lab, counted, entry.scenario);
    viewerState.setFilter(NO_FILTER);

    const counts = new Map<string, number>();
    const rows = [...viewerState.run.moments.entries()].flatMap(([moment, { event }]) => {
      if (event.type !== 'say' || event.text === '') return [];
      const life = `${event.node} ${event.life}`;
      counts.set(life, (counts.get(life) ?? 0) + 1);
      const printed = /\d+/.exec(event.text)?.[0] ?? String(counts.get(life));

      viewerState.selectMoment(moment);
      const { code } = viewerState;
      assert(code);
      const listed = code.turns
        .flatMap((turn) => listFunctions(recording, turn, chooseCode(code, turn)))
        .flatMap(({ lines }) => lines.map(({ values }) => values));
      const marked = listLineMarks(recording, code, lab.id).map(({ values }) => values);
      const instant = `${life} ${event.at}`;
      return [{ instant, printed, listed: readSerials(listed), marked: readSerials(marked) }];
    });

    const byInstant = [...Map.groupBy(rows, ({ instant }) => instant).values()];
    expect(rows.length, 'some events print several times').toBeGreaterThan(byInstant.length);
    const expected = byInstant.map((same) =>
      same.map((row, i) => {
        const serials = i < RECORDED_PRINTS ? [row.printed] : [];
        return { ...row, listed: serials, marked: serials };
      }),
    );
    expect(byInstant).toEqual(expected);
  });
});
