// The catalog's checks only see text that goes through `t`. This finds the text that doesn't.
import { readdirSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import ts from 'typescript-6';
import { expect, it } from 'vitest';

const root = join(import.meta.dirname, '..');

/** The files that stay in English, by reason. docs/workspace.md tells learners about them. */
const englishFiles: Record<string, RegExp> = {
  'tests and their fixtures': /\.test\.tsx?$|\/(fixture|testing)\//,
  '--help, and errors from before a language is known':
    /^bin\/(program|suggest-command|find-runtime-problem|choose-language|locale)\b/,
  'crashes and system errors, which people search for': /^bin\/(run|describe-system-error)\.ts/,
  'the commands that bin/program/command-language.ts leaves in English':
    /^bin\/(commands\/)?(class\/|author|new-exercise|require-clone|completion|doctor)|^learner\/(editor|plan\/(due-days|format-term-plan|milestone-plan))\.ts/,
  'the cluster commands that it leaves in English':
    /^bin\/commands\/cluster\/(blame|check|find-resources|get|(un)?install|join|real-apiserver|restore|stop-start)\b/,
  'output for programs': /^bin\/commands\/(grade-lines|print-report)\.ts/,
  'generated files and scripts':
    /^learner\/(.*-examples?|assistant-files|launcher-script|vscode-.*|workspace-(files|launcher))\.ts|\/(notice-hook|prepare-shell|wrap-shells|wrap-etcdctl)\.ts/,
  'words to match, not to show': /^presenter\/search\/parse-query\.ts/,
};

/** The sentences that explain why the course is in English, or that are about a machine's report. */
const englishTextPattern =
  /^The course (is shown|stays) in .*, because|--reporter|^Specify just one/;

/** Code and commands rarely have these words, and a sentence rarely lacks them. */
const prosePattern =
  /(?<![\w-])([Tt]h(e|is|ese)|[Aa]n?|is|are|was|has|have|[Tt]o|of|for|from|with|[Nn]ot?|[Yy]our?|it|\w+n't) [\w{"]|^\s*[A-Z][a-z]+ [\w {}]+[.:?]\s*$/;

function findUntranslated(file: string, code: string): string[] {
  const found: string[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isCallExpression(node) && /^(t|msg|plural)$/.test(node.expression.getText())) {
      for (const each of node.arguments) {
        if (!ts.isStringLiteral(each)) visit(each);
      }
      return;
    }
    // A plain Error is a bug in the course.
    if (ts.isNewExpression(node) && node.expression.getText() === 'Error') return;
    const text = readLiteral(node);
    if (prosePattern.test(text) && !englishTextPattern.test(text)) found.push(`${file}: ${text}`);
    ts.forEachChild(node, visit);
  };
  visit(ts.createSourceFile(file, code, ts.ScriptTarget.Latest, true));
  return found;
}

function readLiteral(node: ts.Node): string {
  if (ts.isStringLiteralLike(node)) return node.text;
  if (!ts.isTemplateExpression(node)) return '';
  return [node.head, ...node.templateSpans.map(({ literal }) => literal)]
    .map(({ text }) => text)
    .join('{}');
}

it('finds a sentence outside t, but not a command', () => {
  const code = `throw new UsageError(\`Nothing to undo in \${dir}.\`, t('Use the other one.'));
    print('npx course undo --redo', 'Debugger connected.');`;
  expect(findUntranslated('a.ts', code)).toEqual([
    'a.ts: Nothing to undo in {}.',
    'a.ts: Debugger connected.',
  ]);
});

it("passes every sentence of the learner's commands and UI through t", () => {
  const files = ['bin', 'learner', 'presenter']
    .flatMap((dir) =>
      readdirSync(join(root, dir), { recursive: true, encoding: 'utf8' }).map(
        (path) => `${dir}/${path.replaceAll(sep, '/')}`,
      ),
    )
    .filter((file) => /\.tsx?$/.test(file))
    .filter((file) => !Object.values(englishFiles).some((pattern) => pattern.test(file)));
  expect(
    files.flatMap((file) => findUntranslated(file, readFileSync(join(root, file), 'utf8'))),
  ).toEqual([]);
});
