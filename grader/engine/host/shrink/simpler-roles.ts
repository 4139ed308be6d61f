import type { NodeId, Plain, Script } from '#harness';
import type { LabKit, NodeRoles } from '../../../kit/lab-kit.ts';

const rolesOf = ({ steps }: Script): NodeRoles =>
  new Map(
    steps.flatMap(({ action }): [NodeId, Plain][] =>
      action.do === 'add' ? [[action.node, action.role]] : [],
    ),
  );

const withRoles = (script: Script, roles: NodeRoles): Script => ({
  ...script,
  steps: script.steps.map((step) => {
    const { action } = step;
    if (action.do !== 'add') return step;
    return { ...step, action: { ...action, role: roles.get(action.node) ?? action.role } };
  }),
});

/**
 * Simplifies each node's workload (its *role*) in a recorded run, as long as the same rule is still
 * violated. The lab proposes the candidates, because the roles must stay consistent.
 * @param tryCandidate runs a script and returns it truncated at the violation, or returns undefined
 *   if the violation doesn't recur
 */
export async function simplifyRoles(
  script: Script,
  proposeWorkloads: NonNullable<LabKit['simplifyRoles']>,
  tryCandidate: (script: Script) => Promise<Script | undefined>,
): Promise<Script> {
  let simplest = script;
  for (let hasImproved = true; hasImproved;) {
    hasImproved = false;
    for (const roles of proposeWorkloads(rolesOf(simplest))) {
      const failing = await tryCandidate(withRoles(simplest, roles));
      if (!failing) continue;
      simplest = failing;
      hasImproved = true;
      break;
    }
  }
  return simplest;
}
