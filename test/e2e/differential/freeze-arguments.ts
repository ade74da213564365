import ts from 'typescript-6';
import { isExported, type Source } from './source.ts';

/** Makes every exported function, constructor and public method deep-freeze its arguments. */
export function freezeArguments(source: Source): string {
  const text = source.replace((node) => {
    if (!ts.isBlock(node) || !isEntryPoint(node.parent)) return;
    return `{\nfreezeDeeply([...arguments]);${node.getText().slice(1)}`;
  });
  return `${text}\n${freezeDeeply}`;
}

function isEntryPoint(node: ts.Node): boolean {
  if (ts.isFunctionDeclaration(node)) return isExported(node);
  const isPublic = ts.isMethodDeclaration(node) && ts.isIdentifier(node.name);
  return (isPublic || ts.isConstructorDeclaration(node)) && isExported(node.parent);
}

/** This function is added to the solution as source text, so it can't use anything else here. */
function freezeDeeply(value: unknown): void {
  if (Object.isFrozen(value) || ArrayBuffer.isView(value)) return;
  // Freezing the state of a handler or a controller would break it without a boundary too.
  if (!['onAdd', 'onUpdate', 'onDelete', 'sync'].some((name) => name in Object(value))) {
    for (const key in value as object) freezeDeeply(Reflect.get(value as object, key));
  }
  Object.freeze(value);
}
