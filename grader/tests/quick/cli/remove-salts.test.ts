import { expect, test } from 'vitest';
import { removeSalts } from '../../../cli/workspace/remove-salts.ts';

function pack(manifest: object) {
  const course = new Map([['package.json', Buffer.from(JSON.stringify(manifest))]]);
  const warnings = removeSalts(course);
  return { warnings, manifest: JSON.parse(String(course.get('package.json'))) };
}

test.each([
  'node grader/start.mjs gradescope lab3 a.zip --salt secret',
  'npm run class -- ../download lab3 --salt=secret',
  "npm run grade lab3 -- '--salt' 'a secret'",
  'npm run grade lab3 -- --seed-key secret',
  'COURSE_SALT=secret sh grade.sh',
  'S=secret; npm run grade lab3 -- --salt $S',
  'npm run grade lab3 -- --salt ${SALT:-secret}',
])('a handout leaves out and names the script %s', (official) => {
  expect(pack({ scripts: { official, help: 'help' } })).toEqual({
    manifest: { scripts: { help: 'help' } },
    warnings: ['Left out: the script "official" in package.json, which contains a salt.'],
  });
});

test.each([
  'node grader/start.mjs grade lab3 --seeds 1',
  'node grader/start.mjs grade lab3 --salt $RANDOM',
  'node grader/start.mjs grade lab3 --salt "${USER}" --jobs 1',
  'node grader/start.mjs grade lab3 --salt',
])('a handout keeps the script %s', (practice) => {
  const manifest = { scripts: { practice } };
  expect(pack(manifest)).toEqual({ manifest, warnings: [] });
});

test("a handout leaves out a salt in npm's config field", () => {
  const { manifest, warnings } = pack({ config: { salt: 'secret', port: 80 } });
  expect(manifest).toEqual({ config: { port: 80 } });
  expect(warnings).toEqual([expect.stringContaining('"config.salt"')]);
});
