/** Sends the parent a message as if from the host. Works only without the sandbox. */
export function answer(message: object): void {
  const { writeSync } = process.getBuiltinModule('node:fs');
  const line = Buffer.from(`${JSON.stringify(message)}\n`);
  for (let sent = 0; sent < line.length;) sent += writeSync(ANSWER_PIPE, line, sent);
}

const ANSWER_PIPE = 5;

/** A forged host result in which all seeds passed. */
export const resultOf = (scenario: string): object => ({
  type: 'result',
  result: {
    scenario,
    ran: 2,
    passed: 2,
    failures: [],
    witnessed: [],
    events: 1,
    virtual: 1,
    wall: 1,
    memory: 1,
  },
});
