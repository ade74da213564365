import {
  type CallEntry,
  chooseCalls,
  elideRepeatedError,
  findFailingCall,
  translateCall,
} from '../../../../../grader/index.ts';
import { type Line, span } from '../../../../../text/index.ts';
import type { TestResult } from '../../../ports.ts';
import { messages } from '../wording.ts';
import { wrapValueText } from './label-lines.ts';

type CallReport = Pick<TestResult, 'did' | 'received' | 'differences' | 'compared'> & {
  readonly message?: string;
};

/** Renders the calls that matter most in about `maxRows` rows. */
export function callRows(test: CallReport, width: number, maxRows: number): Line[] {
  const did = test.did.map((call) => elideRepeatedError(call, test.message ?? ''));
  const failing = findFailingCall(did);
  if (failing < 0) return [];
  if (renderCalls(did.slice(0, failing + 1), width).length > maxRows)
    did[failing] = skipToDifferingItem(did[failing]!, test.differences?.[0]?.at);
  const [first, ...rest] = chooseCalls({ ...test, did }, { maxRows, width, canScroll: true });
  if (typeof first !== 'number') return renderCalls([first!, ...rest], width);
  const earlier = [span(messages.earlierCalls(first), 'muted')];
  const rows = renderCalls(rest, width);
  // The count must not push the failing call off the screen.
  const hasRoom = renderCalls(rest.slice(0, 1), width).length < maxRows;
  return hasRoom ? [earlier, ...rows] : [...rows, earlier];
}

/**
 * If a call returned a multi-line array of objects, skips the items before the one that differs at
 * path `at`.
 */
function skipToDifferingItem(call: string, at = ''): string {
  const index = Number(/^\[(\d+)\]/.exec(at)?.[1] ?? 0);
  const [, callText, indent, list] = /^(.*?-> \[\n)( +)(\{.*)$/s.exec(call) ?? [];
  const items = list?.split(new RegExp(`\\n${indent}(?=\\S)`)) ?? [];
  if (index === 0 || !items[index]?.startsWith('{')) return call;
  return (
    callText +
    [messages.earlierItems(index), ...items.slice(index)].map((item) => indent + item).join('\n')
  );
}

function renderCalls(calls: readonly CallEntry[], width: number): Line[] {
  return calls.flatMap((call) =>
    typeof call === 'string'
      ? wrapValueText(translateCall(call), width)
      : [[span(messages.moreCalls(call), 'muted')]],
  );
}
