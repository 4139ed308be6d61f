/** Checks that clerks use server-assigned client IDs, as they must once sessions can expire. */
import type { MonitorFactory } from '../../../../kit/monitor.ts';
import { cite } from '../../../../kit/values.ts';
import { formatOperation } from '../../story/labels.ts';
import { parseClientRequest, parseAssignedId } from '../../story/wire.ts';
import type { RuleContext } from '../rule-texts.ts';

const RULES = ['uses-given-name'] as const;

export const assignedIdMonitor: MonitorFactory = {
  rules: RULES,
  create({ report }: RuleContext<typeof RULES>) {
    const given = new Set<string>();
    return {
      observe(event) {
        if (event.type !== 'send') return;
        const { node, to, message } = event;
        const name = parseAssignedId(message);
        if (name !== undefined) given.add(name);
        const { operation, session } = parseClientRequest(message)?.args ?? {};
        if (!operation || !session || given.has(session.clientId)) return;
        const text =
          `${node} used the client ID ${session.clientId}, but no server has returned that as ` +
          'the clientId of a RegisterClient reply.';
        report('uses-given-name', node, text, [
          cite(event, `sends ${formatOperation(operation)} to ${to} with this ID`),
        ]);
      },
    };
  },
};
