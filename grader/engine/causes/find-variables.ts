/** A variable that lives as long as its file: one outside of all functions, or a static field. */
export interface Variable {
  readonly name: string;
  readonly file: string;
  readonly line: number;
  /** The text changes it by its name. Another one can be changed only under a second name. */
  readonly isWritten: boolean;
}

const declaration =
  /^(?:(?:export )?(?:const|let|var)|\s+(?:(?:private|public|protected) )?static(?: readonly)?) (#?[A-Za-z_$][\w$]*)\s*(?=[:=;!?]|$)(.*)/;
/** A function remembers only in fields that it is given. */
const functionHead = /^(?:export )?function ([\w$]+)/;
/** What follows the name of a constant that remembers nothing by itself: a number, a text or a function. */
const fixedValue =
  /^[^=]*=\s*(?:[-\d'"`]|true\b|false\b|function\b|\/.*\/[^gy]*$|(?:\w+|[(<].*)\s*=>|\($)/;
const changingMethod = 'push|pop|shift|unshift|splice|sort|reverse|fill|set|add|delete|clear';
const longestLine = 300;
const mostVariables = 100;

/**
 * The variables in which a file can remember something, read from its lines. Those that the learner was `given` count only if the
 * text changes them.
 */
export function findVariables(file: string, text: string, given: ReadonlySet<string>): Variable[] {
  const lines = text.split(/\r?\n/).map((line) => line.slice(0, longestLine));
  const declared = lines.flatMap((code, i) => {
    const [, name, rest] = declaration.exec(code) ?? functionHead.exec(code) ?? [];
    const isFixed = rest === undefined || fixedValue.test(rest);
    return name ? [{ name, isFixed, code, line: i + 1 }] : [];
  });
  return declared.slice(0, mostVariables).flatMap(({ name, isFixed, code, line }) => {
    const writing = writingOf(name, /^\s/.test(code));
    const isWritten = lines.some((other, i) => i + 1 !== line && writing.test(other));
    const isSuspect = isWritten || !(given.has(code.trim()) || isFixed);
    return isSuspect ? [{ name, file, line, isWritten }] : [];
  });
}

/** Finds `seen.add(`, `count += `, `++count`, `cache[key] = ` in the code of a function. */
function writingOf(name: string, isField: boolean): RegExp {
  const before = isField ? '(?:\\w+\\.)' : '(?<![\\w$.#]|(?:const|let|var) )';
  const variable = `${before}${name.replaceAll('$', '\\$')}(?![\\w$])`;
  const part = '(?:\\??\\.[\\w$]+|\\[[^\\]]*\\]|!| as [^)]*\\))*';
  const change = `(?:\\.(?:${changingMethod})\\(|\\s*(?:[-+*|&?]{0,2}=(?![=>])|\\+\\+|--))`;
  return new RegExp(`${variable}${part}${change}|(?:\\+\\+|--|Object\\.assign\\()${variable}`);
}
