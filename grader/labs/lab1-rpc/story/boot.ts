import type { BootNode, Plain } from '#harness';
import type { NodeConfig } from '../../../../labs/lab1-rpc/node.ts';
import { createBoot, type NodeProgram } from '../../../kit/lab-kit.ts';

/** The node settings that a scenario can choose. The grader supplies the `stepped` hook itself. */
export type NodeOptions = Omit<NodeConfig, 'stepped'>;

/** Returns the boot function for a node whose role is a bank, a client, or both. */
export function createBankBoot(program: NodeProgram, role: Plain): BootNode {
  const options = role as NodeOptions;
  return createBoot(program, (life) =>
    Object.freeze({
      ...options,
      ...(options.keys && { keys: Object.freeze({ ...options.keys }) }),
      stepped: Object.freeze((memo: string, value: Plain, receipts: number, dropped?: string) =>
        life.probe('step', {
          memo,
          value,
          receipts,
          think: options.think ?? 0,
          dropped: dropped ?? null,
        }),
      ),
    }),
  );
}
