import type { AnyNode } from 'acorn';

/** Returns the part of a statement that runs whenever `part` does, such as the test of an `if`. */
export function findHead(statement: AnyNode, part: AnyNode | undefined): AnyNode | undefined {
  switch (statement.type) {
    case 'IfStatement':
    case 'WhileStatement':
      return statement.test;
    case 'DoWhileStatement':
      return part === statement.test ? part : undefined;
    case 'ForStatement':
      return statement.test ?? statement.init ?? undefined;
    case 'ForOfStatement':
    case 'ForInStatement':
      return statement.right;
    case 'SwitchStatement':
      return statement.discriminant;
    case 'BlockStatement':
    case 'TryStatement':
    case 'ClassDeclaration':
      return undefined;
    default:
      return statement;
  }
}
