import { typescriptLanguage } from '@codemirror/lang-javascript';
import { isOwnCode } from './playground/frame.ts';
import { readSavedFunction, saveFunction } from './saved-function.ts';

/**
 * Returns the warm-up's file with the function that the visitor wrote on the front page, or
 * undefined if they wrote none. Each edit is returned only once, so a reset restores the real stub.
 */
export function takeCarriedSource(stub: string): string | undefined {
  const saved = readSavedFunction();
  if (!saved || saved.isCarried || !isOwnCode(saved.code)) return undefined;
  saveFunction({ ...saved, isCarried: true });
  return mergeIntoStub(stub, saved.code.trim());
}

/** Replaces the stub's function. Whatever precedes the visitor's goes above the doc comment. */
function mergeIntoStub(stub: string, code: string): string | undefined {
  const [original, edited] = [stub, code].map(findChooseNode);
  if (!original || !edited) return undefined;
  return [
    stub.slice(0, original.commentStart),
    code.slice(0, edited.start),
    stub.slice(original.commentStart, original.declarationStart),
    code.slice(edited.declarationStart),
    stub.slice(original.end),
  ].join('');
}

/** The offsets of a statement in its source. */
interface StatementRange {
  readonly commentStart: number;
  readonly start: number;
  /** After the `export` keyword, if there is one. */
  readonly declarationStart: number;
  readonly end: number;
}

function findChooseNode(source: string): StatementRange | undefined {
  for (const statement of typescriptLanguage.parser
    .parse(source)
    .topNode.getChildren('Statement')) {
    const declaration =
      statement.getChild('FunctionDeclaration') ??
      statement.getChild('VariableDeclaration') ??
      statement;
    const names = declaration.getChildren('VariableDefinition');
    if (!names.some(({ from, to }) => source.slice(from, to) === 'chooseNode')) continue;
    const { from: start, to: end, prevSibling } = statement;
    const commentStart = prevSibling?.name === 'BlockComment' ? prevSibling.from : start;
    return { commentStart, start, declarationStart: declaration.from, end };
  }
  return undefined;
}
