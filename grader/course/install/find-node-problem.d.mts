type Machine = {
  readonly platform: string;
  readonly versions: { readonly node: string };
  readonly env: NodeJS.ProcessEnv;
};

export function findNodeProblem(root: string, machine?: Machine): string | undefined;
