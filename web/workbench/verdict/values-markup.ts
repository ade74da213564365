import {
  type Difference,
  isReceivedInMessage,
  summarizeDifferences,
  type TestResult,
} from '../../../grader/index.ts';
import { compareSpans, maxDifferences } from '../../../presenter/index.ts';
import { type Line, type Markup, markup } from '../../../text/index.ts';
import { msg, t } from '../../../text/messages.ts';

/** Comparing takes quadratic time, so longer values are shown without highlights. */
const maxComparedLength = 1000;

/** Renders where a test's expected and received values differ, and both in full on request. */
export function valuesMarkup(test: TestResult): Markup {
  const full = pairMarkup(test.expected, isReceivedInMessage(test) ? null : test.received);
  const differences = summarizeDifferences(test);
  const [first] = differences;
  if (!first || (first.expected === test.expected && first.received === test.received)) return full;
  return markup`${differences.slice(0, maxDifferences).map(differenceMarkup)}
<details><summary>${t('Both values in full')}</summary>${full}</details>`;
}

/** Renders one labeled part of a failure. */
export function row(label: string, content: Markup): Markup {
  return markup`<dl><dt>${label}</dt><dd>${content}</dd></dl>`;
}

/** Renders a row of preformatted text, unless there is none. `label` is a message id. */
export function preRow(label: string, content: Markup | string | null): Markup | null {
  return content ? row(t(label), markup`<pre>${content}</pre>`) : null;
}

function differenceMarkup({ at, expected, received }: Difference): Markup {
  const values =
    expected === null || received === null
      ? markup`${preRow(msg('Expected'), expected ?? t('nothing (should be absent)'))}${preRow(msg('Received'), received ?? t('nothing (missing)'))}`
      : pairMarkup(expected, received);
  return markup`${at && row(t('Differs in'), markup`<code>${at}</code>`)}${values}`;
}

function pairMarkup(expected: string | null, received: string | null): Markup {
  const [left, right] =
    expected && received && expected.length + received.length <= maxComparedLength
      ? compareSpans(expected, received).map(highlightDifferences)
      : [expected, received];
  return markup`${preRow(msg('Expected'), left!)}${preRow(msg('Received'), right!)}`;
}

function highlightDifferences(spans: Line): Markup {
  return markup`${spans.map(({ text, as }) => (as?.includes('differs') ? markup`<mark>${text}</mark>` : text))}`;
}
