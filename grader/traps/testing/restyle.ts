// Rewrites a solution in other people's styles, without changing what it does.

const comments = [
  'done',
  '2',
  'rule 3',
  'pods',
  'key',
  '(see above)',
  'ms',
  'count',
  'a - b',
  'now',
  '100',
  'capacity',
];

export const styles: Readonly<Record<string, (source: string) => string>> = {
  'trailing comments instead of semicolons': (source) =>
    source.replace(/;$(?!\s*[([`])/gm, (_, offset) => ` // ${comments[offset % comments.length]}`),
  'defensive guards': (source) =>
    source
      .replace(/\(([\w.]+) \?\? (\[\]|\{\}|0)\)/g, '($1 || $2)')
      .replace(/ of ([\w.]+)\)/g, ' of $1 || [])')
      .replace(/if \(([\w.]+)\.length === 0\)/g, 'if (!$1 || $1.length === 0)')
      .replace(/if \(([\w.]+)\.length > 0\)/g, 'if ($1 && $1.length > 0)')
      .replace(/if \(([\w.]+) === undefined\)/g, 'if ($1 === null || $1 === undefined)')
      .replace(
        /^export function \w+\(\s*(\w+): [^{|=]*\{$/gm,
        "$&\n  if ($1 === null) throw new Error('null');",
      )
      .replace(
        /^ *const (\w+) = [\w.]+\.(filter|map)\(.*;$/gm,
        "$&\n  if (!$1) throw new Error('missing');",
      )
      .replace(/(?<=[;{]\n *)for \(const \w+ of ([\w.]+) \|\| \[\]\)/g, 'if ($1) $&'),
  'loose types': (source) =>
    source
      .replace(/\b(const|let) (\w+): [^=;\n]+ = /g, '$1 $2 = ')
      .replace(/new (Map|Set)<.*>\(\)/g, 'new $1()')
      .replace(/([\w)\]])!(?=[.,;)[ ])/g, '$1')
      .replace(/ as (const|[A-Z]\w*)(?=[;)])/g, '')
      .replace(/^(function \w+\(\w+): \w+(?=[,)])/gm, '$1')
      .replace(/^((?:function | {2}#)\w+\(.*\)): [\w |[\]<>]+ \{$/gm, '$1 {')
      .replace(/Stored<(\w+)>/g, '$1'),
};
