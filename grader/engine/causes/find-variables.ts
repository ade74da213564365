/** A variable that lives as long as its module: a top-level variable or a static field. */
export interface ModuleVariable {
  readonly name: string;
  readonly file: string;
  readonly line: number;
  /** True if the source modifies it by name. Otherwise it can only be modified through an alias. */
  readonly isWritten: boolean;
}

const declarationPattern =
  /^(?:(?:export )?(?:const|let|var)|\s+(?:(?:private|public|protected) )?static(?: readonly)?) (#?[A-Za-z_$][\w$]*)\s*(?=[:=;!?]|$)(.*)/;
/** A function can hold state only in properties that are assigned to it. */
const functionPattern = /^(?:export )?function ([\w$]+)/;
/**
 * Matches an initializer that holds no state: a primitive, a regex without `g` or `y`, or a
 * function.
 */
const statelessValuePattern =
  /^[^=]*=\s*(?:[-\d'"`]|true\b|false\b|function\b|\/.*\/[^gy]*$|(?:\w+|[(<].*)\s*=>|\($)/;
const mutatingMethods = 'push|pop|shift|unshift|splice|sort|reverse|fill|set|add|delete|clear';
/** Longer lines are truncated before matching. */
const maxLineLength = 300;
const maxVariables = 100;

/**
 * Scans a file's lines for variables that can keep state between calls. Those on the stub's
 * `providedLines` count only if the source modifies them.
 */
export function findVariables(
  file: string,
  text: string,
  providedLines: ReadonlySet<string>,
): ModuleVariable[] {
  const lines = text.split(/\r?\n/).map((line) => line.slice(0, maxLineLength));
  const declared = lines.flatMap((code, i) => {
    const [, name, rest] = declarationPattern.exec(code) ?? functionPattern.exec(code) ?? [];
    const isStateless = rest === undefined || statelessValuePattern.test(rest);
    return name ? [{ name, isFixed: isStateless, code, line: i + 1 }] : [];
  });
  return declared.slice(0, maxVariables).flatMap(({ name, isFixed: isStateless, code, line }) => {
    const writePattern = createWritePattern(name, /^\s/.test(code));
    const isWritten = lines.some((other, i) => i + 1 !== line && writePattern.test(other));
    const isSuspect = isWritten || !(providedLines.has(code.trim()) || isStateless);
    return isSuspect ? [{ name, file, line, isWritten }] : [];
  });
}

/**
 * Creates a pattern that matches writes to a variable, such as `seen.add(`, `count += `, `++count`
 * or `cache[key] = `.
 */
function createWritePattern(name: string, isField: boolean): RegExp {
  const prefix = isField ? '(?:\\w+\\.)' : '(?<![\\w$.#]|(?:const|let|var) )';
  const variable = `${prefix}${name.replaceAll('$', '\\$')}(?![\\w$])`;
  const accessors = '(?:\\??\\.[\\w$]+|\\[[^\\]]*\\]|!| as [^)]*\\))*';
  const mutation = `(?:\\.(?:${mutatingMethods})\\(|\\s*(?:[-+*|&?]{0,2}=(?![=>])|\\+\\+|--))`;
  return new RegExp(
    `${variable}${accessors}${mutation}|(?:\\+\\+|--|Object\\.assign\\()${variable}`,
  );
}
