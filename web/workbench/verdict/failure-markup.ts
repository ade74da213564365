import { primerId } from '../../../exercises/index.ts';
import {
  addLineNumbers,
  chooseCalls,
  formatCallers,
  issuesUrl,
  type ResultRecord,
  type SourceLocation,
  splitFailure,
  splitTypeErrors,
  type TestResult,
  translateCall,
} from '../../../grader/index.ts';
import { getGroupHints } from '../../../presenter/index.ts';
import { type Markup, markup } from '../../../text/index.ts';
import { msg, t } from '../../../text/messages.ts';
import { lessonAddress } from '../../frame/addresses.ts';
import { inlineCodeMarkup } from '../code-markup.ts';
import { actionButton } from '../dom.ts';
import { preRow, row, valuesMarkup } from './values-markup.ts';
import type { VerdictOptions } from './verdict-options.ts';

const problemTitles: Readonly<Record<string, string>> = {
  syntax: msg('Your file has a syntax error, so no tests ran.'),
  load: msg('Your file failed to load, so no tests ran.'),
  'timed-out': msg('Your file timed out while loading, so no tests ran.'),
  engine: msg(
    'This is a bug in the course, not in your code. Your points are unchanged. Please report it.',
  ),
};

type Problem = NonNullable<ResultRecord['problem']>;

/** Renders a failed test: what went wrong, where, the rules that it checks, and its calls. */
export function failureMarkup(
  test: TestResult,
  record: ResultRecord,
  options: VerdictOptions,
  isOpen: boolean,
): Markup {
  const { name, cause, note, input, mostRelevant } = splitFailure(
    test,
    options.text.rules,
    record.tests,
  );
  const typeErrors = splitTypeErrors(record, test).quoted.map(({ at, message }) =>
    row(t('Type error'), markup`${locationMarkup(at, options)} ${message}`),
  );
  const rules = mostRelevant.map(({ number, text, translation }) =>
    row(t('Rule {number}', { number }), inlineCodeMarkup(translation ?? text)),
  );
  const calls = chooseCalls(test).map((call) =>
    typeof call === 'number'
      ? t('… {count} more in the trace', { count: call })
      : translateCall(call),
  );
  const hasHints = getGroupHints(options.text, test.group).length > 0;
  return markup`<details class="failure"${isOpen && markup` open`}><summary lang="en">${inlineCodeMarkup(name)}</summary>
${trapRow(test, options)}
${[cause, note].map((text) => text && markup`<p lang="en">${inlineCodeMarkup(text)}</p>`)}
${typeErrors}
${preRow(msg('Your log'), test.output)}
${test.compared ? row(t('Compared'), markup`<span lang="en">${inlineCodeMarkup(translateCall(test.compared))}</span>`) : null}${valuesMarkup(test)}
${sourceRow(test, options)}
${rules}
${preRow(msg('Input'), input)}${preRow(msg('Calls'), calls.join('\n'))}
<div class="actions">${hasHints && actionButton('hint', msg('Show a hint'), test.group)}${actionButton('trace', msg('Show the trace'), test.id)}</div>
</details>`;
}

/** Renders a problem that stopped the tests, such as a syntax error. */
export function problemMarkup(problem: Problem, options: VerdictOptions): Markup {
  const { kind, message, output = '' } = problem;
  const [summary, ...excerpt] = message.split('\n');
  const link = kind === 'engine' && issuesUrl && markup` <a href="${issuesUrl}">${issuesUrl}</a>`;
  return markup`<div class="failure"><p><b>${t(problemTitles[kind] ?? msg('No tests ran.'))}</b>${link}</p>
${trapRow(problem, options)}
<p lang="en">${inlineCodeMarkup(summary!)}</p>${excerpt.length > 0 && markup`<pre>${excerpt.join('\n')}</pre>`}${sourceRow(problem, options)}${preRow(msg('Your log'), output)}</div>`;
}

/** Renders a button that moves the cursor to a location, or just names one in another file. */
export function locationMarkup(
  { file, line }: SourceLocation,
  { exercise }: VerdictOptions,
): Markup {
  if (file !== exercise.file) return markup`<code>${file}:${line}</code>`;
  return markup`<button type="button" class="link" data-action="goToLine" value="${line}">${t('Line {line}', { line })}</button>`;
}

function trapRow({ trap }: Pick<TestResult, 'trap'>, options: VerdictOptions): Markup | null {
  if (!trap) return null;
  const at = { file: trap.file ?? options.exercise.file, line: trap.line, column: 1 };
  return row(
    t('trap::check'),
    markup`${locationMarkup(at, options)} <code>${trap.code}</code><br>${inlineCodeMarkup(t(trap.message, trap.values))} <a href="${lessonAddress(primerId)}">${t('New to TypeScript?')}</a>`,
  );
}

function sourceRow(
  { at, code, calledFrom }: Pick<TestResult, 'at' | 'code' | 'calledFrom'>,
  options: VerdictOptions,
): Markup | null {
  if (!at) return null;
  const quoted = code ? markup`<pre>${addLineNumbers(code, at.line)}</pre>` : null;
  return row(
    t('Where'),
    markup`${locationMarkup(at, options)}${formatCallers(calledFrom)}${quoted}`,
  );
}
