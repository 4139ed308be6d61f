/** An example rule that checks saves. Replace it with an invariant of your protocol. */
import type { Plain } from '#harness';
import type { Monitor, MonitorContext, RuleBook } from '#kit/suite';

const ID = 'keeps-cells';

/** Called once per run. `observe` then receives every event from every server. */
function watchSaves({ report }: MonitorContext): Monitor {
  const lastSaved = new Map<string, Plain>();
  return {
    observe(event) {
      if (event.type !== 'save') return;
      const { at, node, cells } = event;
      for (const [name, now] of Object.entries(cells)) {
        const before = lastSaved.get(`${node} ${name}`) ?? null;
        lastSaved.set(`${node} ${name}`, now);
        // Your condition goes here. To read your fields: const cell = now as { … };
        if (before !== null && now === null)
          report(ID, node, `${node} deletes its cell "${name}".`, [
            {
              at,
              node,
              event,
              text: `saves ${JSON.stringify(now)} over ${JSON.stringify(before)}`,
            },
          ]);
      }
    },
  };
}

export const rules: RuleBook = {
  // `from` is the first step in which the rule is checked.
  rules: [{ id: ID, sentence: 'A server never deletes a cell.', from: 'A1', note: '' }],
  monitors: [{ rules: [ID], create: watchSaves }],
};
